import { Inject, Injectable } from '@nestjs/common';
import type { ManagerWatchdogSection } from '#libs/contracts';
import { recipientsOf } from '#libs/notify';
import type { EntityManager } from 'typeorm';
import { livingPair } from '../../fleet/cluster/manager-pair.js';
import { readCluster } from '../../fleet/cluster/read-cluster.js';
import type { MachineSections, SectionContext } from '../../fleet/machine-documents/cluster-view.js';
import { MANAGER_CONFIG, type ManagerConfig } from '../../platform/config/manager-config.js';
import { rowsOf } from '../../platform/database/rows-of.js';
import { chooseManagerWatchdogs } from './choose-manager-watchdogs.js';
import { Courier } from './courier.js';
import { NotificationService } from './notification.service.js';

/** Gives a few nodes, the manager watchdogs, the settings they need to send an alarm when no manager is running. */
@Injectable()
export class ManagerWatchdogSections {
  constructor(
    private readonly notification: NotificationService,
    private readonly courier: Courier,
    @Inject(MANAGER_CONFIG) private readonly config: ManagerConfig,
  ) {}

  async read(tx: EntityManager, { machines }: SectionContext): Promise<Map<string, MachineSections>> {
    const reach = this.config.lookoutSeconds === 0 ? null : await this.notification.reachIfEnabled(tx);
    if (reach === null || recipientsOf(reach.settings).length === 0) return new Map();
    const hasPhones = recipientsOf(reach.settings).some(({ way }) => way === 'sms');
    const pair = livingPair(await readCluster(tx));
    const managers = machines.filter(({ id, roles }) =>
      pair === null ? roles.includes('manager') : [pair.primaryId, pair.secondaryId].includes(id),
    );
    const lockedOut = await rowsOf<{ id: string }>(tx, `SELECT id FROM machine WHERE state = 'quarantined'`);
    const members = machines.filter((one) => lockedOut.every(({ id }) => id !== one.id));
    const chosen = chooseManagerWatchdogs(
      members,
      managers.map(({ id }) => id),
      { ...this.courier.waysOf(reach), ...(hasPhones ? { gateway: { sender: reach.settings.sender } } : {}) },
    );
    const { emails, phones, escalation, repeatMinutes, mutedUntil } = reach.settings;
    const common: Omit<ManagerWatchdogSection, 'ways'> = {
      lookouts: chosen.map(({ machine: { id, addresses, agentPort } }) => ({
        machineId: id,
        addresses: addresses.map(({ address }) => address),
        agentPort,
      })),
      patienceSeconds: this.config.lookoutSeconds,
      cluster: reach.cluster,
      audience: { emails, phones, escalation },
      repeatMinutes,
      mutedUntil: mutedUntil?.toISOString() ?? null,
      isInMaintenance: managers.length > 0 && managers.every(({ isInMaintenance }) => isInMaintenance),
    };
    return new Map(chosen.map(({ machine, ways }) => [machine.id, { lookout: { ...common, ways } }]));
  }
}
