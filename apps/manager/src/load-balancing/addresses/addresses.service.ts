import { isIP } from 'node:net';
import { Injectable } from '@nestjs/common';
import { type AddressFamily, canonicalAddress, familyOf, hostPrefixLength, splitPrefix } from '#libs/domain';
import { actions, advise, DomainError } from '#libs/errors';
import type { EntityManager } from 'typeorm';
import type { Actor } from '../../platform/actor/actor.js';
import type { Change, ChangeTerms } from '../../changes/change.js';
import { ManagerAddresses } from '../../fleet/cluster/manager-addresses.js';
import { newId } from '../../platform/common/new-id.js';
import { Clock } from '../../platform/config/clock.js';
import { readEntities } from '../../platform/database/prepared.js';
import { Transactor } from '../../platform/database/transactor.js';
import { assertMatches, type Precondition } from '../../platform/http/headers/etag.js';
import { type ListRules, type Page, paginate } from '../../platform/http/lists/paginate.js';
import { invalidInput } from '../../platform/http/problems/validation.pipe.js';
import { MachineDirectory } from '../../fleet/machines/machine-directory.js';
import type { OperationSubject } from '../../records/operations/operation.js';
import type { AddressesQuery, AddressSpec, AddressSpecPatch, CreateAddress, PatchAddress } from './address.dto.js';
import { AddressEntity } from './address.entity.js';
import { assertHostAddress } from './network-places.js';
import { findAddressUser } from './address-users.js';
import { checkNodeAddress } from './node-addresses.js';
import { addressInUse, takenBy } from './taken.js';
import { applyPublication } from './publication.js';

/** Computes the state in SQL for the list filter. It must match `toAddressView`. */
const STATE = `CASE WHEN purpose = 'quorum-ip' THEN 'quorum' WHEN node_id IS NOT NULL OR EXISTS (
    SELECT FROM virtual_service, unnest(coalesce(addresses, ARRAY[virtual_service.address])) at (taken)
    WHERE taken = "address".address
  ) THEN 'in-use' ELSE 'free' END`;

const RULES: ListRules<AddressEntity> = {
  entity: AddressEntity,
  sortable: { createdAt: 'id', address: 'address' },
  defaultSort: 'createdAt:asc',
  search: 'address',
  hasTags: true,
  filters: { purpose: 'purpose', family: 'family', address: 'address', state: STATE },
};

const subjectOf = ({ id, address }: AddressEntity): OperationSubject => ({ type: 'address', id, name: address });
const audited = ({
  address,
  prefixLength,
  purpose,
  description,
  tags,
  preferredDirectorId,
  nodeId,
  publicAddress,
  pairedWith,
}: AddressEntity): object => ({
  address,
  prefixLength,
  purpose,
  description,
  tags,
  preferredDirectorId,
  nodeId,
  publicAddress,
  pairedWith,
});

/** Runs within the change that pairs an IPv6 address or ends its pair, and can refuse that change. */
type PairListener = (tx: EntityManager, actor: Actor, terms: ChangeTerms, address: string) => Promise<void>;

/** Manages the cluster's virtual IPs, its node addresses and the reserved quorum IP. */
@Injectable()
export class AddressesService {
  private pairListener: PairListener | undefined;

  constructor(
    private readonly transactor: Transactor,
    private readonly machines: MachineDirectory,
    private readonly managerAddresses: ManagerAddresses,
    private readonly clock: Clock,
  ) {}

  /** The module of the sites calls this at startup. */
  onPairChange(listener: PairListener): void {
    this.pairListener = listener;
  }

  list(query: AddressesQuery): Promise<Page<AddressEntity>> {
    const { address } = query;
    const canonical = Object.assign(query, address === undefined ? {} : { address: canonicalAddress(address) });
    return paginate(this.transactor.reader, RULES, canonical);
  }

  async get(id: string, tx: EntityManager = this.transactor.reader): Promise<AddressEntity> {
    const [address] = await readEntities(tx, AddressEntity, 'WHERE id = $1', [id]);
    if (address === undefined) throw new DomainError('not-found', `There is no address ${id}.`);
    return address;
  }

  /** Builds the change that adds a virtual IP. If `id` is given, the new address gets that id. */
  creation(actor: Actor, input: CreateAddress, terms: ChangeTerms, id?: string): Change<AddressEntity> {
    return {
      actor,
      ...terms,
      action: 'address.create',
      title: `Add the ${typeof input.spec.nodeId === 'string' ? 'node address' : 'virtual IP'} ${input.spec.address}`,
      work: async (tx) => {
        const object = await this.add(tx, input.spec, input.tags ?? [], '/spec', id);
        if (object.pairedWith !== null) await this.pairListener?.(tx, actor, terms, object.address);
        return { subject: subjectOf(object), before: null, after: audited(object), object };
      },
    };
  }

  /** Adds an address that the input of another object names at `pointer`, unless it is a virtual IP already. */
  async addIfNew(tx: EntityManager, actor: Actor, address: string, pointer: string): Promise<void> {
    if (isIP(address) === 0) throw invalidInput([{ pointer, message: `${address} is not an IP address` }]);
    if (await tx.existsBy(AddressEntity, { address: canonicalAddress(address), purpose: 'virtual-ip' })) return;
    if (!actor.scopes.has('addresses:write')) {
      const message = `${address} is not one of the cluster's virtual IPs, and adding it needs the scope addresses:write`;
      throw invalidInput([{ pointer, message }]);
    }
    await assertHostAddress(tx, { address, prefixLength: hostPrefixLength(familyOf(address)) }, pointer);
    await this.assertFree(tx, canonicalAddress(address), null, pointer);
    await this.add(tx, { address }, [], '/spec');
  }

  /** Adds a virtual IP in the caller's transaction. `at` is the JSON Pointer to the spec in the caller's input. */
  async add(tx: EntityManager, spec: AddressSpec, tags: string[], at: string, id?: string): Promise<AddressEntity> {
    const named = splitPrefix(spec.address);
    const address = canonicalAddress(named.address);
    const family = familyOf(address);
    const { nodeId = null } = spec;
    const ownLength = nodeId === null ? null : await checkNodeAddress(tx, address, nodeId, at);
    const prefixLength = spec.prefixLength ?? named.prefixLength ?? ownLength ?? hostPrefixLength(family);
    assertPrefixFits(prefixLength, family, at);
    if (prefixLength !== (named.prefixLength ?? prefixLength)) {
      throw invalidInput([
        { pointer: `${at}/prefixLength`, message: `does not match the prefix length in ${spec.address}` },
      ]);
    }
    if (nodeId === null) await assertHostAddress(tx, { address, prefixLength }, `${at}/address`);
    await this.assertDirector(tx, spec.preferredDirectorId ?? null, at);
    assertNoPreference(spec, at);
    await this.assertFree(tx, address, nodeId, `${at}/address`);
    const row = tx.create(AddressEntity, {
      id: id ?? newId(this.clock.now()),
      address,
      family,
      prefixLength,
      purpose: 'virtual-ip',
      description: spec.description ?? '',
      tags,
      preferredDirectorId: spec.preferredDirectorId ?? null,
      nodeId,
      publicAddress: null,
      pairedWith: null,
    });
    await applyPublication(tx, row, spec, at);
    return tx.save(row);
  }

  modification(
    actor: Actor,
    id: string,
    input: PatchAddress,
    precondition: Precondition,
    terms: ChangeTerms,
  ): Change<AddressEntity> {
    return {
      actor,
      ...terms,
      action: 'address.update',
      title: 'Change an address',
      work: async (tx) => {
        const address = await this.lock(tx, id, precondition);
        const before = audited(address);
        if (terms.insistOnAddresses === true) await tx.query('DELETE FROM unasked_address WHERE address_id = $1', [id]);
        address.tags = input.tags ?? address.tags;
        address.description = input.spec?.description ?? address.description;
        address.prefixLength = input.spec?.prefixLength ?? address.prefixLength;
        const preferred = input.spec?.preferredDirectorId;
        await this.assertDirector(tx, preferred ?? null, '/spec');
        if (preferred !== undefined) address.preferredDirectorId = preferred;
        if (input.spec?.nodeId !== undefined) await changeNode(tx, address, input.spec.nodeId);
        assertNoPreference(address, '/spec');
        assertPrefixFits(address.prefixLength, address.family, '/spec');
        if (input.spec?.prefixLength !== undefined && address.nodeId === null)
          await assertHostAddress(tx, address, '/spec/prefixLength');
        const formerPartner = address.pairedWith;
        await applyPublication(tx, address, input.spec ?? {}, '/spec');
        const object = await tx.save(address);
        if (object.pairedWith !== formerPartner) await this.pairListener?.(tx, actor, terms, object.address);
        return { subject: subjectOf(object), before, after: audited(object), object };
      },
    };
  }

  removal(actor: Actor, id: string, precondition: Precondition, terms: ChangeTerms): Change<AddressEntity> {
    return {
      actor,
      ...terms,
      action: 'address.delete',
      title: 'Remove a virtual IP',
      work: async (tx) => {
        const object = await this.lock(tx, id, precondition);
        if (object.purpose === 'quorum-ip') {
          throw new DomainError(
            'address-in-use',
            `${object.address} is the quorum IP.`,
            advise`Choose another quorum IP ${actions.call('cluster.setUp')}. That frees this address.`,
          );
        }
        const user = await findAddressUser(tx, object.address);
        if (user !== null)
          throw new DomainError('address-in-use', `The ${user.title} uses ${object.address}.`, { hint: user.hint });
        await tx.delete(AddressEntity, { id });
        await tx.update(AddressEntity, { pairedWith: object.address }, { pairedWith: null });
        return { subject: subjectOf(object), before: audited(object), after: null, object };
      },
    };
  }

  private async assertFree(tx: EntityManager, address: string, nodeId: string | null, pointer: string): Promise<void> {
    if (nodeId !== null) {
      if (!(await tx.existsBy(AddressEntity, { address, purpose: 'virtual-ip' }))) return;
      throw addressInUse(address, pointer, 'has been added already');
    }
    const machines = await this.machines.list(tx);
    const own = this.managerAddresses.list().map((candidate) => candidate.address);
    const reason = await takenBy(tx, address, machines, own);
    if (reason === null) return;
    const node = machines.find(({ addresses }) => addresses.includes(address));
    const hint =
      node &&
      `Choose a free address, or use it as a node address, which cannot fail over: directorate addresses add ${address} --node ${node.name}`;
    throw addressInUse(address, pointer, reason, hint);
  }

  private async assertDirector(tx: EntityManager, id: string | null, at: string): Promise<void> {
    if (id === null) return;
    const machine = (await this.machines.list(tx)).find((known) => known.id === id);
    if (machine?.roles.includes('director') === true) return;
    throw invalidInput([{ pointer: `${at}/preferredDirectorId`, message: 'is not a director of this cluster' }]);
  }

  private async lock(tx: EntityManager, id: string, precondition: Precondition): Promise<AddressEntity> {
    const address = await tx.findOne(AddressEntity, { where: { id }, lock: { mode: 'pessimistic_write' } });
    if (address === null) throw new DomainError('not-found', `There is no address ${id}.`);
    assertMatches(precondition, address.revision);
    return address;
  }
}

function assertPrefixFits(prefixLength: number, family: AddressFamily, at: string): void {
  const longest = hostPrefixLength(family);
  if (prefixLength <= longest) return;
  throw invalidInput([{ pointer: `${at}/prefixLength`, message: `must not be greater than ${longest} for ${family}` }]);
}

function assertNoPreference({ nodeId, preferredDirectorId }: AddressSpecPatch, at: string): void {
  if (typeof nodeId !== 'string' || typeof preferredDirectorId !== 'string') return;
  throw invalidInput([
    { pointer: `${at}/preferredDirectorId`, message: 'does not apply, because a node address never moves' },
  ]);
}

/** An agent removes a virtual IP that it no longer holds, so one sort of address must never turn into the other. */
async function changeNode(tx: EntityManager, row: AddressEntity, nodeId: string | null): Promise<void> {
  if (nodeId === row.nodeId) return;
  if (nodeId === null || row.nodeId === null) {
    const message = 'cannot turn a virtual IP into a node address, or the reverse';
    throw invalidInput([{ pointer: '/spec/nodeId', message, hint: 'Remove the address and add it again.' }]);
  }
  row.prefixLength = await checkNodeAddress(tx, row.address, nodeId, '/spec');
  row.nodeId = nodeId;
}
