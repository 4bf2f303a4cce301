import { Injectable } from '@nestjs/common';
import type { EntityManager } from 'typeorm';
import { type HealthCheckSpec, HOST_MONITORS_MAX, LOCAL_CHECK_KINDS } from '#libs/contracts';
import { DomainError, type FieldFault } from '#libs/errors';
import { KindObjects, toObjectView } from '../../changes/kinds/kind-objects.js';
import { KindServices } from '../../changes/kinds/kind-services.js';
import { EncryptedChecks } from '../../load-balancing/services/health/encrypted-checks.js';
import { tlsFaults } from '../../load-balancing/services/health/health-rules.js';
import { invalidInput } from '../../platform/http/problems/validation.pipe.js';
import { mapSecrets } from '../../platform/secrets/check-secrets.js';
import { SmsGroupEntity } from '../groups/group.entity.js';
import { findGroup } from '../groups/groups.service.js';
import { MonitorStatuses } from './monitor-statuses.js';
import { SmsMonitorEntity, type SmsMonitorSpec } from './monitor.entity.js';
import { monitorApi, type WrittenMonitor } from './monitor.schemas.js';

const PING = { kind: 'icmp', intervalMs: 10_000 };
const UNKNOWN = { state: 'unknown', reason: 'No node with the role sms has checked the host yet.' };

/** Manages the rules that watch a host and notify a contact group. */
@Injectable()
export class SmsMonitors extends KindObjects<SmsMonitorEntity, WrittenMonitor> {
  constructor(
    services: KindServices,
    private readonly encrypted: EncryptedChecks,
    private readonly statuses: MonitorStatuses,
  ) {
    super(services, monitorApi, { entity: SmsMonitorEntity, lock: 'sms' });
  }

  override async views(rows: readonly SmsMonitorEntity[]): Promise<object[]> {
    const groups = await this.services.transactor.reader.find(SmsGroupEntity, { select: { id: true, name: true } });
    const names = new Map(groups.map(({ id, name }) => [id, name]));
    const statuses = await this.statuses.read();
    return rows.map((row) => {
      const { groupId, ...spec } = mapSecrets(row.spec, () => null);
      return {
        ...toObjectView(row),
        spec: { ...spec, group: names.get(groupId) ?? groupId },
        status: statuses.get(row.id) ?? UNKNOWN,
      };
    });
  }

  protected override async completeSpec(
    tx: EntityManager,
    written: WrittenMonitor,
    present: SmsMonitorEntity | null,
  ): Promise<SmsMonitorSpec> {
    const before = present?.spec;
    if (before === undefined && (await tx.count(SmsMonitorEntity)) >= HOST_MONITORS_MAX)
      throw new DomainError('conflict', `A cluster can have at most ${HOST_MONITORS_MAX} host monitors.`);
    const {
      host = before?.host,
      enabled = before?.enabled ?? true,
      sender = before?.sender ?? 'Directorate',
    } = written;
    const groupId =
      written.group === undefined ? before?.groupId : (await findGroup(tx, written.group, '/spec/group')).id;
    if (host === undefined || groupId === undefined)
      throw invalidInput([{ pointer: host === undefined ? '/spec/host' : '/spec/group', message: 'is missing' }]);
    const { checks } =
      written.checks === undefined && before !== undefined
        ? before
        : await this.encrypted.health({ checks: written.checks ?? [PING] }, before ?? null, '/spec');
    const faults = checks.flatMap((check, index) => findCheckFaults(check, `/spec/checks/${index}`));
    if (faults.length > 0) throw invalidInput(faults);
    return { enabled, host, groupId, sender, checks };
  }
}

function findCheckFaults(check: HealthCheckSpec, at: string): FieldFault[] {
  if (LOCAL_CHECK_KINDS.includes(check.kind))
    return [{ pointer: `${at}/kind`, message: 'must be a check that connects to the host' }];
  if (check.port === null && check.kind !== 'icmp') return [{ pointer: `${at}/port`, message: 'is required' }];
  if (check.path !== 'real-server') return [{ pointer: `${at}/path`, message: 'applies only to virtual services' }];
  return tlsFaults(check, at);
}
