import type { Facts, NodeFacts } from './facts.js';

/** Says why a mail node neither serves mail nor could take it over. */
export function whyMailUnready({ mail, roles }: Facts, node: NodeFacts): string | null {
  if (mail === null || mail.holder?.id === node.id) return null;
  // At a node's own address, the service has no standby.
  if (mail.service.spec.prefixLength === null) return null;
  if (!node.roles.includes('mail') || !node.roles.includes('app-server')) return null;
  const candidate = roles.find(({ kind }) => kind === 'mail')?.candidates.find(({ nodeId }) => nodeId === node.id);
  return candidate?.isReady === true ? null : `${node.name} cannot serve mail yet. ${mail.reason}`.trim();
}
