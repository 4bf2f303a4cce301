import { Injectable } from '@nestjs/common';
import { Transactor } from '../../platform/database/transactor.js';
import { hideSecrets, inPool } from '../../platform/secrets/seal-mark.js';
import { Followers } from './followers.js';
import type { PolicyView } from './policy.dto.js';
import type { PolicyEntity } from '../model/policy.entity.js';

/** Builds the API view of policies, including the services that use them. */
@Injectable()
export class PolicyViews {
  constructor(
    private readonly followers: Followers,
    private readonly transactor: Transactor,
  ) {}

  async buildView(policy: PolicyEntity): Promise<PolicyView> {
    const { id, name, tags, revision, createdAt, updatedAt, isDefault } = policy;
    const { description, scheduler, schedulerFlags, persistence, health, pool, forwardingMethod } = policy;
    const services = await this.followers.findServices(this.transactor.reader, policy);
    return {
      id,
      name,
      tags,
      revision,
      createdAt,
      updatedAt,
      spec: {
        description,
        scheduler,
        schedulerFlags,
        persistence,
        forwardingMethod,
        health: health === null ? null : hideSecrets(health),
        pool: pool === null ? null : inPool(pool, hideSecrets),
      },
      status: {
        isDefault,
        virtualServices: services.map((service) => ({
          id: service.id,
          name: service.name,
          overrides: service.overrides,
        })),
      },
    };
  }
}
