import type { CheckChange, CheckScheduling, CheckTask, HealthStatus, ProbeTarget } from '#libs/checks';
import {
  transportOf,
  type DirectorVirtualService,
  type HealthCheckSpec,
  type ObservedCheck,
  asksPort,
} from '#libs/contracts';
import { entranceOf, virtualAddressesOf } from '#libs/domain';
import { combineChecks, type ServerHealth } from '#libs/pool';
import { pathName, probedServers, takesPath, type ProbedServer } from './path-probes.js';
import type { EffectSink } from '../../../machine-state/pending-effects.js';

/** A change in the combined result of a server's checks. */
export interface HealthChange {
  readonly service: DirectorVirtualService;
  readonly server: ProbedServer;
  readonly from: ServerHealth['state'];
  readonly health: ServerHealth;
}

export interface HealthWatchOptions {
  readonly engine: (onChange: (change: CheckChange) => void) => CheckScheduling;
  /** Returns the firewall mark of the server's probe service, or null while that service is not in the kernel. */
  readonly markOf: (serviceId: string, serverId: string) => number | null;
  /** Returns a non-virtual address of this node on the segment, or null if it has none in the target's family. */
  readonly ownAddress: (target: string) => string | null;
  readonly effects?: EffectSink | undefined;
  readonly onChange: (change: HealthChange) => void;
  /** Called when a server stays down, but fails in another way, which panic mode may treat differently. */
  readonly onFailureChange: (service: DirectorVirtualService) => void;
}

interface Watched {
  readonly service: DirectorVirtualService;
  readonly server: ProbedServer;
  readonly tasks: readonly WatchedCheck[];
  state: ServerHealth['state'];
}

interface WatchedCheck {
  readonly key: string;
  readonly name: string;
  readonly check: HealthCheckSpec;
}

const NOT_PROBED: HealthStatus = {
  state: 'unknown',
  reason: 'not probed yet',
  lastingReason: 'not probed yet',
  since: new Date(0),
  consecutive: 0,
  lastLatencyMs: null,
  isUnreachable: false,
  isHostSilent: false,
  isShuttingDown: false,
  servesCachedPages: false,
};

/** Turns the checks in the document into tasks for the check engine, and their results into server health. */
export class HealthWatch {
  private readonly engine: CheckScheduling;
  private watched = new Map<string, Watched>();
  private byTask = new Map<string, Watched>();

  constructor(private readonly options: HealthWatchOptions) {
    this.engine = options.engine((change) => this.applyCheckChange(change));
  }

  /** Updates the set of checks. Unchanged checks keep their history. */
  sync(services: readonly DirectorVirtualService[]): void {
    const former = this.watched;
    this.watched = new Map();
    this.byTask = new Map();
    const tasks: CheckTask[] = [];
    for (const service of services) {
      for (const server of probedServers(service)) {
        const own = this.tasksOf(service, server);
        if (own.length === 0) continue;
        const id = pathName(service.id, server.id);
        const checks = own.map(({ key, check }) => ({ key, check, name: check.name }));
        const state = former.get(id)?.state ?? 'unknown';
        const watched: Watched = { service, server, tasks: checks, state };
        this.watched.set(id, watched);
        for (const task of own) this.byTask.set(task.key, watched);
        tasks.push(...own);
      }
    }
    this.expectFirstResults(this.engine.sync(tasks));
  }

  /** Returns the health of a server, or null if it is not checked. */
  health(serviceId: string, serverId: string): ServerHealth | null {
    const watched = this.watched.get(pathName(serviceId, serverId));
    return watched === undefined ? null : this.healthOf(watched);
  }

  /** Returns the health of all checked servers of a service, keyed by id. */
  healthOfService(service: DirectorVirtualService, role: ProbedServer['role']): Map<string, ServerHealth> {
    const servers = role === 'pool' ? service.realServers : service.pool.sorryServers;
    return new Map(
      servers.flatMap(({ id }) => {
        const health = this.health(service.id, id);
        return health === null ? [] : [[id, health] as const];
      }),
    );
  }

  stop(): void {
    this.engine.stop();
  }

  /** Returns the target that the check probes, or null if the check cannot run (yet). */
  targetOf(service: DirectorVirtualService, server: ProbedServer, check: HealthCheckSpec): ProbeTarget | null {
    const { markOf, ownAddress } = this.options;
    const virtualAddress = virtualAddressesOf(service)[0] ?? server.address;
    const entrancePort = entranceOf(service, transportOf(check))?.port ?? 0;
    if (!takesPath(check, service, server)) {
      const port = check.port ?? (server.port === 0 ? entrancePort : server.port);
      if (port === 0 && asksPort(check)) return null;
      return { address: server.address, port, mark: null, sourceAddress: check.sourceAddress, virtualAddress };
    }
    const port = check.port ?? (entrancePort === 0 ? server.port : entrancePort);
    const mark = markOf(service.id, server.id);
    const sourceAddress = check.sourceAddress ?? ownAddress(virtualAddress);
    if (port === 0 || mark === null || sourceAddress === null) return null;
    return { address: virtualAddress, port, mark, sourceAddress, virtualAddress, machineAddress: server.address };
  }

  /** Until its first result, a new server gets no connections, and a changed check has no effect. */
  private expectFirstResults(taskKeys: readonly string[]): void {
    if (taskKeys.length === 0) return;
    const hasResult = (key: string): boolean => {
      const watched = this.byTask.get(key);
      if (watched === undefined || this.engine.status(key)?.state !== 'unknown') return true;
      return this.healthOf(watched).state !== 'unknown';
    };
    this.options.effects?.expect('A new or changed health check has no result yet.', () => taskKeys.every(hasResult));
  }

  private tasksOf(service: DirectorVirtualService, server: ProbedServer): CheckTask[] {
    const { checks, initialState, warmUpMs } = server.health;
    return checks.flatMap((check, index): CheckTask[] => {
      const target = this.targetOf(service, server, check);
      if (target === null) return [];
      const twin = checks.findIndex(({ name }) => name === check.name) === index ? '' : `#${index}`;
      const key = `${pathName(service.id, server.id)}/${check.name}${twin}`;
      return [{ key, check, target, initialState, warmUpMs }];
    });
  }

  private healthOf(watched: Watched): ServerHealth {
    const health = this.combineChecksOf(watched, 'reason');
    const statuses = watched.tasks.map(({ key }) => this.engine.status(key) ?? NOT_PROBED);
    if (health.state !== 'down') {
      const { state, reason, since, checks } = health;
      return { state, reason, since, checks, answer: statuses.length === 1 ? statuses[0]?.answer : undefined };
    }
    const down = { ...health, lastingReason: this.combineChecksOf(watched, 'lastingReason').reason };
    const isUnreachable = statuses.every(({ state }) => state === 'down') && statuses.some((one) => one.isUnreachable);
    const isShuttingDown = statuses.some((one) => one.isShuttingDown);
    // Another check may find that visitors cannot reach the cached pages, for example through the virtual IP.
    const isCutOff = isShuttingDown || statuses.some((one) => one.isUnreachable);
    const servesCachedPages = !isCutOff && statuses.some((one) => one.servesCachedPages);
    const isHostSilent = statuses.every(({ state }) => state === 'down') && statuses.some((one) => one.isHostSilent);
    return { ...down, isUnreachable, isHostSilent, isShuttingDown, servesCachedPages };
  }

  private combineChecksOf({ tasks, server }: Watched, wording: 'reason' | 'lastingReason'): ServerHealth {
    const checks = tasks.map(({ key, name, check }): ObservedCheck => {
      const status = this.engine.status(key) ?? NOT_PROBED;
      return {
        name,
        kind: check.kind,
        state: status.state,
        reason: status[wording].slice(0, 300),
        since: status.since.toISOString(),
        consecutive: status.consecutive,
        lastLatencyMs: status.lastLatencyMs,
      };
    });
    return combineChecks(checks, server.health.combine, NOT_PROBED.since.toISOString());
  }

  private applyCheckChange({ key }: CheckChange): void {
    const watched = this.byTask.get(key);
    if (watched === undefined) return;
    const health = this.healthOf(watched);
    const { service, server, state: from } = watched;
    watched.state = health.state;
    if (from !== watched.state) this.options.onChange({ service, server, from, health });
    else if (from === 'down') this.options.onFailureChange(service);
  }
}
