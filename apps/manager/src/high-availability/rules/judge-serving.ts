import { hasApplied } from '#libs/contracts';
import type { MachineRole } from '#libs/domain';
import { type Facts, isInService, listServersOn, type NodeFacts, PAUSED_TAG, type ServerFacts } from './facts.js';
import { whyMailUnready } from './mail-readiness.js';
import { act, addRoles, getNode, type Situation, type Verdict, waitFor } from './verdict.js';

/** Browsers keep idle connections open for longer than this, and reconnect without an error. */
const DRAIN_MS = 60_000;
/** The parts of the agent that use a store's files. */
const SITE_PARTS = ['mounts', 'uploads', 'sites', 'mail'] as const;

const describeDelay = ({ name, report }: NodeFacts): string =>
  `${name}: ${report?.failures[0]?.message ?? 'The new configuration is being applied.'}`;

/** Says why an app server cannot serve the sites yet. A site that no node can serve is no reason to wait. */
export function whyNotServing({ stores, nodes }: Facts, node: NodeFacts): string | null {
  const { name, report, silence, desiredRevision, roles } = node;
  if (report === null) return silence;
  if (stores.length === 0 || !roles.includes('app-server')) return null;
  if (SITE_PARTS.some((part) => Math.max(report.applied?.[part] ?? 0, report.appliedRevision) < desiredRevision))
    return describeDelay(node);
  for (const store of stores) {
    const mount = report.mounts?.find(({ id }) => id === store.id);
    if (mount?.state !== 'mounted')
      return `${name} cannot use the store ${store.name} yet. ${mount?.detail ?? ''}`.trim();
  }
  const failsOn = (other: NodeFacts, siteId: string): boolean =>
    other.report?.sites?.some(({ id, state }) => id === siteId && state === 'failed') ?? true;
  const failed = report.sites?.find(({ id, state }) => state === 'failed' && !nodes.every((one) => failsOn(one, id)));
  return failed === undefined ? null : `${name} cannot serve a site: ${failed.detail}`;
}

function whyNoVisitors({ services }: Facts, { id, name }: NodeFacts): string | null {
  for (const service of services.filter(({ hasVisitors }) => hasVisitors)) {
    const idle = listServersOn([service], id).find((server) => !isInService(server));
    if (idle !== undefined)
      return `${name} gets no visitors of ${service.name} yet. ${idle.status?.reason ?? ''}`.trim();
  }
  return null;
}

/** Gives a server its roles and their packages, and then sends it the same clients as the first server. */
export function judgeServing({ facts, firstId }: Situation, nodeId: string, roles: readonly MachineRole[]): Verdict {
  const node = getNode(facts, nodeId);
  const lacksPackages = (node.report?.missingPackages ?? []).length > 0;
  // The DNS service adds its own real servers.
  const lacking = facts.services.filter(
    (one) =>
      one.role !== null && one.role !== 'dns' && roles.includes(one.role) && listServersOn([one], nodeId).length === 0,
  );
  const [model] = listServersOn(lacking, firstId);
  const paused = listServersOn(facts.services, nodeId).find(({ server }) => server.tags.includes(PAUSED_TAG));
  return (
    addRoles(node, roles) ??
    (lacksPackages ? act({ kind: 'install', nodeId, sets: [] }) : null) ??
    waitFor(whyNotServing(facts, node)) ??
    (model && act({ kind: 'add-server', nodeId, model: model.server })) ??
    (paused && act({ kind: 'set-server', server: paused.server, adminState: 'enabled' })) ??
    waitFor(whyNoVisitors(facts, node)) ??
    waitFor(whyMailUnready(facts, node))
  );
}

const listSiteServers = ({ services }: Facts, nodeId: string): ServerFacts[] =>
  listServersOn(
    services.filter(({ role }) => role === 'app-server'),
    nodeId,
  );

/** Whether a draining server still gets new connections, or has some that are worth waiting for. */
export const isBusy = ({ server, status }: ServerFacts, now: Date): boolean =>
  (status?.kernel?.weight ?? 0) > 0 ||
  (status?.activeConnections !== 0 && now.getTime() - server.updatedAt.getTime() < DRAIN_MS);

/** Sends new visitors to the second server only, and lets the open requests on the first server end. */
export function judgeDrained({ facts, firstId, secondId }: Situation): Verdict {
  const servers = listSiteServers(facts, firstId);
  const enabled = servers.find(({ server }) => server.adminState === 'enabled');
  if (enabled !== undefined) {
    const drain = act({ kind: 'set-server', server: enabled.server, adminState: 'drain' });
    return waitFor(whyNoVisitors(facts, getNode(facts, secondId))) ?? drain;
  }
  return waitFor(servers.some((server) => isBusy(server, facts.now)) ? 'Open connections are ending.' : null);
}

/** Ends the first server's direct use of its store's disk, which would keep DRBD from taking the disk over. */
export function judgeNotServing({ facts, firstId, secondId }: Situation): Verdict {
  // A server that only drains still gets its persistent clients.
  const paused = listSiteServers(facts, firstId).filter(({ server }) => server.tags.includes(PAUSED_TAG));
  const draining = paused.find(({ server }) => server.adminState !== 'disabled');
  if (draining !== undefined) return act({ kind: 'set-server', server: draining.server, adminState: 'disabled' });
  const node = getNode(facts, firstId);
  const { name, roles, report, silence, desiredRevision } = node;
  if (paused.some(({ status }) => (status?.kernel ?? null) !== null))
    return waitFor(`The director still uses ${name}.`);
  if (roles.includes('app-server'))
    return (
      waitFor(whyMailUnready(facts, getNode(facts, secondId))) ??
      act({ kind: 'set-roles', nodeId: firstId, roles: roles.filter((role) => role !== 'app-server') })
    );
  if (report === null) return waitFor(silence);
  const hasStopped = SITE_PARTS.every((part) => hasApplied(report, desiredRevision, { part }));
  return waitFor(hasStopped && (report.mounts ?? []).length === 0 ? null : describeDelay(node));
}
