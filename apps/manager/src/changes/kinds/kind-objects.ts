import { DomainError } from '#libs/errors';
import { capitalize, withArticle } from '#libs/kinds';
import type { EntityManager } from 'typeorm';
import type { ConfigurationTable } from '../model/configuration-tables.js';
import type { Actor } from '../../platform/actor/actor.js';
import { canonicalJson } from '../../platform/common/canonical-json.js';
import { newId } from '../../platform/common/new-id.js';
import { type AdvisoryLock, lockUntilCommit } from '../../platform/database/advisory-locks.js';
import { readEntities } from '../../platform/database/prepared.js';
import type { TaggedObjectView } from '../../platform/http/bodies/object.dto.js';
import { assertMatches, type Precondition } from '../../platform/http/headers/etag.js';
import type { ListQuery } from '../../platform/http/lists/list.dto.js';
import { type Condition, type ListRules, type Page, paginate } from '../../platform/http/lists/paginate.js';
import type { OperationSubject } from '../../records/operations/operation.js';
import type { Change, ChangeTerms } from '../change.js';
import type { Hint } from '../change-answers.js';
import { withReadableSpec } from '../readable-spec.js';
import { hideSecrets } from '../hide-secrets.js';
import { type ConfigurationKind, editsOf } from './configuration-kind.js';
import { assertUnreferenced } from './field-references.js';
import { completeFields, showFields } from './field-values.js';
import type { KindApi } from './kind-api.js';
import type { NewObject, ObjectPatch } from './kind-bodies.js';
import type { KindServices } from './kind-services.js';
import { OrderedSpecEntity, type SpecEntity } from './spec.entity.js';

/** Where the objects of a kind are stored. */
export interface KindStorage<Row> {
  readonly entity: new () => Row;
  /** The lock that every change holds. Kinds that refer to each other need the same lock. */
  readonly lock: AdvisoryLock;
  /** By default, the kind has a table of its own, named like its type, in which names are unique. */
  readonly table?: Partial<Omit<ConfigurationKind, 'type' | 'edits'>>;
}

/**
 * Reads, shows and changes the objects of one kind, and registers the kind for revisions and change sets. For a kind
 * with `fields`, no method has to be overridden. `Written` is the partial spec that clients send.
 */
export abstract class KindObjects<Row extends SpecEntity, Written extends object> {
  private readonly table: ConfigurationTable;

  protected constructor(
    protected readonly services: KindServices,
    protected readonly api: KindApi,
    private readonly storage: KindStorage<Row>,
  ) {
    const { type } = api.kind;
    const table = type.replaceAll('-', '_');
    this.table = {
      type,
      table,
      name: 't.name',
      where: 'true',
      unset: 'name = id',
      machineColumn: null,
      ...storage.table,
    };
    services.kinds.register({ ...this.table, edits: editsOf(this, api.bodies.create, api.bodies.patch) });
  }

  async list(query: ListQuery, actor: Actor): Promise<Page<Row>> {
    const { entity } = this.storage;
    const isOrdered = entity.prototype instanceof OrderedSpecEntity;
    const sortable: Record<string, string> = {
      ...(isOrdered ? { order: 'order' } : {}),
      name: 'name',
      createdAt: 'id',
    };
    const rules: ListRules<Row> = {
      entity,
      sortable: sortable as ListRules<Row>['sortable'],
      defaultSort: isOrdered ? 'order:asc' : 'name:asc',
      search: 'name',
      hasTags: true,
    };
    return paginate(this.services.transactor.reader, rules, query, await this.listConditions(query, actor));
  }

  async get(id: string, tx: EntityManager = this.services.transactor.reader): Promise<Row> {
    const [row] = await this.readWhere(tx, 't.id = $1', [id]);
    if (row !== undefined) return row;
    throw new DomainError('not-found', `There is no ${this.api.kind.noun} ${id}.`);
  }

  /** Returns the objects as a list shows them. */
  async views(rows: readonly Row[]): Promise<object[]> {
    const show = await showFields(this.services, this.api.kind, rows);
    return rows.map((row) => ({ ...toObjectView(row), spec: show(row.spec) }));
  }

  async view(row: Row): Promise<object> {
    const [view = {}] = await this.views([row]);
    return view;
  }

  /** Removes from a view the confidential fields that this user may not read. */
  restrict<Shown extends object>(actor: Actor, view: Shown): Shown {
    return withReadableSpec(actor, this.api.kind.type, view);
  }

  /** Returns advice for the user who created or changed the object, or null. */
  hint(_row: Row): Hint {
    return null;
  }

  /** Builds the change that adds an object. `id` is the id that the new object gets. */
  creation(actor: Actor, input: NewObject, terms: ChangeTerms, id = newId(this.services.clock.now())): Change<Row> {
    const { type, noun } = this.api.kind;
    const { name, tags = [], spec } = input;
    return {
      actor,
      ...terms,
      action: `${type}.create`,
      title: `Add the ${noun} ${name}`,
      work: async (tx) => {
        await lockUntilCommit(tx, this.storage.lock);
        const row = Object.assign(await this.newRow(tx, actor, input), { id, name, tags });
        await this.assertNameFree(tx, row, name);
        Object.assign(row, columnsOf(await this.completeSpec(tx, spec as Written, null, row)));
        const object = await tx.save(row);
        return { subject: await this.subjectOf(tx, object), before: null, after: this.audited(object), object };
      },
    };
  }

  modification(
    actor: Actor,
    id: string,
    input: ObjectPatch,
    precondition: Precondition,
    terms: ChangeTerms,
  ): Change<Row> {
    const { type, noun } = this.api.kind;
    const { name, tags, spec } = input;
    return {
      actor,
      ...terms,
      action: `${type}.update`,
      title: `Change ${withArticle(noun)}`,
      work: async (tx) => {
        const row = await this.lock(tx, actor, id, precondition);
        const before = this.audited(row);
        if (name !== undefined && name !== row.name) {
          await this.assertNameFree(tx, row, name);
          row.name = name;
        }
        row.tags = tags ?? row.tags;
        if (spec !== undefined) Object.assign(row, columnsOf(await this.completeSpec(tx, spec as Written, row, row)));
        const object = await tx.save(row);
        return { subject: await this.subjectOf(tx, object), before, after: this.audited(object), object };
      },
    };
  }

  removal(actor: Actor, id: string, precondition: Precondition, terms: ChangeTerms): Change<Row> {
    const { kind } = this.api;
    return {
      actor,
      ...terms,
      action: `${kind.type}.delete`,
      title: `Delete ${withArticle(kind.noun)}`,
      work: async (tx) => {
        const object = await this.lock(tx, actor, id, precondition);
        await assertUnreferenced(tx, this.services.kinds, kind, object);
        await this.assertUnused(tx, object);
        await tx.query(`DELETE FROM ${this.table.table} WHERE id = $1`, [id]);
        return { subject: await this.subjectOf(tx, object), before: this.audited(object), after: null, object };
      },
    };
  }

  /**
   * Merges the written fields with the stored object into a complete spec, and throws if the result is invalid.
   * `present` is null for a new object. `row` is the row that will be saved, and has no spec yet if it is new.
   */
  protected completeSpec(tx: EntityManager, written: Written, present: Row | null, row: Row): Promise<Row['spec']> {
    const context = { tx, services: this.services, kind: this.api.kind, siteId: this.siteIdOf(row) };
    return completeFields(context, written, present?.spec ?? null, (field, secret) => this.hashSecret(field, secret));
  }

  /** Override this to store a hash of a secret field instead of the secret. The result is encrypted, too. */
  protected hashSecret(_field: string, secret: string): Promise<string> {
    return Promise.resolve(secret);
  }

  /** Throws if the object must not be deleted. Reference fields of other kinds are already checked. */
  protected assertUnused(_tx: EntityManager, _row: Row): Promise<void> {
    return Promise.resolve();
  }

  /** For kinds of which a cluster has at most one object. `present` is null for a new object. */
  protected async assertIsOnlyOne(tx: EntityManager, present: Row | null): Promise<void> {
    const other = present === null ? (await this.readWhere(tx, 'true')).at(-1) : undefined;
    if (other === undefined) return;
    const { noun } = this.api.kind;
    throw new DomainError('conflict', `The cluster already has the ${noun} ${other.name}.`, {
      hint: `Change that ${noun} instead.`,
    });
  }

  /** The object in the audit log. Keys are sorted, because PostgreSQL does not keep the order of JSON keys. */
  protected audited({ name, tags, spec }: Row): object {
    return JSON.parse(canonicalJson({ name, tags, ...(hideSecrets(spec) as object) })) as object;
  }

  /** Reads an object in order to change it. */
  protected async lock(tx: EntityManager, _actor: Actor, id: string, precondition: Precondition): Promise<Row> {
    await lockUntilCommit(tx, this.storage.lock);
    const row = await this.get(id, tx);
    assertMatches(precondition, row.revision);
    return row;
  }

  /** `condition` is SQL, in which the table is called `t`. */
  protected readWhere(tx: EntityManager, condition: string, values: readonly unknown[] = []): Promise<Row[]> {
    return readEntities(tx, this.storage.entity, `t WHERE ${this.table.where} AND ${condition} ORDER BY t.id`, values);
  }

  protected listConditions(_query: ListQuery, _actor: Actor): Promise<Condition[]> {
    return Promise.resolve([]);
  }

  protected newRow(_tx: EntityManager, _actor: Actor, _input: NewObject): Promise<Row> {
    return Promise.resolve(new this.storage.entity());
  }

  /** The site that owns the object. Names are unique, and references are resolved, within that site. */
  protected siteIdOf(_row: Row): string | null {
    return null;
  }

  protected subjectOf(_tx: EntityManager, { id, name }: Row): Promise<OperationSubject> {
    return Promise.resolve({ type: this.api.kind.type, id, name });
  }

  protected async assertNameFree(tx: EntityManager, row: Row, name: string): Promise<void> {
    const siteId = this.siteIdOf(row);
    const taken = await (siteId === null
      ? this.readWhere(tx, 't.name = $1', [name])
      : this.readWhere(tx, 't.name = $1 AND t.site_id = $2', [name, siteId]));
    if (taken.length === 0) return;
    const message = `${capitalize(withArticle(this.api.kind.noun))} named ${name} already exists`;
    throw new DomainError('name-taken', siteId === null ? `${message}.` : `${message} in this site.`, {
      faults: [{ pointer: '/name', message: 'is taken' }],
    });
  }
}

/** The fields that the view of every object has. */
export function toObjectView({
  id,
  name,
  tags,
  revision,
  createdAt,
  updatedAt,
}: SpecEntity): Pick<SpecEntity, keyof TaggedObjectView> {
  return { id, name, tags, revision, createdAt, updatedAt };
}

/** Derives the column values from a spec. */
const columnsOf = (spec: object): object => ({ spec, ...('order' in spec ? { order: spec.order } : {}) });
