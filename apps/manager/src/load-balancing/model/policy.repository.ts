import { Injectable } from '@nestjs/common';
import { DomainError } from '#libs/errors';
import type { EntityManager } from 'typeorm';
import { preparedRows, readEntities } from '../../platform/database/prepared.js';
import { Transactor } from '../../platform/database/transactor.js';
import { assertMatches, type Precondition } from '../../platform/http/headers/etag.js';
import type { ListQuery } from '../../platform/http/lists/list.dto.js';
import { type ListRules, type Page, paginate } from '../../platform/http/lists/paginate.js';
import { invalidInput } from '../../platform/http/problems/validation.pipe.js';
import { PolicyEntity } from './policy.entity.js';

const RULES: ListRules<PolicyEntity> = {
  entity: PolicyEntity,
  sortable: { name: 'name', createdAt: 'id', scheduler: 'scheduler' },
  defaultSort: 'name:asc',
  search: 'name',
  hasTags: true,
};

@Injectable()
export class PolicyRepository {
  constructor(private readonly transactor: Transactor) {}

  page(query: ListQuery): Promise<Page<PolicyEntity>> {
    return paginate(this.transactor.reader, RULES, query);
  }

  list(tx: EntityManager = this.transactor.reader): Promise<PolicyEntity[]> {
    return readEntities(tx, PolicyEntity, 'ORDER BY id');
  }

  /** Reads the names of these policies, keyed by id. */
  async namesOf(ids: readonly string[]): Promise<ReadonlyMap<string, string>> {
    if (ids.length === 0) return new Map();
    const sql = 'SELECT id, name FROM policy WHERE id = ANY ($1)';
    const rows = await preparedRows<{ id: string; name: string }>(this.transactor.reader, sql, [ids]);
    return new Map(rows.map(({ id, name }) => [id, name]));
  }

  async get(id: string, tx: EntityManager = this.transactor.reader): Promise<PolicyEntity> {
    const policy = await tx.findOneBy(PolicyEntity, { id });
    if (policy === null) throw new DomainError('not-found', `There is no policy ${id}.`);
    return policy;
  }

  async default(tx: EntityManager = this.transactor.reader): Promise<PolicyEntity> {
    return tx.findOneByOrFail(PolicyEntity, { isDefault: true });
  }

  /** Reads the policy with this id, or the default policy for null. */
  followed(tx: EntityManager, id: string | null): Promise<PolicyEntity> {
    return id === null ? this.default(tx) : this.get(id, tx);
  }

  /** Reads the policy with this name. `pointer` locates the name in the input, for the error. */
  async named(tx: EntityManager, name: string, pointer: string): Promise<PolicyEntity> {
    const policy = await tx.findOneBy(PolicyEntity, { name });
    if (policy !== null) return policy;
    const names = (await this.list(tx)).map((known) => known.name).join(', ');
    throw invalidInput([{ pointer, message: 'is not a known policy', hint: `Available policies: ${names}.` }]);
  }

  /** Reads the policy and locks it until the transaction ends. */
  async lock(tx: EntityManager, id: string, precondition: Precondition): Promise<PolicyEntity> {
    const policy = await tx.findOne(PolicyEntity, { where: { id }, lock: { mode: 'pessimistic_write' } });
    if (policy === null) throw new DomainError('not-found', `There is no policy ${id}.`);
    assertMatches(precondition, policy.revision);
    return policy;
  }
}
