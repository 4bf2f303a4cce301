import { isDeepStrictEqual } from 'node:util';
import { Injectable } from '@nestjs/common';
import { virtualAddressesOf } from '#libs/domain';
import type { EntityManager } from 'typeorm';
import { servicesAt } from '../addresses/services-at.js';
import { invalidInput } from '../../platform/http/problems/validation.pipe.js';
import { MachineDirectory } from '../../fleet/machines/machine-directory.js';
import type { PolicyEntity } from '../model/policy.entity.js';
import { PolicyRepository } from '../model/policy.repository.js';
import { toIpvsService } from './desired-service.js';
import { EncryptedChecks } from './health/encrypted-checks.js';
import type { RealServerEntity } from './real-server.entity.js';
import { allotMark } from './packets/entrances.js';
import { PairScheduler } from './pair-scheduler.js';
import { persistenceOf } from './service-defaults.js';
import { assertSupported } from './service-rules.js';
import { namedService } from '../../fleet/machine-documents/virtual-service-key.js';
import {
  identityOf,
  type OwnSettings,
  overridesOf,
  ownOf,
  type ServiceDraft,
  settledBy,
} from './virtual-service-draft.js';
import {
  type CreateVirtualService,
  kindOf,
  type VirtualServiceSettings,
  type VirtualServiceSpecPatch,
} from './virtual-service.dto.js';
import { VirtualServiceEntity } from './virtual-service.entity.js';
import { findNodeAddressFaults } from './node-address-rules.js';

type Checked = Pick<ServiceDraft, 'health' | 'pool'>;

/** Computes the effective settings of a service from its own settings and its policy. */
@Injectable()
export class ServiceSettings {
  constructor(
    private readonly policies: PolicyRepository,
    private readonly checks: EncryptedChecks,
    private readonly machines: MachineDirectory,
    private readonly pair: PairScheduler,
  ) {}

  /** Builds a new service with all defaults filled in. The input has already passed DTO validation. */
  async draft(tx: EntityManager, { name, tags, spec }: CreateVirtualService): Promise<ServiceDraft> {
    const identity = identityOf(spec, kindOf(spec) === 'ports' ? await allotMark(tx) : null);
    const policy = await this.policyOf(tx, spec.policy ?? null);
    const written = await this.written(spec, null, identity);
    // If the spec sets flags but no scheduler, the flags apply to the policy's scheduler.
    const own = withScheduler({ ...(await this.pair.choiceFor(tx, spec, policy)), ...written }, policy);
    await this.assertDirectors(tx, spec.directorIds ?? null);
    return {
      ...identity,
      ...settledBy(policy, own, identity),
      name,
      tags: tags ?? [],
      onePacket: spec.onePacket ?? false,
      isEnabled: spec.enabled ?? true,
      directorIds: spec.directorIds ?? null,
      policyId: policy.isDefault && typeof spec.policy !== 'string' ? null : policy.id,
      overrides: overridesOf(own),
    };
  }

  /** Applies the settings of a patch to the row. */
  async applySpec(tx: EntityManager, service: VirtualServiceEntity, spec: VirtualServiceSpecPatch): Promise<void> {
    const formerlyOwn = ownOf(service);
    if (spec.policy !== undefined) {
      const policy = spec.policy === null ? null : await this.policies.named(tx, spec.policy, '/spec/policy');
      const isOther = (policy?.id ?? null) !== service.policyId;
      service.policyId = policy?.id ?? null;
      if (isOther) service.overrides = [];
    }
    const policy = await this.policies.followed(tx, service.policyId);
    const written = await this.written(spec, joinChecks(settledBy(policy, formerlyOwn, service), service), service);
    const kept = ownOf(service, spec.overrides ?? service.overrides);
    // Changing the scheduler clears its flags.
    const flags = (spec.scheduler ?? service.scheduler) === service.scheduler ? {} : { schedulerFlags: [] };
    const own = withScheduler({ ...kept, ...flags, ...written }, policy);
    Object.assign(service, unlessSame(settledBy(policy, own, service), service), { overrides: overridesOf(own) });
    service.onePacket = spec.onePacket ?? service.onePacket;
    service.isEnabled = spec.enabled ?? service.isEnabled;
    if (spec.directorIds === undefined) return;
    await this.assertDirectors(tx, spec.directorIds);
    service.directorIds = spec.directorIds;
  }

  /** Rejects a service that not all of its directors could serve. */
  async assertServable(
    tx: EntityManager,
    service: ServiceDraft & { readonly id?: string },
    servers: readonly RealServerEntity[],
    rebase?: (pointer: string) => string,
  ): Promise<void> {
    const { directorIds, id } = service;
    const machines = await this.machines.list(tx);
    assertSupported(toIpvsService(service, servers), directorIds, machines, rebase);
    const faults = await findNodeAddressFaults(tx, { service, servers }, machines);
    if (faults.length > 0)
      throw invalidInput(faults.map((one) => ({ ...one, pointer: rebase?.(one.pointer) ?? one.pointer })));
    const own = virtualAddressesOf(namedService(service));
    if (own.length === 0 || directorIds === null) return;
    const others = await servicesAt(tx, own);
    const apart = others.find(
      (other) => other.id !== id && other.directorIds?.some((id) => directorIds.includes(id)) === false,
    );
    if (apart === undefined) return;
    const message = `has no director in common with ${apart.name}, which also uses ${apart.address}`;
    const hint =
      'An address is held by one director at a time. Give both services a common director, or use another virtual IP.';
    throw invalidInput([{ pointer: '/spec/directorIds', message, hint }]);
  }

  private policyOf(tx: EntityManager, name: string | null): Promise<PolicyEntity> {
    return name === null ? this.policies.default(tx) : this.policies.named(tx, name, '/spec/policy');
  }

  private async written(
    spec: VirtualServiceSettings,
    stored: Checked | null,
    { family }: Pick<ServiceDraft, 'family'>,
  ): Promise<OwnSettings> {
    const { scheduler, schedulerFlags, persistence, health, pool } = spec;
    return {
      ...(scheduler === undefined ? {} : { scheduler }),
      ...(schedulerFlags === undefined ? {} : { schedulerFlags }),
      ...(persistence === undefined ? {} : { persistence: persistenceOf(persistence, family) }),
      ...(health === undefined
        ? {}
        : { health: await this.checks.health(health, stored?.health ?? null, '/spec/health') }),
      ...(pool === undefined ? {} : { pool: await this.checks.pool(pool, stored?.pool ?? null, '/spec/pool') }),
    };
  }

  private async assertDirectors(tx: EntityManager, ids: readonly string[] | null): Promise<void> {
    if (ids === null) return;
    const directors = (await this.machines.list(tx)).filter(({ roles }) => roles.includes('director'));
    const known = new Set(directors.map(({ id }) => id));
    const hint = `Available directors: ${directors.map(({ name, id }) => `${name} (${id})`).join(', ') || 'none yet'}.`;
    const faults = ids.flatMap((id, index) =>
      known.has(id)
        ? []
        : [{ pointer: `/spec/directorIds/${index}`, message: 'is not a director of this cluster', hint }],
    );
    if (faults.length > 0) throw invalidInput(faults);
  }
}

/**
 * A patch may omit a check's secret, which is then copied from the first stored check with the same name and kind. This
 * lists those checks: `next` has the service's own or those of its new policy, and `present` those that it had so far.
 */
function joinChecks(next: Checked, present: Checked): Checked {
  return {
    health: { ...next.health, checks: [...next.health.checks, ...present.health.checks] },
    pool: { ...next.pool, sorryServers: [...next.pool.sorryServers, ...present.pool.sorryServers] },
  };
}

/** Drops values that differ only in key order, so that the row keeps its objects and counts as unchanged. */
function unlessSame<T extends object>(settled: T, present: T): Partial<T> {
  const entries = Object.entries(settled).filter(
    ([name, value]) => !isDeepStrictEqual(value, Reflect.get(present, name)),
  );
  return Object.fromEntries(entries) as Partial<T>;
}

/** Flags that are set without a scheduler apply to the current scheduler. */
function withScheduler(own: OwnSettings, present: Pick<PolicyEntity, 'scheduler'>): OwnSettings {
  if (own.schedulerFlags === undefined || own.scheduler !== undefined) return own;
  return { ...own, scheduler: present.scheduler };
}
