import { Injectable } from '@nestjs/common';
import { adviceOf, DomainError } from '#libs/errors';
import { type EntityManager, IsNull } from 'typeorm';
import { assertSound, toIpvsService } from '../services/desired-service.js';
import { ServiceSettings } from '../services/service-settings.js';
import { VirtualServiceEntity } from '../services/virtual-service.entity.js';
import { VirtualServiceRepository } from '../services/virtual-service.repository.js';
import type { PolicyEntity } from '../model/policy.entity.js';

/** Finds and updates the services that use a policy. */
@Injectable()
export class Followers {
  constructor(
    private readonly services: VirtualServiceRepository,
    private readonly settings: ServiceSettings,
  ) {}

  /** Lists the services that name the policy, oldest first. The default policy also covers services that name none. */
  async findServices(
    tx: EntityManager,
    { id, isDefault }: Pick<PolicyEntity, 'id' | 'isDefault'>,
  ): Promise<VirtualServiceEntity[]> {
    const where = [{ policyId: id }, ...(isDefault ? [{ policyId: IsNull() }] : [])];
    return tx.find(VirtualServiceEntity, { where, order: { id: 'ASC' } });
  }

  /** Applies the current policy settings to the services. If a service would become invalid, the error names it. */
  async applyPolicies(tx: EntityManager, services: readonly VirtualServiceEntity[]): Promise<void> {
    for (const { id } of services) {
      const service = await this.services.lock(tx, id, { kind: 'any' });
      await this.settings.applySpec(tx, service, {});
      const servers = await this.services.serversOf([id], tx);
      try {
        assertSound(toIpvsService(service, servers), service);
        await this.settings.assertServable(tx, service, servers);
      } catch (error) {
        throw error instanceof DomainError ? named(error, service.name) : error;
      }
      await tx.save(service);
    }
  }
}

function named(error: DomainError, service: string): DomainError {
  const hint = `Override the setting in ${service} first, or give that service another policy.`;
  return new DomainError(
    error.code,
    `The policy cannot be applied to the virtual service ${service}: ${error.message}`,
    {
      hint,
      ...adviceOf(error),
      faults: error.faults,
      cause: error,
    },
  );
}
