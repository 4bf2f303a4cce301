import type { WriterRole } from '#libs/contracts';

/** Two machines that take turns as the manager. */
export interface ManagerPair extends Pick<WriterRole, 'id' | 'fallback' | 'stableSeconds'> {
  /** `starting`: no manager has served from its database yet. `ended`: the primary is the one that is left. */
  readonly phase: 'starting' | 'running' | 'ending' | 'ended';
  readonly primaryId: string;
  readonly secondaryId: string;
  /** It becomes the quorum IP when the pair runs. */
  readonly address: string;
  readonly prefixLength: number;
  /** The quorum IP of an ended pair, which the primary's agent carries. */
  readonly inheritedIp: string | null;
}

interface Paired {
  readonly quorumIp: string | null;
  readonly managerPair: ManagerPair | null;
}

export const livingPair = ({ managerPair }: Paired): ManagerPair | null =>
  managerPair?.phase === 'ended' ? null : managerPair;

/** The machines that have the quorum IP for good; undefined: no pair has a say in it. */
export function quorumCarriers(cluster: Paired): readonly string[] | undefined {
  const { quorumIp, managerPair: pair } = cluster;
  if (pair === null) return undefined;
  if (livingPair(cluster)?.address === quorumIp) return [];
  return pair.inheritedIp === quorumIp ? [pair.primaryId] : undefined;
}
