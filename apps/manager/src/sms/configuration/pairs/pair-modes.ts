import type { SmsLink, SmsPairMode } from '#libs/contracts';

export interface SmsPairSpec {
  /** That of A. */
  readonly mode: SmsPairMode;
  readonly nodeAId: string;
  readonly nodeBId: string;
  /** Only a primary and a secondary use it. */
  readonly address: string | null;
  readonly stableSeconds: number;
}

type Link = Pick<SmsLink, 'nodeIds' | 'transport'>;

export const hasPrimary = ({ mode }: SmsPairSpec): boolean => mode === 'primary' || mode === 'secondary';
export const isMonitored = (pair: SmsPairSpec): boolean => hasPrimary(pair) || pair.mode === 'full-data-sync';

/** The primary first, where there is one. */
export const nodesOfPair = ({ mode, nodeAId, nodeBId }: SmsPairSpec): [string, string] =>
  mode === 'secondary' ? [nodeBId, nodeAId] : [nodeAId, nodeBId];

export function modeOfNode(pair: SmsPairSpec, nodeId: string): SmsPairMode {
  if (!hasPrimary(pair)) return pair.mode;
  return nodesOfPair(pair)[0] === nodeId ? 'primary' : 'secondary';
}

/** The nodes that may hold a link, best first: those that it names, and their partners. */
export function withPartners(link: Link, all: readonly Link[], pairs: readonly SmsPairSpec[]): string[] {
  const nodes = link.nodeIds.flatMap((id) => {
    const pair = pairs.find((one) => one.mode !== 'standalone' && nodesOfPair(one).includes(id));
    if (pair === undefined) return id;
    const both = nodesOfPair(pair);
    if (link.transport.kind !== 'modem') return hasPrimary(pair) ? both : [id, ...both];
    return hasPrimary(pair) && id === both[0] && !usesDevicesOf(link, both[1], all) ? both : id;
  });
  return [...new Set(nodes)];
}

const devicesOf = ({ transport }: Link): string[] =>
  transport.kind === 'modem' ? transport.devices.map(({ path }) => path) : [];

/** Two links must not speak to one modem. */
const usesDevicesOf = (link: Link, nodeId: string, all: readonly Link[]): boolean =>
  all.some(
    (other) => other.nodeIds.includes(nodeId) && devicesOf(other).some((path) => devicesOf(link).includes(path)),
  );
