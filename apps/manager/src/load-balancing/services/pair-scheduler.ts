import { Injectable } from '@nestjs/common';
import type { EntityManager } from 'typeorm';
import { MachineDirectory } from '../../fleet/machines/machine-directory.js';
import { Transactor } from '../../platform/database/transactor.js';
import { readSettings } from '../director-settings/read-settings.js';
import type { PolicyEntity } from '../policy-store/policy.entity.js';
import type { OwnSettings } from './virtual-service-draft.js';
import type { VirtualServiceSpec } from './virtual-service.dto.js';

/** Where directors take over from each other, new services get `mh`: by it each finds the server of a connection untold. */
@Injectable()
export class PairScheduler {
  constructor(
    private readonly machines: MachineDirectory,
    private readonly transactor: Transactor,
  ) {}

  /** Whether takeover is on between these directors, and none of their kernels lacks `mh`. Null: all directors. */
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

  /** Nothing where an admin has chosen: in the service, by naming a policy, or in the default policy. */
  async choiceFor(tx: EntityManager, spec: VirtualServiceSpec, policy: PolicyEntity): Promise<OwnSettings> {
    const isChosen = spec.scheduler !== undefined || typeof spec.policy === 'string' || policy.scheduler !== 'wlc';
    if (isChosen || !(await this.isPaired(spec.directorIds, tx))) return {};
    const { persistence = policy.persistence } = spec;
    // All connections of a persistent client are on one server, which a hash over their ports would not find again.
    return { scheduler: 'mh', schedulerFlags: persistence === null ? ['mh-fallback', 'mh-port'] : ['mh-fallback'] };
  }
}
