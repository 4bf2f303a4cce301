import { Injectable } from '@nestjs/common';
import type { MachineReport } from '#libs/contracts';
import { RunningChanges } from '../../platform/database/running-changes.js';
import { ServiceConditions } from '../../databases/status/service-conditions.js';
import { AlarmRepository } from '../../records/alarms/alarm.repository.js';
import { Clock } from '../../platform/config/clock.js';
import type { Machine } from '../../fleet/machines/machine.js';
import { MachineRepository } from '../../fleet/machines/machine.repository.js';
import type { Condition } from '../../fleet/observations/machine-condition.js';
import { CurrentObservations } from '../../fleet/observations/current-observations.js';
import { ObservationStore } from '../../fleet/observations/observation-store.js';
import { type ReportingNode, Reports } from '../../fleet/node-reports/reports.js';
import { readLeftOutIds } from '../../fleet/rehearsal/left-out.js';
import { Transactor } from '../../platform/database/transactor.js';
import { RedisRuns } from '../../platform/redis/redis-runs.js';
import { RedisWatchdog } from '../../platform/redis/redis-watchdog.js';
import type { WriterRoleView } from '../../redundancy/roles/api/writer-role.dto.js';
import { RoleStatus } from '../../redundancy/roles/status/role-status.js';
import { roleViews } from '../../redundancy/roles/status/role-views.js';
import { voterTroubles } from '../../redundancy/roles/status/voter-views.js';
import { isGateway } from '../../sms/configuration/documents/sms-section.js';
import { SmsStatus } from '../../sms/status/sms-status.js';
import { DnsAvailability } from '../../dns/dns-availability.js';
import { readDnsService } from '../../dns/dns-service.entity.js';
import { SiteAvailabilities } from '../../sites/core/site-availabilities.js';
import { WriteProbe } from '../probes/write-probe.js';
import { judgeChanges } from './change-conditions.js';
import { excuseHandover } from './handovers.js';
import type { HealthView } from './health.dto.js';
import {
  ignoreAppServersInMaintenance,
  judgeDatabaseService,
  judgeDns,
  judgeMail,
  judgeUploads,
  readHostingConditions,
} from './hosting-conditions.js';
import { MailConditions } from '../../mail/status/mail-conditions.js';
import { judgeOverlayLinks } from './overlay-conditions.js';
import { findUnheldVirtualIps, judgeRole } from './redundancy-conditions.js';
import { addOutageAlarms, type PartConditions, queuePart, rollUp, tallyOf, weighSilentNodes } from './roll-up.js';
import { judgeSms } from './sms-conditions.js';
import { WatchGaps } from './watch-gaps.js';
import { Rehearsal } from '../../platform/database/rehearsal.js';
import { Failover } from '../../load-balancing/failover/failover.service.js';

@Injectable()
export class HealthService {
  constructor(
    private readonly current: CurrentObservations,
    private readonly observations: ObservationStore,
    private readonly machines: MachineRepository,
    private readonly reports: Reports,
    private readonly databases: ServiceConditions,
    private readonly mail: MailConditions,
    private readonly sites: SiteAvailabilities,
    private readonly dns: DnsAvailability,
    private readonly sms: SmsStatus,
    private readonly roles: RoleStatus,
    private readonly failover: Failover,
    private readonly alarms: AlarmRepository,
    private readonly runs: RedisRuns,
    private readonly watchdog: RedisWatchdog,
    private readonly watch: WatchGaps,
    private readonly changes: RunningChanges,
    private readonly writeProbe: WriteProbe,
    private readonly transactor: Transactor,
    private readonly clock: Clock,
    private readonly rehearsal: Rehearsal,
  ) {}

  /** Computes the current health of the whole cluster. */
  async now(): Promise<HealthView> {
    const machines = await this.machines.list();
    const [nodes, services, alarms, features] = await Promise.all([
      this.nodes(machines),
      this.services(),
      this.alarms.summary(),
      this.readFeatures(machines),
    ]);
    const settled = services.filter(({ isApplying }) => !isApplying);
    const inService = this.reports.readFor(machines.filter(({ isInMaintenance }) => !isInMaintenance));
    const conditions = {
      nodes: [...weighSilentNodes(nodes), ...judgeOverlayLinks(inService)],
      services: [...findUnheldVirtualIps(this.reports.readFor(machines)), ...settled],
      ...features,
      changes: judgeChanges(this.writeProbe.refusal(), this.changes),
    };
    // In a rehearsal, an outage alarm can be about an external server that was left out on purpose.
    const raised = this.rehearsal.isOn ? [] : alarms.oldest;
    return {
      ...rollUp(queuePart(this.runs.isReady, this.watchdog.silentForMs), addOutageAlarms(conditions, raised)),
      ...(this.rehearsal.isOn && { isRehearsal: true }),
      at: this.clock.now(),
      nodes: tallyOf(nodes),
      virtualServices: { ...tallyOf(settled), applying: services.length - settled.length },
      outages: alarms.outages,
      openAlarms: alarms.open,
      unwatched: this.watch.gaps.map(({ from, to }) => ({ from: new Date(from), to: new Date(to) })),
    };
  }

  private async nodes(machines: readonly Machine[]): Promise<Condition[]> {
    const expected = machines.filter(({ state, isInMaintenance }) => {
      return (state === 'member' && !isInMaintenance) || state === 'quarantined';
    });
    const statuses = await this.current.statusesOf(expected);
    return expected.flatMap(({ id, name }) => {
      const status = statuses.get(id);
      if (status === undefined) return [];
      // The reason of a silent node already starts with the node's name.
      return [status.state === 'unknown' ? status : named(name, status)];
    });
  }

  /**
   * Returns the condition of each enabled service. A service whose state is unknown only because it was just changed
   * counts as applying. A service that is down counts as down, even if it was just changed.
   */
  private async services(): Promise<(Condition & { readonly isApplying: boolean })[]> {
    if (this.rehearsal.isOn) return [];
    const enabled = (await this.current.everyService()).filter(({ service }) => service.isEnabled);
    return enabled.map(({ service, status }) => ({
      ...named(service.name, status),
      isApplying: status.applying !== null && status.state === 'unknown',
    }));
  }

  /**
   * Judges hosting, SMS and writer roles. Every open panel polls the health, so a feature is read from the
   * database only if it appears in the last report of some node, however old that report is.
   */
  private async readFeatures(machines: readonly Machine[]): Promise<PartConditions> {
    const isReported = (listIn: (report: MachineReport) => readonly unknown[] | undefined): boolean =>
      machines.some(({ id }) => {
        const report = this.observations.getLatest(id)?.report;
        return report !== undefined && (listIn(report)?.length ?? 0) > 0;
      });
    const hasHosting = (['stores', 'mounts', 'sites', 'uploadServers'] as const).some((list) =>
      isReported((report) => report[list]),
    );
    const leftOutIds = this.rehearsal.isOn ? await readLeftOutIds(this.transactor.reader) : new Set<string>();
    const databases = isReported(({ databaseServers }) => databaseServers)
      ? [...(await this.databases.read()).values()]
      : [];
    const mail = machines.some((one) => one.roles.includes('mail')) ? await this.mail.read() : null;
    const startingIds = new Set(
      [...databases, mail].flatMap((one) => (one?.availability.state === 'starting' ? one.service.id : [])),
    );
    const { roles, voters } = isReported(({ writerRoles }) => writerRoles)
      ? await this.readRoles()
      : { roles: [], voters: [] };
    const nodes = this.reports.readFor(machines);
    const excuse = (roleId: string, condition: Condition | null): Condition[] => {
      const role = roles.find(({ id }) => id === roleId);
      return condition === null ? [] : [excuseHandover(condition, role, nodes)];
    };
    return {
      ...(hasHosting ? await this.readHosting(machines, nodes, leftOutIds) : {}),
      databases: databases
        .filter(({ service }) => !leftOutIds.has(service.id))
        .flatMap((one) =>
          excuse(one.service.id, judgeDatabaseService(one, this.clock.now(), startingIds.has(one.service.id))),
        ),
      dns: machines.some((one) => one.roles.includes('dns')) ? await this.readDns(nodes) : [],
      mail:
        mail === null || leftOutIds.has(mail.service.id)
          ? []
          : excuse(mail.service.id, judgeMail(mail, startingIds.has(mail.service.id))),
      sms:
        machines.some(isGateway) && !this.rehearsal.isOn
          ? judgeSms(await this.sms.read(), this.writeProbe.refusal() !== null)
          : [],
      redundancy: [
        ...roles.flatMap((role) => excuse(role.id, judgeRole(role, startingIds.has(role.id)))),
        ...voters,
        ...(isReported(({ failover }) => failover?.groups) ? await this.readVirtualIps() : []),
      ],
    };
  }

  private async readHosting(
    machines: readonly Machine[],
    members: readonly ReportingNode[],
    leftOutIds: ReadonlySet<string>,
  ): Promise<PartConditions> {
    const maintenanceIds = new Set(machines.filter(({ isInMaintenance }) => isInMaintenance).map(({ id }) => id));
    const all = await this.reports.addSiteIds(members);
    const nodes = ignoreAppServersInMaintenance(all, maintenanceIds);
    // A rehearsal leaves out external servers on purpose.
    const judged = this.rehearsal.isOn ? [] : await this.sites.readAll(all);
    // While the directors hand over a virtual IP, their reports can show it on neither of them.
    const isHandingOver = findUnheldVirtualIps(members).some(({ state }) => state === 'degraded');
    const sites = judged.filter(({ availability }) => !isHandingOver || availability.cause !== 'address');
    const conditions = await readHostingConditions(this.transactor.reader, nodes, this.clock.now(), leftOutIds, sites);
    return { ...conditions, uploads: judgeUploads(nodes) };
  }

  private async readDns(nodes: readonly ReportingNode[]): Promise<Condition[]> {
    const ofServers = judgeDns(nodes);
    if (this.rehearsal.isOn || ofServers.some(({ state }) => state === 'up' || state === 'degraded')) return ofServers;
    const service = await readDnsService(this.transactor.reader);
    const { state, reason = '' } = (service && (await this.dns.read(service))) ?? {};
    if (state === 'down') return [{ state, reason }];
    // A silent name server may still answer.
    return ofServers.map((one) => (state === 'unknown' ? { ...one, state } : one));
  }

  private async readVirtualIps(): Promise<Condition[]> {
    return (await this.failover.listAddressFaults()).map((reason) => ({ state: 'degraded', reason }));
  }

  private async readRoles(): Promise<{ roles: readonly WriterRoleView[]; voters: Condition[] }> {
    const snapshot = await this.roles.snapshot();
    const roles = roleViews(snapshot);
    const troubles = roles.length === 0 ? [] : voterTroubles(snapshot);
    return { roles, voters: troubles.map((reason) => ({ state: 'degraded', reason })) };
  }
}

const named = (name: string, { state, reason }: Condition): Condition => ({
  state,
  reason: `${name} is ${state}: ${reason}`,
});
