import { Injectable } from '@nestjs/common';
import { actions, advise, DomainError } from '#libs/errors';
import type { EntityManager } from 'typeorm';
import type { Actor } from '../../platform/actor/actor.js';
import type { Change, ChangeTerms } from '../../changes/change.js';
import { type ChangeResult, ChangesService } from '../../changes/changes.service.js';
import { Clock } from '../../platform/config/clock.js';
import type { Precondition } from '../../platform/http/headers/etag.js';
import type { ListQuery } from '../../platform/http/lists/list.dto.js';
import type { Page } from '../../platform/http/lists/paginate.js';
import { invalidInput } from '../../platform/http/problems/validation.pipe.js';
import { newId } from '../../platform/common/new-id.js';
import { inPool, markSecrets } from '../../platform/secrets/seal-mark.js';
import { EncryptedChecks } from '../services/health/encrypted-checks.js';
import type { OperationSubject } from '../../records/operations/operation.js';
import { Followers } from './followers.js';
import type { CreatePolicy, PatchPolicy, PolicySpecPatch } from './policy.dto.js';
import { PolicyEntity } from '../model/policy.entity.js';
import { PolicyRepository } from '../model/policy.repository.js';

const subjectOf = ({ id, name }: PolicyEntity): OperationSubject => ({ type: 'policy', id, name });

function audited(policy: PolicyEntity): object {
  const { name, tags, description, isDefault, scheduler, schedulerFlags, persistence, forwardingMethod } = policy;
  const health = policy.health === null ? null : markSecrets(policy.health);
  const pool = policy.pool === null ? null : inPool(policy.pool, markSecrets);
  const own = { name, tags, description, isDefault, scheduler, schedulerFlags, persistence, forwardingMethod };
  return { ...own, health, pool };
}

/** Manages named policies. Changing a policy changes all services that use it. */
@Injectable()
export class PoliciesService {
  constructor(
    private readonly policies: PolicyRepository,
    private readonly followers: Followers,
    private readonly checks: EncryptedChecks,
    private readonly changes: ChangesService,
    private readonly clock: Clock,
  ) {}

  list(query: ListQuery): Promise<Page<PolicyEntity>> {
    return this.policies.page(query);
  }

  get(id: string): Promise<PolicyEntity> {
    return this.policies.get(id);
  }

  creation(actor: Actor, input: CreatePolicy, terms: ChangeTerms, id = newId(this.clock.now())): Change<PolicyEntity> {
    return {
      actor,
      ...terms,
      action: 'policy.create',
      title: `Create the policy ${input.name}`,
      work: async (tx) => {
        await assertNameFree(tx, input.name);
        const policy = tx.create(PolicyEntity, {
          id,
          name: input.name,
          tags: input.tags ?? [],
          isDefault: false,
          description: '',
          scheduler: 'wlc',
          schedulerFlags: [],
          persistence: null,
          health: null,
          pool: null,
          forwardingMethod: null,
        });
        await this.applySpec(policy, input.spec);
        const object = await tx.save(policy);
        return { subject: subjectOf(object), before: null, after: audited(object), object };
      },
    };
  }

  modification(
    actor: Actor,
    id: string,
    input: PatchPolicy,
    precondition: Precondition,
    terms: ChangeTerms,
  ): Change<PolicyEntity> {
    return {
      actor,
      ...terms,
      action: 'policy.update',
      title: 'Change a policy and the services that use it',
      work: async (tx) => {
        const policy = await this.policies.lock(tx, id, precondition);
        const before = audited(policy);
        if (input.name !== undefined && input.name !== policy.name) {
          await assertNameFree(tx, input.name);
          policy.name = input.name;
        }
        policy.tags = input.tags ?? policy.tags;
        await this.applySpec(policy, input.spec ?? {});
        const object = await tx.save(policy);
        await this.followers.applyPolicies(tx, await this.followers.findServices(tx, object));
        return { subject: subjectOf(object), before, after: audited(object), object };
      },
    };
  }

  removal(actor: Actor, id: string, precondition: Precondition, terms: ChangeTerms): Change<PolicyEntity> {
    return {
      actor,
      ...terms,
      action: 'policy.delete',
      title: 'Delete a policy',
      work: async (tx) => {
        const object = await this.policies.lock(tx, id, precondition);
        if (object.isDefault) {
          throw new DomainError(
            'conflict',
            `${object.name} is the default policy of the cluster.`,
            advise`Choose another default ${actions.call('policies.chooseDefault')} first.`,
          );
        }
        const [service] = await this.followers.findServices(tx, object);
        if (service !== undefined) {
          throw new DomainError('conflict', `The virtual service ${service.name} uses the policy ${object.name}.`, {
            hint: 'Assign another policy to the services that use this one first.',
          });
        }
        await tx.delete(PolicyEntity, { id });
        return { subject: subjectOf(object), before: audited(object), after: null, object };
      },
    };
  }

  /** Makes another policy the default, and applies it to the services that name no policy. */
  choose(
    actor: Actor,
    name: string,
    precondition: Precondition,
    terms: ChangeTerms,
  ): Promise<ChangeResult<PolicyEntity>> {
    return this.changes.apply({
      actor,
      ...terms,
      action: 'policy.choose-default',
      title: `Make ${name} the default policy`,
      work: async (tx) => {
        const chosen = await this.policies.named(tx, name, '/policy');
        const present = await this.policies.default(tx);
        await this.policies.lock(tx, present.id, precondition);
        if (present.id !== chosen.id) {
          await tx.save(Object.assign(present, { isDefault: false }));
          await tx.save(Object.assign(chosen, { isDefault: true }));
          await this.followers.applyPolicies(tx, await this.followers.findServices(tx, chosen));
        }
        const before = { default: present.name };
        return { subject: subjectOf(chosen), before, after: { default: chosen.name }, object: chosen };
      },
    });
  }

  private async applySpec(policy: PolicyEntity, spec: PolicySpecPatch): Promise<void> {
    const { scheduler, schedulerFlags, persistence, health, pool, forwardingMethod, description } = spec;
    policy.description = description ?? policy.description;
    policy.schedulerFlags = schedulerFlags ?? (scheduler === undefined ? policy.schedulerFlags : []);
    policy.scheduler = scheduler ?? policy.scheduler;
    const foreign = policy.schedulerFlags.find((flag) => !flag.startsWith(`${policy.scheduler}-`));
    if (foreign !== undefined) {
      const message = `has ${foreign}, which does not belong to the scheduler ${policy.scheduler}`;
      throw invalidInput([{ pointer: '/spec/schedulerFlags', message }]);
    }
    if (persistence !== undefined) {
      const { timeoutSeconds = 300, prefixLength = null, engine = null } = persistence ?? { timeoutSeconds: 0 };
      policy.persistence = timeoutSeconds === 0 ? null : { timeoutSeconds, prefixLength, engine };
    }
    if (forwardingMethod !== undefined) policy.forwardingMethod = forwardingMethod;
    if (health !== undefined) {
      policy.health = health === null ? null : await this.checks.health(health, policy.health, '/spec/health');
    }
    if (pool !== undefined)
      policy.pool = pool === null ? null : await this.checks.pool(pool, policy.pool, '/spec/pool');
  }
}

async function assertNameFree(tx: EntityManager, name: string): Promise<void> {
  if (!(await tx.existsBy(PolicyEntity, { name }))) return;
  throw new DomainError('name-taken', `A policy named ${name} already exists.`, {
    faults: [{ pointer: '/name', message: 'is taken' }],
  });
}
