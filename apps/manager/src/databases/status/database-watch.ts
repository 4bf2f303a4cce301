import { Injectable } from '@nestjs/common';
import { type ReportingNode, Reports } from '../../fleet/node-reports/reports.js';
import { keepAlarms } from '../../records/alarms/keep-alarms.js';
import { describeMissingBackup } from '../../storage/watch/storage-alarms.js';
import { ReportWatch } from '../../fleet/observations/watch/report-watch.js';
import { namesIn } from '../../platform/common/names-in.js';
import { Clock } from '../../platform/config/clock.js';
import { Transactor } from '../../platform/database/transactor.js';
import { RedisWatchdog } from '../../platform/redis/redis-watchdog.js';
import type { NewAlarm } from '../../records/alarms/alarm.js';
import { AlarmsService } from '../../records/alarms/alarms.service.js';
import { type DatabaseMeasure, DatabaseMeasures } from './database-measures.js';
import { adviseOnOutage, describeForAdmins, type ServiceCondition } from './service-conditions.js';
import { StandbyAlarms } from './standby-alarms.js';

const INTERVAL_MS = 15_000;
/** Gives the nodes time to report after a start of the manager. */
const FIRST_AFTER_MS = 30_000;
const LOW_SPACE_BYTES = 2 ** 30;
const NEARLY_FULL = 0.9;

/** Keeps the alarms about database services and quotas up to date. A standby that is not ready has the role's alarm. */
@Injectable()
export class DatabaseWatch extends ReportWatch {
  /** The services that had no writer at the last check. A start or a failover is usually over by the next one. */
  private unservedIds = new Set<string>();
  private readonly standbyAlarms = new StandbyAlarms();

  constructor(
    private readonly measures: DatabaseMeasures,
    private readonly reports: Reports,
    private readonly clock: Clock,
    private readonly alarms: AlarmsService,
    private readonly transactor: Transactor,
    queue: RedisWatchdog,
  ) {
    super(queue, INTERVAL_MS, FIRST_AFTER_MS);
  }

  async work(): Promise<void> {
    const { services, databases } = await this.measures.read();
    // A silent node that may still serve has an alarm of its own.
    const known = services.filter(({ state }) => state !== 'unknown');
    const settled = known.filter(({ service, writer }) => writer !== null || this.unservedIds.has(service.id));
    this.unservedIds = new Set(known.filter(({ writer }) => writer === null).map(({ service }) => service.id));
    const unsettledIds = services.filter((one) => !settled.includes(one)).map(({ service }) => service.id);
    await this.keepRaised('database-service', settled.flatMap(toServiceAlarm), unsettledIds);
    const standbys = this.standbyAlarms.judge(services, this.clock.now().getTime());
    await this.keepRaised('database-standby', standbys.alarms, standbys.unsettledIds);
    const unmeasuredIds = databases.filter(({ sizeBytes }) => sizeBytes === null).map(({ siteId }) => siteId);
    const bySite = [...Map.groupBy(databases, ({ siteId }) => siteId).values()];
    await this.keepRaised('database-quota', bySite.flatMap(toQuotaAlarm), unmeasuredIds);
    await this.checkBackups(services);
    if (services.length === 0) this.sleepUntilChanged(['database_service']);
  }

  private async checkBackups(services: readonly ServiceCondition[]): Promise<void> {
    const nodes = services.length === 0 ? [] : await this.reports.readAll();
    // An admin who has set up any backup expects the databases to be in it, also after a failover.
    const areExpected = nodes.some(({ report }) =>
      [...(report?.stores ?? []), ...(report?.databaseServers ?? [])].some(({ backup }) => backup !== undefined),
    );
    const unknown = services.filter(({ writer }) => writer === null || writer.server.backup?.state === 'running');
    const alarms = services
      .filter(({ writer }) => writer !== null)
      .flatMap((one) => toBackupAlarm(one, areExpected ? nodes : [], this.clock.now()));
    await this.keepRaised(
      'database-backup',
      alarms,
      unknown.map(({ service }) => service.id),
    );
  }

  private keepRaised(code: NewAlarm['code'], wanted: readonly NewAlarm[], unknownIds: string[]): Promise<void> {
    return keepAlarms({ alarms: this.alarms, transactor: this.transactor }, code, wanted, unknownIds);
  }
}

function toServiceAlarm(condition: ServiceCondition): NewAlarm[] {
  const { service, writer } = condition;
  const { id, name } = service;
  const common = { code: 'database-service', subject: { type: 'database-service', id, name } } as const;
  if (writer === null) {
    return [
      {
        ...common,
        severity: 'error',
        message: `No node serves the database service ${name}. ${describeForAdmins(condition)}`,
        hint: adviseOnOutage(condition),
      },
    ];
  }
  if ((writer.server.freeBytes ?? Infinity) >= LOW_SPACE_BYTES) return [];
  const message = `The database service ${name} has less than 1 GiB of free space on ${writer.node.name}.`;
  return [{ ...common, severity: 'warning', message, hint: 'Free some space. All writes stop when the disk is full.' }];
}

/** Those of the `expectedNodes` that run the service must have a backup destination. */
function toBackupAlarm(
  { service: { id, name, spec }, writer }: ServiceCondition,
  expectedNodes: readonly ReportingNode[],
  now: Date,
): NewAlarm[] {
  const common = {
    code: 'database-backup',
    severity: 'warning',
    subject: { type: 'database-service', id, name },
  } as const;
  const missing = describeMissingBackup(writer?.server.backup, false, now);
  if (missing !== null) {
    const hint = `Run "directorate-agent backup" on ${writer?.node.name}. It makes a backup or shows why it cannot.`;
    return [{ ...common, message: `The database service ${name} ${missing}`, hint }];
  }
  const bare = expectedNodes.find(({ report }) =>
    report?.databaseServers?.some((one) => one.id === id && one.backup === undefined),
  );
  // An external server usually has backups of its own.
  if (bare === undefined || spec.external !== null) return [];
  const hint = 'Give all nodes a destination with "directorate backups enable".';
  return [{ ...common, message: `The database service ${name} is not backed up while ${bare.name} serves it.`, hint }];
}

function toQuotaAlarm(databases: readonly DatabaseMeasure[]): NewAlarm[] {
  const above = (share: number): DatabaseMeasure[] =>
    databases.filter(({ sizeBytes, quotaBytes }) => quotaBytes > 0 && (sizeBytes ?? 0) > share * quotaBytes);
  const isOver = above(1).length > 0;
  const named = above(isOver ? 1 : NEARLY_FULL);
  return named.slice(0, 1).map(({ siteId, site }) => ({
    code: 'database-quota',
    severity: isOver ? 'error' : 'warning',
    subject: { type: 'site', id: siteId, name: site },
    message: isOver
      ? `The site ${site} cannot add data to databases that are over their quota: ${namesIn(named)}.`
      : `The site ${site} has databases that use more than 90% of their quota: ${namesIn(named)}.`,
    hint: "Raise the quota on the site's page, or delete data.",
  }));
}
