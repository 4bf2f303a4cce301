import { Injectable } from '@nestjs/common';
import { canonicalAddress } from '#libs/domain';
import { DomainError } from '#libs/errors';
import type { EntityManager } from 'typeorm';
import { ManagerAddresses } from '../../fleet/cluster/manager-addresses.js';
import { findPrivateAddress } from '../../fleet/cluster/private-network.js';
import type { NetworkAddress, SectionContext, ViewedMachine } from '../../fleet/machine-documents/cluster-view.js';
import { ClusterViewReader } from '../../fleet/machine-documents/cluster-view.reader.js';
import { isFresh, staleReason } from '../../fleet/observations/freshness.js';
import { ObservationStore } from '../../fleet/observations/observation-store.js';
import { livingReplica, type Replica } from '../../storage/model/replica.js';
import type { StoreReplicaSpec } from '../../storage/stores/store.dto.js';
import type { StoreEntity } from '../../storage/model/store.entity.js';
import { describeReservedAddress } from '../../load-balancing/addresses/network-places.js';
import { newId } from '../../platform/common/new-id.js';
import { Clock } from '../../platform/config/clock.js';
import { invalidInput } from '../../platform/http/problems/validation.pipe.js';
import { Voters } from '../arbiter/voters.js';
import { networkOf, withPrefix } from '../groups/networks.js';
import { RoleSources } from '../sources/role-sources.js';

const fault = (field: string, message: string): DomainError =>
  invalidInput([{ pointer: `/spec/replica${field}`, message }]);
const inGib = (bytes: number): string => `${(bytes / 1024 ** 3).toFixed(1)} GiB`;

/** Decides how a store's replica changes, and refuses a replica that could not work. */
@Injectable()
export class ReplicaPreflight {
  constructor(
    private readonly cluster: ClusterViewReader,
    private readonly manager: ManagerAddresses,
    private readonly observations: ObservationStore,
    private readonly roles: RoleSources,
    private readonly voters: Voters,
    private readonly clock: Clock,
  ) {}

  /**
   * Returns the replica that the store should have. If nothing changes, the store's current replica object is returned.
   */
  async next(tx: EntityManager, store: StoreEntity, wanted: StoreReplicaSpec | null): Promise<Replica | null> {
    const present = livingReplica(store);
    if (wanted === null) return present?.phase === 'wanted' ? { ...present, phase: 'ending' } : store.replica;
    if (present === null) return this.create(tx, store, wanted);
    if (present.phase === 'ending') {
      throw new DomainError('conflict', `The replica of ${store.name} is being removed.`, {
        hint: 'Wait until that has finished.',
      });
    }
    if (isSame(present, wanted)) return present;
    throw new DomainError('conflict', 'The node, device and addresses of a replica cannot be changed.', {
      hint: 'Remove the replica and add a new one. The store stays in service in the meantime.',
    });
  }

  private async create(tx: EntityManager, store: StoreEntity, wanted: StoreReplicaSpec): Promise<Replica> {
    const context = await this.cluster.context(tx);
    const [first, second] = [store.nodeId, wanted.nodeId].map((id) => context.machines.find((one) => one.id === id));
    if (first === undefined) throw fault('', 'is only possible for a store that is hosted on a node of the cluster');
    if (second === undefined || second === first) throw fault('/nodeId', `must be a different node from ${first.name}`);
    const { device = null } = wanted;
    if ((device === null) !== (store.device === null)) {
      throw fault(
        '/device',
        device === null ? 'must be given for a store on a device' : 'is only for a store on a device',
      );
    }
    const address = canonicalAddress(wanted.address);
    const { prefixLength } = nextTo(address, first, '/address');
    const near = nextTo(address, second, '/address');
    // The address would become the source of the second node's own mount, which the store does not accept.
    if (near.prefixLength !== prefixLength && second.roles.includes('app-server'))
      throw fault(
        '/address',
        `is in a /${prefixLength} network on ${first.name}, but in a /${near.prefixLength} network on ${second.name}`,
      );
    const use = (await this.useOf(tx, address, context)) ?? describeReservedAddress({ address, prefixLength }, [near]);
    if (use !== null) throw fault('/address', use);
    const [firstPrivate, secondPrivate] = [first, second].map((node) => findPrivateAddress(node, context.privateIp));
    const privateLink = firstPrivate === undefined ? undefined : secondPrivate;
    const linkAddress = canonicalAddress(wanted.linkAddress ?? privateLink ?? near.address);
    if (!has(second, linkAddress) || has(first, linkAddress))
      throw fault('/linkAddress', `must be an address that only ${second.name} has`);
    const copies = [
      { nodeId: first.id, device: store.device, linkAddress: nextTo(linkAddress, first, '/linkAddress').address },
      { nodeId: second.id, device, linkAddress },
    ] as const;
    const obstacles = [this.obstacleOn(first, 0), this.obstacleOn(second, store.sizeBytes ?? 0)].filter(
      (one) => one !== null,
    );
    if (obstacles.length > 0) throw new DomainError('conflict', obstacles.join(' '));
    await this.voters.assertPossible(tx);
    return {
      id: newId(this.clock.now()),
      phase: 'wanted',
      copies,
      address,
      prefixLength,
      holderId: null,
      formerId: store.replica?.id ?? null,
    };
  }

  private async useOf(tx: EntityManager, address: string, context: SectionContext): Promise<string | null> {
    const owners = [
      ...(await this.roles.read(tx, context)),
      ...context.machines,
      {
        name: 'the cluster',
        addresses: [...context.virtualIps, ...(context.quorumIp === null ? [] : [context.quorumIp])],
      },
      { name: 'the manager', addresses: this.manager.list() },
    ];
    const owner = owners.find((one) => has(one, address));
    return owner === undefined ? null : `is an address of ${owner.name} already`;
  }

  private obstacleOn({ id, name, sections = [] }: ViewedMachine, neededBytes: number): string | null {
    if (!sections.includes('storeReplica')) return `${name} has not finished joining.`;
    const [seen, now] = [this.observations.getLatest(id), this.clock.now()];
    if (!isFresh(seen, now)) return staleReason(name, seen, now);
    if (seen.report.hasDrbd !== true) return `${name} has no DRBD: apt install --no-install-recommends drbd-utils.`;
    const freeBytes = seen.report.resources?.diskFreeBytes ?? Infinity;
    return freeBytes < neededBytes ? `${name} has ${inGib(freeBytes)} free and needs ${inGib(neededBytes)}.` : null;
  }
}

const has = ({ addresses }: { readonly addresses: readonly NetworkAddress[] }, address: string): boolean =>
  addresses.some((one) => canonicalAddress(one.address) === address);

function nextTo(address: string, { name, addresses }: ViewedMachine, field: string): NetworkAddress {
  const own = networkOf(address, addresses);
  if (own === undefined) throw fault(field, `is in no network of ${name} (${addresses.map(withPrefix).join(', ')})`);
  return own;
}

function isSame({ address, copies: [, copy] }: Replica, wanted: StoreReplicaSpec): boolean {
  const { nodeId, device = copy.device, linkAddress = copy.linkAddress } = wanted;
  const hasSameAddresses =
    canonicalAddress(wanted.address) === address && canonicalAddress(linkAddress) === copy.linkAddress;
  return hasSameAddresses && nodeId === copy.nodeId && device === copy.device;
}
