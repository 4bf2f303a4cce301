import { isIPv6 } from 'node:net';
import type { DocumentSections, KeptStore } from '#libs/contracts';
import { DomainError, SERVER_UNAVAILABLE } from '#libs/errors';
import type { ViewedMachine } from '../../fleet/machine-documents/cluster-view.js';
import { livingReplica, type Replica } from '../../storage/model/replica.js';
import type { StoreEntity } from '../../storage/model/store.entity.js';

/** Adapts a store's configuration for one of the store's two nodes, if the store has a replica or used to have one. */
export function asCopyOn(machineId: string, kept: KeptStore, { replica }: StoreEntity): KeptStore {
  if (!replica) return kept;
  if (replica.phase === 'ended') return { ...kept, heirOf: replica.id };
  const path = replica.copies.find(({ nodeId }) => nodeId === machineId)?.device ?? null;
  return {
    ...kept,
    floatingAddress: replica.address,
    ...(path === null ? {} : { backing: { kind: 'device', path } }),
    ...(replica.formerId === null ? {} : { heirOf: replica.formerId }),
  };
}

export function replicaSection(
  machine: ViewedMachine,
  kept: readonly StoreEntity[],
  machines: readonly ViewedMachine[],
  used: readonly StoreEntity[],
): DocumentSections {
  const store = kept.find((one) => livingReplica(one) !== null);
  if (!store?.replica) return {};
  assertOnlyStore(machine, store, kept);
  if (used.includes(store)) assertMayServe(machine, store.name, store.replica);
  const { id, phase, holderId, copies } = store.replica;
  const isFirst = copies[0].nodeId === machine.id;
  const [own, other] = isFirst ? copies : [copies[1], copies[0]];
  const name = machines.find((one) => one.id === other.nodeId)?.name ?? 'gone';
  return {
    storeReplica: {
      id,
      storeId: store.id,
      address: own.linkAddress,
      partner: { machineId: other.nodeId, name, address: other.linkAddress },
      isFounder: isFirst && holderId === null,
      isEnding: phase === 'ending',
    },
  };
}

/**
 * Throws if a node of a replicated store also has other storage duties. A node has only one NFS server, and that server
 * fails over with the store. The check is made here so that it catches a change to any of the objects involved.
 */
function assertOnlyStore({ name }: ViewedMachine, store: StoreEntity, kept: readonly StoreEntity[]): void {
  const other = kept.find((one) => one !== store);
  if (other === undefined) return;
  throw new DomainError(
    'conflict',
    `${name} cannot both have a copy of the store ${store.name} and host the store ${other.name}.`,
    {
      hint: 'The two nodes of a replicated store cannot host another store.',
      forOwner: SERVER_UNAVAILABLE,
    },
  );
}

function assertMayServe(machine: ViewedMachine, storeName: string, replica: Replica): void {
  const hint = findObstacleToServing(machine, replica);
  if (hint === null) return;
  const work = machine.roles.includes('app-server') ? 'have the role app-server' : 'mount it for an identity';
  throw new DomainError('conflict', `${machine.name} cannot both have a copy of the store ${storeName} and ${work}.`, {
    hint,
    forOwner: SERVER_UNAVAILABLE,
  });
}

function findObstacleToServing(
  { id, roles }: ViewedMachine,
  { address, copies, holderId, formerId }: Replica,
): string | null {
  // The kernel would use an IPv6 address as the source of the holder's own mount, and keep it after the address has moved.
  if (isIPv6(address)) return 'That needs a replica with an IPv4 address.';
  // Sites that use the disk directly would keep DRBD from taking it over.
  if (id === copies[0].nodeId && holderId === null && formerId === null)
    return roles.includes('app-server')
      ? 'Let other nodes serve the sites until the replica has started, and then give this node the role again.'
      : 'Give the identity its store after the replica has started.';
  return null;
}

/**
 * Whether a node that hosts and uses this store mounts it by NFS instead of directly. It keeps doing so after the replica
 * is removed, so that a lost partner can be replaced while the sites' files stay open.
 */
export const mountsOwnExport = ({ replica }: StoreEntity): boolean => Boolean(replica);
