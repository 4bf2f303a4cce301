import { Injectable } from '@nestjs/common';
import type { Alarm, NewAlarm } from '../../records/alarms/alarm.js';
import { AlarmsService } from '../../records/alarms/alarms.service.js';
import { ReportWatch } from '../../fleet/observations/watch/report-watch.js';
import { SETTLING_MS } from '../../fleet/observations/watch/settling.js';
import { Clock } from '../../platform/config/clock.js';
import { readEntities } from '../../platform/database/prepared.js';
import { Transactor } from '../../platform/database/transactor.js';
import { RedisWatchdog } from '../../platform/redis/redis-watchdog.js';
import { type ReportingNode, Reports } from '../../fleet/node-reports/reports.js';
import { SiteEntity } from '../../sites/model/site.entity.js';
import { SiteHistory } from '../../sites/core/site-history.js';
import { ServedSites } from '../../sites/core/site-status.js';
import { forecastOf } from '../stores/forecast.js';
import { StoreEntity } from '../model/store.entity.js';
import { conditionOf, type StoreCondition } from '../stores/store-status.js';
import { UsageHistory } from '../stores/usage-history.js';
import {
  backupMissing,
  backupOneSided,
  quotasUnset,
  replicaBehind,
  siteFull,
  siteOutOfFiles,
  sitesUnserved,
  storeFull,
  storeTrouble,
} from './storage-alarms.js';
import { raiseOrUpdateAlarm } from '../../records/alarms/raise-or-update-alarm.js';

const INTERVAL_MS = 10_000;
const CODES = ['store-state', 'store-full', 'store-backup', 'store-replica', 'site-quota', 'site-state'] as const;
type Code = (typeof CODES)[number];

interface Seen {
  readonly store: StoreEntity;
  readonly condition: StoreCondition;
}

/** Checks stores and quotas, records their usage history, and raises alarms before they are full. */
@Injectable()
export class StorageWatch extends ReportWatch {
  /**
   * The stores whose replica was behind at the last check. A replica also falls behind briefly at each handover, so an
   * alarm needs two consecutive checks.
   */
  private behind: ReadonlySet<string> = new Set();
  /**
   * The sites that were failing on a node at the last check. A new site may fail briefly until its directory exists, so
   * an alarm needs two consecutive checks.
   */
  private failed: ReadonlySet<string> = new Set();

  constructor(
    private readonly reports: Reports,
    private readonly history: UsageHistory,
    private readonly siteHistory: SiteHistory,
    private readonly alarms: AlarmsService,
    private readonly transactor: Transactor,
    private readonly clock: Clock,
    queue: RedisWatchdog,
  ) {
    super(queue, INTERVAL_MS, SETTLING_MS);
  }

  async work(): Promise<void> {
    const stores = await readEntities(this.transactor.reader, StoreEntity, 'ORDER BY id');
    const machines = stores.length === 0 ? [] : await this.reports.readAll();
    const seen = stores.map((store) => ({ store, condition: conditionOf(store, machines) }));
    await this.history.record(seen.map(({ store, condition }) => ({ storeId: store.id, room: condition.room })));
    await this.siteHistory.record(
      seen.flatMap(({ store, condition }) =>
        (condition.observed?.folders ?? []).map((folder) => ({ ...folder, storeId: store.id })),
      ),
    );
    const raised = new Map<Code, ReadonlyMap<string, Alarm>>();
    for (const code of CODES) raised.set(code, await this.alarms.raised(code));
    const isRaised = (code: Code, id: string): boolean => raised.get(code)?.has(id) === true;
    const wanted = [
      ...(await this.findStoreAlarms(seen, isRaised)),
      ...(await this.findQuotaAlarms(seen, isRaised)),
      ...(await this.findServingAlarms(seen, machines, isRaised)),
    ];
    this.behind = new Set(
      seen.filter(({ condition }) => condition.replica?.state === 'degraded').map(({ store }) => store.id),
    );
    const parts = { alarms: this.alarms, transactor: this.transactor };
    for (const alarm of wanted)
      await raiseOrUpdateAlarm(parts, alarm, raised.get(alarm.code as Code)?.get(alarm.subject.id));
    // After a restart of the manager, it takes some reports until a large store's usage is known again.
    if (seen.some(({ condition }) => condition.observed?.isUsageOmitted === true)) raised.delete('site-quota');
    await this.clearOthers(wanted, raised, unknownIn(seen));
    if (stores.length === 0) this.sleepUntilChanged(['store']);
  }

  private async findStoreAlarms(
    seen: readonly Seen[],
    isRaised: (code: Code, id: string) => boolean,
  ): Promise<NewAlarm[]> {
    const samples = await this.history.samples(seen.map(({ store }) => store.id));
    return seen.flatMap(({ store, condition }) => {
      const { room } = condition;
      const forecast = room === null ? null : forecastOf(samples.get(store.id) ?? [], room.freeBytes);
      const full =
        room === null
          ? null
          : storeFull(
              store,
              { ...room, forecast, usedInodesPercent: condition.observed?.usedInodesPercent },
              isRaised('store-full', store.id),
            );
      const isLate = isRaised('store-backup', store.id);
      const backup =
        backupMissing(store, condition.observed?.backup, isLate, this.clock.now()) ??
        backupOneSided(store, condition, isLate);
      const isLasting = this.behind.has(store.id) || isRaised('store-replica', store.id);
      const replica = isLasting ? replicaBehind(store, condition) : null;
      const trouble = storeTrouble(store, condition) ?? quotasUnset(store, condition);
      return [trouble, replica, full, backup].filter((alarm) => alarm !== null);
    });
  }

  private async findQuotaAlarms(
    seen: readonly Seen[],
    isRaised: (code: Code, id: string) => boolean,
  ): Promise<NewAlarm[]> {
    const used = new Map(
      seen.flatMap(({ store, condition }) =>
        (condition.observed?.folders ?? []).map((folder) => [`${store.id} ${folder.name}`, folder] as const),
      ),
    );
    if (used.size === 0) return [];
    const limited = `WHERE (quota_bytes > 0 OR quota_files > 0) AND state <> 'archived' ORDER BY id`;
    const sites = await readEntities(this.transactor.reader, SiteEntity, limited);
    return sites.flatMap((site) => {
      const { usedBytes = 0, usedFiles = 0 } = used.get(`${site.storeId} ${site.name}`) ?? {};
      const wasRaised = isRaised('site-quota', site.id);
      const [ofBytes, ofFiles] = [siteFull(site, usedBytes, wasRaised), siteOutOfFiles(site, usedFiles, wasRaised)];
      const alarm = ofFiles?.severity === 'error' ? ofFiles : (ofBytes ?? ofFiles);
      return alarm === null ? [] : [alarm];
    });
  }

  private async findServingAlarms(
    seen: readonly Seen[],
    machines: readonly ReportingNode[],
    isRaised: (code: Code, id: string) => boolean,
  ): Promise<NewAlarm[]> {
    const before = this.failed;
    const told = machines.flatMap(({ report }) => report?.sites ?? []);
    this.failed = new Set(told.filter(({ state }) => state === 'failed').map(({ id }) => id));
    const hasFolderFaults = seen.some(({ condition }) => condition.observed?.folderFaults !== undefined);
    if (this.failed.size === 0 && !hasFolderFaults) return [];
    const served = new ServedSites(machines);
    const sites = await readEntities(this.transactor.reader, SiteEntity, `WHERE state = 'active' ORDER BY id`);
    return seen.flatMap(({ store, condition }) => {
      // If the store itself has a problem, the store's alarm already reports the cause, so its sites get no alarm.
      if (condition.state !== 'ready' || storeTrouble(store, condition) !== null) return [];
      const keepsFailing = ({ id }: SiteEntity): boolean =>
        this.failed.has(id) && (before.has(id) || isRaised('site-state', store.id));
      const failing = sites
        .filter(({ storeId }) => storeId === store.id)
        .filter((site) => keepsFailing(site) || served.findDirectoryFault(site) !== undefined)
        .map((site) => ({ ...served.readCondition(site), domains: site.domains }));
      return sitesUnserved(store, failing) ?? [];
    });
  }

  /**
   * Clears the alarms that no longer apply. If a store's state is unknown because its node is unreachable, the store's
   * alarms are left as they are; the node has its own alarm.
   */
  private async clearOthers(
    wanted: readonly NewAlarm[],
    raised: ReadonlyMap<Code, ReadonlyMap<string, Alarm>>,
    unknown: ReadonlySet<string>,
  ): Promise<void> {
    const kept = new Set(wanted.map(({ code, subject }) => `${code} ${subject.id}`));
    for (const [code, alarms] of raised) {
      for (const id of alarms.keys()) {
        const isOpen = kept.has(`${code} ${id}`) || unknown.has(id) || (code === 'site-quota' && unknown.size > 0);
        if (!isOpen) await this.transactor.run((tx) => this.alarms.clear(tx, code, id));
      }
    }
  }
}

const unknownIn = (seen: readonly Seen[]): Set<string> =>
  new Set(seen.filter(({ condition }) => condition.state === 'unknown').map(({ store }) => store.id));
