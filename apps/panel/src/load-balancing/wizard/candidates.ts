import type { Schemas } from '#libs/api-client/browser';
import type { ServerDraft, ServiceDraft } from './draft.js';

type Node = Schemas['NodeView'];

/** A candidate real server for the new service. `node` is null for an external server. */
export interface Candidate {
  readonly server: ServerDraft;
  readonly node: Node | null;
}

export const isSameServer = (one: ServerDraft, other: ServerDraft): boolean =>
  one.nodeId === other.nodeId && (one.nodeId !== null || one.name === other.name);

export const canBeRealServer = ({ spec }: Node): boolean =>
  spec.roles.some((role) => role !== 'director' && role !== 'manager' && role !== 'witness');

/** Lists the nodes that could be real servers, followed by the external servers that the user has added. */
export function listCandidates(
  nodes: readonly Node[],
  { servers, usualMethod }: Pick<ServiceDraft, 'servers' | 'usualMethod'>,
): Candidate[] {
  const own = nodes.filter(canBeRealServer).map((node): Candidate => {
    const plain: ServerDraft = {
      nodeId: node.id,
      name: node.name,
      isEnabled: false,
      weight: '1',
      method: usualMethod,
      port: '',
    };
    return { node, server: servers.find((server) => isSameServer(server, plain)) ?? plain };
  });
  return [...own, ...servers.filter(({ nodeId }) => nodeId === null).map((server) => ({ node: null, server }))];
}
