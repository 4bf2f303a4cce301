/** One of the two places of a replicated store. */
export interface StoreCopy {
  readonly nodeId: string;
  /** Null: an image. */
  readonly device: string | null;
  /** Its end of the replication link. */
  readonly linkAddress: string;
}

export interface Replica {
  /** Of its writer role. The arbiter remembers each, so a new replica has a new one. */
  readonly id: string;
  /** `ended`: kept, so that machines which were away learn which copy counts. */
  readonly phase: 'wanted' | 'ending' | 'ended';
  /** The one that the store was on, and the replica. */
  readonly copies: readonly [StoreCopy, StoreCopy];
  readonly address: string;
  readonly prefixLength: number;
  /** Who was last seen to serve it; null: nobody yet. */
  readonly holderId: string | null;
  /** The replica before this one. */
  readonly formerId: string | null;
}

interface Placed {
  readonly nodeId: string | null;
  readonly replica?: Replica | null;
}

export const livingReplica = ({ replica = null }: Placed): Replica | null =>
  replica?.phase === 'ended' ? null : replica;

/** The machine that has a store mounted from its own disk. */
export const keeperOf = (store: Placed | undefined): string | null =>
  store === undefined ? null : (livingReplica(store)?.holderId ?? store.nodeId);

export const isOn = (store: Placed, machineId: string): boolean =>
  livingReplica(store)?.copies.some(({ nodeId }) => nodeId === machineId) ?? store.nodeId === machineId;
