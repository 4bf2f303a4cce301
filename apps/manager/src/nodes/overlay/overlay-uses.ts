import { isIP } from 'node:net';
import { type DocumentSections, SECTION_TITLES } from '#libs/contracts';
import { isInOverlay, type OverlayNetworks } from '#libs/net';
import type { ClusterView } from '../../fleet/machine-documents/cluster-view.js';

/** Selects the addresses that sections keep using. The rest only list the nodes' addresses, and follow them. */
function selectDependencies({
  writerRoles,
  arbiter,
  storeReplica,
  mounts,
  failover,
}: DocumentSections): [keyof DocumentSections, unknown][] {
  return [
    ['writerRoles', writerRoles?.roles.map(({ addresses }) => addresses)],
    // A voter's overlay addresses come after its others, so the first is in the overlay only if it needs that.
    ['arbiter', arbiter?.voters.map(({ addresses }) => addresses[0])],
    ['storeReplica', storeReplica],
    ['mounts', mounts],
    ['failover', failover?.groups],
  ];
}

/** Names what would stop working without the overlay. */
export function listOverlayUses(view: ClusterView, networks: OverlayNetworks): string[] {
  const mentionsOverlay = (value: unknown): boolean => {
    if (typeof value === 'string') return isIP(value) !== 0 && isInOverlay(value, networks);
    return typeof value === 'object' && value !== null && Object.values(value).some(mentionsOverlay);
  };
  const documents = [...(view.sections?.values() ?? [])];
  const sections = documents.flatMap(selectDependencies).flatMap(([name, used]) => (mentionsOverlay(used) ? name : []));
  return [
    ...(mentionsOverlay(view.quorumIp) ? ['the quorum IP'] : []),
    ...view.virtualIps.filter(mentionsOverlay).map(({ address }) => `the virtual IP ${address}`),
    ...(view.nodeAddresses ?? []).filter(mentionsOverlay).map(({ address }) => `the node address ${address}`),
    ...view.virtualServices.filter(mentionsOverlay).map(({ name }) => `the service ${name}`),
    ...new Set(sections.map((name) => SECTION_TITLES[name] ?? name)),
  ];
}
