import { isDeepStrictEqual } from 'node:util';
import { Injectable } from '@nestjs/common';
import { canonicalAddress } from '#libs/domain';
import { actions, advise, DomainError, type FieldFault } from '#libs/errors';
import type { EntityManager } from 'typeorm';
import type { Change, ChangeTerms } from '../../changes/change.js';
import { MachineRepository } from '../../fleet/machines/machine.repository.js';
import type { Actor } from '../../platform/actor/actor.js';
import { newId } from '../../platform/common/new-id.js';
import { Clock } from '../../platform/config/clock.js';
import { lockUntilCommit } from '../../platform/database/advisory-locks.js';
import { readEntities } from '../../platform/database/prepared.js';
import { rowsOf } from '../../platform/database/rows-of.js';
import { Transactor } from '../../platform/database/transactor.js';
import { assertMatches, type Precondition } from '../../platform/http/headers/etag.js';
import { type ListRules, type Page, paginate } from '../../platform/http/lists/paginate.js';
import { invalidInput } from '../../platform/http/problems/validation.pipe.js';
import type { OperationSubject } from '../../records/operations/operation.js';
import { livingReplica, type Replica } from '../model/replica.js';
import { STORE_HOST_ROLES } from '../model/store.js';
import { readMailService } from '../../mail/model/mail-service.entity.js';
import type { CreateStore, PatchStore, StoreReplicaSpec, StoresQuery, StoreSpecPatch } from './store.dto.js';
import { StoreEntity } from '../model/store.entity.js';
import { shapeFaults } from './store-shape.js';

const RULES: ListRules<StoreEntity> = {
  entity: StoreEntity,
  sortable: { name: 'name', createdAt: 'id' },
  defaultSort: 'createdAt:asc',
  search: 'name',
  hasTags: true,
  filters: { kind: 'kind' },
};

const subjectOf = ({ id, name }: StoreEntity): OperationSubject => ({ type: 'store', id, name });
const audited = ({
  id: _id,
  revision: _revision,
  createdAt: _made,
  updatedAt: _changed,
  ...rest
}: StoreEntity): object => ({
  ...rest,
});

/** These fields cannot be changed, because they determine where the files are. */
const FIXED = ['kind', 'nodeId', 'device', 'path'] as const;

/** Decides the store's replica when `wanted` is requested. It throws to refuse the request. */
type ReplicaRule = (tx: EntityManager, store: StoreEntity, wanted: StoreReplicaSpec | null) => Promise<Replica | null>;

/** Manages the stores that hold the files of sites. */
@Injectable()
export class StoresService {
  private replicaRule: ReplicaRule | undefined;

  constructor(
    private readonly transactor: Transactor,
    private readonly machines: MachineRepository,
    private readonly clock: Clock,
  ) {}

  /**
   * Registers the rule that decides about replicas. The rule belongs to the redundancy module, because replicas depend
   * on writer roles. It is registered here because the hosting module may not import the redundancy module.
   */
  useReplicaRule(rule: ReplicaRule): void {
    this.replicaRule = rule;
  }

  list(query: StoresQuery): Promise<Page<StoreEntity>> {
    return paginate(this.transactor.reader, RULES, query);
  }

  async get(id: string, tx: EntityManager = this.transactor.reader): Promise<StoreEntity> {
    const [store] = await readEntities(tx, StoreEntity, 'WHERE id = $1', [id]);
    if (store === undefined) throw new DomainError('not-found', `There is no store ${id}.`);
    return store;
  }

  /** Builds the change that adds a store. `id` is the id to give it. */
  creation(
    actor: Actor,
    { name, tags, spec }: CreateStore,
    terms: ChangeTerms,
    id = newId(this.clock.now()),
  ): Change<StoreEntity> {
    const faults = shapeFaults(spec);
    if (faults.length > 0) throw invalidInput(faults);
    return {
      actor,
      ...terms,
      action: 'store.create',
      title: `Add the store ${name}`,
      work: async (tx) => {
        await lockUntilCommit(tx, 'hosting');
        if (await tx.existsBy(StoreEntity, { name })) throw nameTaken(name);
        const { kind = 'machine' } = spec;
        const isOwn = kind === 'machine';
        if (isOwn) await this.assertCanHostStores(tx, spec.nodeId ?? '');
        if (spec.isDefault === true) await clearDefaultStore(tx);
        const store = tx.create(StoreEntity, {
          id,
          name,
          tags: tags ?? [],
          kind,
          description: spec.description ?? '',
          nodeId: spec.nodeId ?? null,
          sizeBytes: spec.sizeBytes ?? null,
          device: spec.device ?? null,
          servers: spec.servers?.map(canonicalAddress) ?? null,
          path: spec.path ?? null,
          quotaPath: spec.quotaPath ?? null,
          nfsVersion: isOwn ? null : (spec.nfsVersion ?? '4.2'),
          fsid: isOwn ? await assignFsid(tx, id) : (spec.fsid ?? null),
          isDefault: spec.isDefault ?? false,
          replica: null,
        });
        await this.applyReplica(tx, store, spec, terms);
        const object = await tx.save(store);
        return { subject: subjectOf(object), before: null, after: audited(object), object };
      },
    };
  }

  modification(
    actor: Actor,
    id: string,
    input: PatchStore,
    precondition: Precondition,
    terms: ChangeTerms,
  ): Change<StoreEntity> {
    return {
      actor,
      ...terms,
      action: 'store.update',
      title: 'Change a store',
      work: async (tx) => {
        const store = await this.lock(tx, id, precondition);
        const before = audited(store);
        store.tags = input.tags ?? store.tags;
        await this.replaceLostNode(tx, store, input.spec ?? {});
        await applySpec(tx, store, input.spec ?? {});
        await this.applyReplica(tx, store, input.spec ?? {}, terms);
        const object = await tx.save(store);
        return { subject: subjectOf(object), before, after: audited(object), object };
      },
    };
  }

  removal(actor: Actor, id: string, precondition: Precondition, terms: ChangeTerms): Change<StoreEntity> {
    return {
      actor,
      ...terms,
      action: 'store.delete',
      title: 'Remove a store',
      work: async (tx) => {
        const object = await this.lock(tx, id, precondition);
        await assertEmpty(tx, object);
        await tx.delete(StoreEntity, { id });
        return { subject: subjectOf(object), before: audited(object), after: null, object };
      },
    };
  }

  /**
   * Assigns a new node to a store whose node was removed. The store starts empty there, so that its sites can be
   * restored from their backups.
   */
  private async replaceLostNode(
    tx: EntityManager,
    store: StoreEntity,
    { nodeId, device }: StoreSpecPatch,
  ): Promise<void> {
    const isLost = store.kind === 'machine' && store.nodeId === null && livingReplica(store) === null;
    if (!isLost || typeof nodeId !== 'string') return;
    await this.assertCanHostStores(tx, nodeId);
    store.nodeId = nodeId;
    if (store.device !== null) store.device = device ?? store.device;
  }

  private async applyReplica(
    tx: EntityManager,
    store: StoreEntity,
    { replica }: StoreSpecPatch,
    terms: ChangeTerms,
  ): Promise<void> {
    if (replica === undefined) return;
    if (this.replicaRule === undefined) throw new Error('No module has a rule for replicas');
    if (replica !== null) await this.assertCanHostStores(tx, replica.nodeId, '/spec/replica/nodeId');
    const next = await this.replicaRule(tx, store, replica);
    if (next !== store.replica && terms.confirmWithinSeconds !== undefined) {
      const hint = 'Make this change without a confirmation timeout.';
      throw invalidInput([{ pointer: '/spec/replica', message: 'cannot be rolled back automatically', hint }]);
    }
    store.replica = next;
  }

  private async assertCanHostStores(tx: EntityManager, nodeId: string, pointer = '/spec/nodeId'): Promise<void> {
    const machines = (await this.machines.list(tx)).filter(({ state }) => state === 'member');
    const storeNodes = machines.filter(({ roles }) => STORE_HOST_ROLES.some((role) => roles.includes(role)));
    if (storeNodes.some(({ id }) => id === nodeId)) return;
    const node = machines.find(({ id }) => id === nodeId);
    const message =
      node === undefined ? 'is not a node of this cluster' : `${node.name} has neither the role storage nor manager`;
    const names = storeNodes.map(({ name, id }) => `${name} (${id})`).join(', ');
    const hint = storeNodes.length === 0 ? 'Give the node the role storage first.' : `Stores can be on ${names}.`;
    throw invalidInput([{ pointer, message, hint }]);
  }

  private async lock(tx: EntityManager, id: string, precondition: Precondition): Promise<StoreEntity> {
    await lockUntilCommit(tx, 'hosting');
    const store = await tx.findOne(StoreEntity, { where: { id }, lock: { mode: 'pessimistic_write' } });
    if (store === null) throw new DomainError('not-found', `There is no store ${id}.`);
    assertMatches(precondition, store.revision);
    return store;
  }
}

const nameTaken = (name: string): DomainError =>
  new DomainError('name-taken', `A store named ${name} already exists.`, {
    faults: [{ pointer: '/name', message: 'is taken' }],
  });

async function applySpec(tx: EntityManager, store: StoreEntity, spec: StoreSpecPatch): Promise<void> {
  const fixed = store.kind === 'machine' ? ([...FIXED, 'fsid'] as const) : FIXED;
  const faults = fixed.flatMap((field): FieldFault[] =>
    spec[field] === undefined || isDeepStrictEqual(spec[field], store[field])
      ? []
      : [{ pointer: `/spec/${field}`, message: 'cannot be changed', hint: 'Add another store, and move the sites.' }],
  );
  const { sizeBytes } = spec;
  if (typeof sizeBytes === 'number' && sizeBytes !== store.sizeBytes) {
    if (store.sizeBytes === null)
      faults.push({ pointer: '/spec/sizeBytes', message: 'is only for a store in an image' });
    else if (sizeBytes < store.sizeBytes) {
      faults.push({
        pointer: '/spec/sizeBytes',
        message: `must not be less than ${store.sizeBytes}: it can only grow`,
      });
    }
  }
  if (store.kind === 'machine') {
    for (const field of ['servers', 'nfsVersion', 'quotaPath'] as const)
      if (spec[field] !== undefined && spec[field] !== null)
        faults.push({ pointer: `/spec/${field}`, message: 'is only for an external store' });
  }
  if (faults.length > 0) throw invalidInput(faults);
  store.description = spec.description ?? store.description;
  store.sizeBytes = sizeBytes ?? store.sizeBytes;
  store.servers = spec.servers?.map(canonicalAddress) ?? store.servers;
  store.nfsVersion = spec.nfsVersion ?? store.nfsVersion;
  if (spec.quotaPath !== undefined) store.quotaPath = spec.quotaPath;
  if (spec.fsid !== undefined) store.fsid = spec.fsid;
  if (spec.isDefault === true && !store.isDefault) await clearDefaultStore(tx);
  store.isDefault = spec.isDefault ?? store.isDefault;
}

const clearDefaultStore = (tx: EntityManager): Promise<unknown> =>
  tx.query('UPDATE store SET is_default = false, revision = revision + 1, updated_at = now() WHERE is_default');

/**
 * Assigns an fsid that no file system of this cluster has had. It is based on the time, so that a restored database
 * does not repeat an fsid that was assigned after its backup.
 */
async function assignFsid(tx: EntityManager, storeId: string): Promise<number> {
  const [given] = await rowsOf<{ fsid: number }>(
    tx,
    `INSERT INTO given_fsid (fsid, store_id)
     SELECT greatest(coalesce(max(fsid), 0) + 1, extract(epoch FROM clock_timestamp() - timestamptz '2026-01-01Z')::int), $1
     FROM given_fsid RETURNING fsid`,
    [storeId],
  );
  if (given === undefined) throw new Error('PostgreSQL returned no fsid');
  return given.fsid;
}

/** Refuses to remove a store that still holds the old copies of moved sites. */
async function assertNoCopies(tx: EntityManager, { id, name }: Pick<StoreEntity, 'id' | 'name'>): Promise<void> {
  const sql = `SELECT name FROM site_copy WHERE store_id = $1 AND state <> 'released' ORDER BY name`;
  const copies = await rowsOf<{ name: string }>(tx, sql, [id]);
  const [first] = copies;
  if (first === undefined) return;
  const more = copies.length === 1 ? '' : ` and ${copies.length - 1} more`;
  throw new DomainError(
    'conflict',
    `The store ${name} still holds copies of moved sites: ${first.name}${more}.`,
    advise`Delete these copies first ${actions.call('siteMoves.release')}.`,
  );
}

async function assertEmpty(tx: EntityManager, { id, name }: StoreEntity): Promise<void> {
  if ((await readMailService(tx))?.spec.store === id)
    throw new DomainError('conflict', `The store ${name} holds the queue of the mail service.`, {
      hint: 'Give the mail service another store first.',
    });
  const sites = await rowsOf<{ name: string; state: string }>(
    tx,
    'SELECT name, state FROM site WHERE store_id = $1 ORDER BY state, name',
    [id],
  );
  if (sites.length === 0) return assertNoCopies(tx, { id, name });
  const archived = sites.filter(({ state }) => state === 'archived').length;
  const named = sites.slice(0, 5).map((site) => site.name);
  const more = sites.length > named.length ? ` and ${sites.length - named.length} more` : '';
  throw new DomainError('conflict', `The store ${name} still holds the sites ${named.join(', ')}${more}.`, {
    hint: archived === sites.length ? 'Purge these archived sites first.' : 'Delete and purge its sites first.',
  });
}
