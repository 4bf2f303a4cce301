import { Injectable } from '@nestjs/common';
import type { EntityManager } from 'typeorm';
import { MachineDirectory } from '../../fleet/machines/machine-directory.js';
import { Transactor } from '../../platform/database/transactor.js';
import { readSettings } from '../director-settings/read-settings.js';
import type { PolicyEntity } from '../model/policy.entity.js';
import type { OwnSettings } from './virtual-service-draft.js';
import type { VirtualServiceSpec } from './virtual-service.dto.js';

/**
 * Chooses the `mh` scheduler for new services when directors fail over to each other. With `mh`, every director maps a
 * connection to the same server, even without connection sync.
 */
@Injectable()
export class PairScheduler {
  constructor(
    private readonly machines: MachineDirectory,
    private readonly transactor: Transactor,
  ) {}

  /**
   * Whether failover is enabled between these directors and all their kernels support `mh`. Null means all directors.
   */
  async isPaired(
    directorIds: readonly string[] | null = null,
    tx: EntityManager = this.transactor.reader,
  ): Promise<boolean> {
    if ((await readSettings(tx)).cluster.failover?.isEnabled !== true) return false;
    const directors = (await this.machines.list(tx)).filter(
      ({ id, roles }) => roles.includes('director') && (directorIds?.includes(id) ?? true),
    );
    return directors.length > 1 && directors.every(({ schedulers }) => schedulers?.includes('mh') ?? true);
  }

  /**
   * Returns the scheduler settings for a new service. Returns no settings if an admin has already chosen a scheduler,
   * whether in the service, through a named policy, or in the default policy.
   */
  async choiceFor(tx: EntityManager, spec: VirtualServiceSpec, policy: PolicyEntity): Promise<OwnSettings> {
    const isChosen = spec.scheduler !== undefined || typeof spec.policy === 'string' || policy.scheduler !== 'wlc';
    if (isChosen || !(await this.isPaired(spec.directorIds, tx))) return {};
    const { persistence = policy.persistence } = spec;
    // All connections of a persistent client go to one server, so the hash must not include the client's port.
    return { scheduler: 'mh', schedulerFlags: persistence === null ? ['mh-fallback', 'mh-port'] : ['mh-fallback'] };
  }
}
