/** One of the two copies of a replicated store. */
export interface StoreCopy {
  readonly nodeId: string;
  /** Null if the copy is in an image file. */
  readonly device: string | null;
  /** This node's address on the replication link. */
  readonly linkAddress: string;
}

export interface Replica {
  /** The ID of the replica's writer role. The arbiter remembers every role ID, so each new replica gets a new ID. */
  readonly id: string;
  /** An `ended` replica stays recorded, so that nodes that were down learn which copy is valid. */
  readonly phase: 'wanted' | 'ending' | 'ended';
  /** The original copy, then the replica. */
  readonly copies: readonly [StoreCopy, StoreCopy];
  readonly address: string;
  readonly prefixLength: number;
  /** The node that was last seen serving the store. Null if none has yet. */
  readonly holderId: string | null;
  /** The id of the store's previous replica. */
  readonly formerId: string | null;
}

interface Placed {
  readonly nodeId: string | null;
  readonly replica?: Replica | null;
}

export const livingReplica = ({ replica = null }: Placed): Replica | null =>
  replica?.phase === 'ended' ? null : replica;

/** Returns the id of the node that hosts a store, that is, mounts it from its own disk. */
export const hostNodeIdOf = (store: Placed | undefined): string | null =>
  store === undefined ? null : (livingReplica(store)?.holderId ?? store.nodeId);

export const isOn = (store: Placed, machineId: string): boolean =>
  livingReplica(store)?.copies.some(({ nodeId }) => nodeId === machineId) ?? store.nodeId === machineId;
