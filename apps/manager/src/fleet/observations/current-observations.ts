import { Injectable } from '@nestjs/common';
import { hasApplied, type DirectorVirtualService, type MachineReport } from '#libs/contracts';
import { virtualAddressesOf } from '#libs/domain';
import { TimeSlice } from '../../platform/common/time-slice.js';
import { Clock } from '../../platform/config/clock.js';
import {
  type ActiveDirectorInput,
  activeDirectorOfService,
  directorsOf,
} from '../machine-documents/active-director.js';
import type { Machine } from '../machines/machine.js';
import { MachineRepository } from '../machines/machine.repository.js';
import { connectionsTo, totalOf } from './connections.js';
import { DirectorDocuments, type DirectorDocument, type ServiceChange } from './director-documents.js';
import { isFresh, staleReason, type Observation } from './freshness.js';
import { machineCondition } from './machine-condition.js';
import {
  type WatchedCluster,
  ObservationRepository,
  type RecordedDirector,
  type WatchedService,
} from './observation.repository.js';
import { type NodeTrouble, troubleOf } from './node-part.js';
import { ObservationStore } from './observation-store.js';
import { ObservationsService } from './observations.js';
import type { DirectorView, MachineStatus, RealServerStatus, VirtualServiceStatus } from './observed-status.js';
import { APPLY_PATIENCE_MS } from './patience.js';
import { serviceIn } from './report-index.js';
import { findRivalDirector } from './rival-director.js';
import { serviceCondition, type ServiceCondition } from './service-condition.js';
import { carriersSeen } from './seen-carriers.js';
import { SinceTracker } from './watch/since-tracker.js';

/** A director with its desired configuration document and its newest report. */
interface DirectorReport {
  readonly director: RecordedDirector;
  readonly document: DirectorDocument;
  readonly observation: Observation | null;
}

/** Everything needed to decide which director's report determines the status of each service. */
interface ObservationContext extends ActiveDirectorInput<RecordedDirector> {
  readonly services: ReadonlyMap<string, WatchedService>;
  readonly directorReports: ReadonlyMap<string, DirectorReport>;
  /** Nodes that are not reporting or whose network setup failed, by id. */
  readonly troubles: ReadonlyMap<string, NodeTrouble>;
  /** Recent operations that nodes have not answered yet. */
  readonly running: ReadonlySet<string>;
  /** The services and the virtual IP for each address. */
  readonly at: ReadonlyMap<string, ActiveDirectorInput<RecordedDirector>>;
}

/** The status of a service according to one director's report. */
interface ReportedStatus extends Omit<ServiceCondition, 'servers'> {
  readonly servers: readonly RealServerStatus[];
  readonly at: string | null;
  readonly fresh: boolean;
  readonly applying: VirtualServiceStatus['applying'];
}

@Injectable()
export class CurrentObservations extends ObservationsService {
  constructor(
    private readonly machines: MachineRepository,
    private readonly observations: ObservationRepository,
    private readonly documents: DirectorDocuments,
    private readonly store: ObservationStore,
    private readonly tracker: SinceTracker,
    private readonly clock: Clock,
  ) {
    super();
  }

  async machine(machineId: string): Promise<MachineStatus> {
    const statuses = await this.statusesOf([await this.machines.get(machineId)]);
    const status = statuses.get(machineId);
    if (status === undefined) throw new Error(`No status was computed for ${machineId}`);
    return status;
  }

  async statusesOf(machines: readonly Machine[]): Promise<Map<string, MachineStatus>> {
    const applied = new Map(machines.map(({ id }) => [id, this.store.getLatest(id)?.report.appliedRevision ?? 0]));
    const fleet = new Map((await this.observations.fleet(applied)).map((member) => [member.id, member]));
    const now = this.clock.now();
    const directors = [...fleet.values()]
      .filter(({ isDirector }) => isDirector)
      .map(({ id, name }) => ({ id, name, observation: this.store.getLatest(id) }));
    const reports = directors
      .map(({ observation }) => observation)
      .filter((seen) => isFresh(seen, now))
      .map(({ report }) => report);
    return new Map(
      machines.map((machine) => {
        const observation = this.store.getLatest(machine.id);
        const { revision = null, behindSince = null, leftOut = [] } = fleet.get(machine.id) ?? {};
        const otherDirectors = directors.filter(({ id }) => id !== machine.id);
        const condition = machineCondition(
          machine,
          observation,
          { revision: revision ?? 0, behindSince, leftOut },
          now,
          findRivalDirector(observation, otherDirectors, now),
        );
        const addresses = machine.addresses.map(({ address }) => address);
        const status: MachineStatus = {
          state: condition.state,
          reason: condition.reason,
          lasting: condition.lasting,
          since: this.tracker.since('node', machine.id, condition.state).toISOString(),
          at: observation?.observedAt.toISOString() ?? null,
          fresh: isFresh(observation, now),
          desiredRevision: revision ?? 0,
          appliedRevision: observation?.report.appliedRevision ?? 0,
          connections: totalOf(connectionsTo(addresses, reports)),
        };
        return [machine.id, status];
      }),
    );
  }

  async virtualServices(ids: readonly string[]): Promise<VirtualServiceStatus[]> {
    const context = await this.contextOf(await this.observations.around(ids));
    return ids.map((id) => this.serviceStatus(id, context));
  }

  async virtualService(id: string): Promise<VirtualServiceStatus> {
    const context = await this.contextOf(await this.observations.around([id]));
    return this.serviceStatus(id, context);
  }

  /** Returns every virtual service with its status, in order of creation. */
  async everyService(): Promise<{ readonly service: WatchedService; readonly status: VirtualServiceStatus }[]> {
    const context = await this.contextOf(await this.observations.everything());
    const slice = new TimeSlice();
    const all: { readonly service: WatchedService; readonly status: VirtualServiceStatus }[] = [];
    for (const service of context.services.values()) {
      all.push({ service, status: this.serviceStatus(service.id, context) });
      if (slice.isOver) await slice.yieldToEventLoop();
    }
    return all;
  }

  private async contextOf(record: WatchedCluster): Promise<ObservationContext> {
    const { directors, services, nodes, unanswered } = record;
    const directorReports = new Map<string, DirectorReport>();
    for (const director of directors) {
      const document = await this.documents.readDocument(director);
      directorReports.set(director.id, { director, document, observation: this.store.getLatest(director.id) });
    }
    const now = this.clock.now();
    const carriers = carriersSeen(directorReports, now);
    const virtualIps = record.virtualIps.map((virtualIp) => {
      const carrierId = carriers.get(virtualIp.address);
      return carrierId === undefined ? virtualIp : { ...virtualIp, carrierId };
    });
    const troubles = nodes.flatMap(({ id, name }) => {
      const trouble = troubleOf(name, this.store.getLatest(id), now);
      return trouble === null ? [] : [[id, trouble] as const];
    });
    return {
      troubles: new Map(troubles),
      // A node that is not reporting gets the change when it reconnects, so it does not count as applying.
      running: new Set(
        unanswered
          .filter(({ machineId }) => isFresh(this.store.getLatest(machineId), now))
          .map(({ operationId }) => operationId),
      ),
      machines: directors,
      virtualServices: services,
      virtualIps,
      directorReports,
      services: new Map(services.map((service) => [service.id, service])),
      at: byAddress({ machines: directors, virtualServices: services, virtualIps }),
    };
  }

  private serviceStatus(id: string, context: ObservationContext): VirtualServiceStatus {
    const now = this.clock.now();
    const service = context.services.get(id);
    const activeDirector =
      service === undefined ? null : activeDirectorOfService(service, activeDirectorInputOf(service, context));
    const own = service === undefined ? [] : directorsOf(service, context);
    const views = own.flatMap(({ id: directorId }) => {
      const directorReport = context.directorReports.get(directorId);
      return directorReport === undefined
        ? []
        : [{ directorReport, reported: statusByReport(id, directorReport, context, now) }];
    });
    const decisive =
      views.find(({ directorReport }) => directorReport.director.id === activeDirector?.id)?.reported ?? NO_DIRECTOR;
    return {
      state: decisive.state,
      reason: decisive.reason,
      lasting: decisive.lasting,
      pending: decisive.pending,
      activeConnections: decisive.activeConnections,
      pool: decisive.pool,
      kernel: decisive.kernel,
      servers: decisive.servers,
      applying: decisive.applying,
      at: decisive.at,
      fresh: decisive.fresh,
      since: this.tracker.since('virtual-service', id, decisive.state).toISOString(),
      directorId: activeDirector?.id ?? null,
      directorIdsInMaintenance: own.filter(({ isInMaintenance }) => isInMaintenance).map((one) => one.id),
      directors: views.map(({ directorReport: { director }, reported }) =>
        directorView(director, reported, activeDirector),
      ),
    };
  }
}

/** Groups the services and virtual IPs by address. */
function byAddress(all: ActiveDirectorInput<RecordedDirector>): Map<string, ActiveDirectorInput<RecordedDirector>> {
  const virtualIps = new Map(all.virtualIps.map((ip) => [ip.address, ip]));
  const placed = all.virtualServices.flatMap((service) => virtualAddressesOf(service).map((at) => ({ at, service })));
  const services = Map.groupBy(placed, ({ at }) => at);
  return new Map(
    [...services].map(([address, here]) => {
      const virtualServices = here.map(({ service }) => service);
      const ip = virtualIps.get(address);
      return [address, { machines: all.machines, virtualServices, virtualIps: ip === undefined ? [] : [ip] }];
    }),
  );
}

/** Narrows the context to what decides the active director of this service. */
const activeDirectorInputOf = (
  service: WatchedService,
  context: ObservationContext,
): ActiveDirectorInput<RecordedDirector> => context.at.get(virtualAddressesOf(service)[0] ?? '') ?? context;

const NOTHING_KNOWN = {
  activeConnections: 0,
  pool: null,
  kernel: null,
  servers: [],
  at: null,
  fresh: false,
  isAwaited: false,
  applying: null,
} as const;
const NO_DIRECTOR: ReportedStatus = {
  ...NOTHING_KNOWN,
  state: 'unknown',
  reason: 'The cluster has no director for this service.',
};

function directorView(
  director: RecordedDirector,
  reported: ReportedStatus,
  activeDirector: RecordedDirector | null,
): DirectorView {
  const { state, reason, activeConnections, fresh, at } = reported;
  const { id: directorId, name } = director;
  return {
    directorId,
    name,
    isCarrier: directorId === activeDirector?.id,
    state,
    reason,
    activeConnections,
    fresh,
    at,
  };
}

interface CachedStatus {
  readonly director: string;
  readonly observation: Observation | null;
  /** The other inputs of the status, serialised for comparison. */
  readonly circumstances: string;
  readonly reported: ReportedStatus;
}

/**
 * Caches the last status of each service in a director's configuration document. This is safe because documents and
 * reports are immutable.
 */
const cachedStatuses = new WeakMap<DirectorVirtualService, CachedStatus>();

/** Computes a service's status from one director's report. The status is `unknown` if the report is stale. */
function statusByReport(
  id: string,
  directorReport: DirectorReport,
  { troubles, running, services }: ObservationContext,
  now: Date,
): ReportedStatus {
  const { director, document, observation } = directorReport;
  const fresh = isFresh(observation, now);
  const at = observation?.observedAt.toISOString() ?? null;
  const desired = document.services.get(id);
  if (desired === undefined) {
    const reason = services.get(id)?.isStopped === true ? 'All balancing is stopped.' : 'Disabled by the admin.';
    return { ...NOTHING_KNOWN, at, fresh, state: 'down', reason };
  }
  const silence = fresh ? null : staleReason(director.name, observation, now);
  const change = youngChange(document, id, now);
  const isRunning = running.has(change?.operationId ?? '');
  const own = troubles.size === 0 ? [] : desired.realServers.flatMap(({ nodeId }) => troubles.get(nodeId ?? '') ?? []);
  const circumstances = JSON.stringify([silence, change, isRunning, own]);
  const known = cachedStatuses.get(desired);
  if (known?.director === director.name && known.observation === observation && known.circumstances === circumstances)
    return known.reported;
  const report = silence === null && observation !== null ? observation.report : null;
  const condition = serviceCondition(desired, report === null ? null : serviceIn(report, id), {
    directorName: director.name,
    failures: report?.failures ?? [],
    isNew: change !== null,
    isYoung: change !== null && (isRunning || !isApplied(report, id, change.revision)),
    troubles,
  });
  const isApplying = silence === null && (isRunning || condition.isAwaited);
  const applying =
    isApplying && change !== null && change.operationId !== null
      ? { operationId: change.operationId, since: change.at.toISOString() }
      : null;
  const reported: ReportedStatus =
    silence === null
      ? {
          ...condition,
          servers: condition.servers.map((server) => statusOf(server, { at, fresh })),
          at,
          fresh,
          applying,
        }
      : {
          ...NOTHING_KNOWN,
          servers: condition.servers.map(unknown(silence, at)),
          at,
          state: 'unknown',
          reason: silence,
        };
  cachedStatuses.set(desired, { director: director.name, observation, circumstances, reported });
  return reported;
}

const isApplied = (report: MachineReport | null, concern: string, revision: number): boolean =>
  report !== null && hasApplied(report, revision, { part: 'ipvs-table', concern });

/** Returns the last change of a service, if it is so recent that it may still be rolling out. */
function youngChange({ changes }: DirectorDocument, id: string, now: Date): ServiceChange | null {
  const change = changes.get(id);
  return change !== undefined && now.getTime() - change.at.getTime() < APPLY_PATIENCE_MS ? change : null;
}

type ServerCondition = ServiceCondition['servers'][number];
type StatusChange = Pick<RealServerStatus, 'at' | 'fresh'> &
  Partial<Pick<RealServerStatus, 'state' | 'reason' | 'since'>>;

/**
 * Builds a server's status. The fields are listed one by one instead of being spread, for speed. There are thousands of
 * these objects, and V8 frees an object that was spread and then extended only in a full garbage collection.
 */
function statusOf(server: ServerCondition, change: StatusChange): RealServerStatus {
  const { at, fresh, state = server.state, reason = server.reason, since = server.since } = change;
  return {
    id: server.id,
    adminState: server.adminState,
    desired: server.desired,
    kernel: server.kernel,
    activeConnections: server.activeConnections,
    inactiveConnections: server.inactiveConnections,
    persistentConnections: server.persistentConnections,
    causes: server.causes,
    isAsDecided: server.isAsDecided,
    answer: server.answer,
    checks: server.checks,
    drain: server.drain,
    state,
    reason,
    since,
    at,
    fresh,
  };
}

const unknown =
  (reason: string, at: string | null) =>
  (server: ServerCondition): RealServerStatus =>
    statusOf(server, { at, fresh: false, state: 'unknown', reason, since: null });
