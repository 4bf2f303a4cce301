import { isIP } from 'node:net';
import { type DocumentSections, SECTION_TITLES } from '#libs/contracts';
import { isInOverlay, type OverlayNetworks } from '#libs/net';
import type { ClusterView } from '../../fleet/machine-documents/cluster-view.js';

/** The sections that keep using an address. The others only list the nodes' addresses, and follow them. */
const DEPENDENT_SECTIONS = [
  'writerRoles',
  'arbiter',
  'storeReplica',
  'mounts',
  'failover',
] as const satisfies (keyof DocumentSections)[];

/** Names what would stop working without the overlay. */
export function listOverlayUses(view: ClusterView, networks: OverlayNetworks): string[] {
  const mentionsOverlay = (value: unknown): boolean => {
    if (typeof value === 'string') return isIP(value) !== 0 && isInOverlay(value, networks);
    return typeof value === 'object' && value !== null && Object.values(value).some(mentionsOverlay);
  };
  const documents = [...(view.sections?.values() ?? [])];
  const sections = DEPENDENT_SECTIONS.filter((name) => documents.some((one) => mentionsOverlay(one[name])));
  return [
    ...(mentionsOverlay(view.quorumIp) ? ['the quorum IP'] : []),
    ...view.virtualIps.filter(mentionsOverlay).map(({ address }) => `the virtual IP ${address}`),
    ...view.virtualServices.filter(mentionsOverlay).map(({ name }) => `the service ${name}`),
    ...sections.map((name) => SECTION_TITLES[name] ?? name),
  ];
}
