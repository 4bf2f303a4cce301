import { z } from 'zod';
import type { DirectorRealServer, DirectorVirtualService, ObservedDrain } from '#libs/contracts';
import type { IpvsStatistics } from '#libs/host';
import { rowOf } from '#libs/ipvs';
import { DrainForecast, leftOver } from '#libs/pool';
import type { Clock } from '../../../shared/clock.js';
import type { StateDirectory } from '../../../shared/state-directory.js';
import { pathName } from '../health/path-probes.js';

const FILE = 'drains.json';
const record = z.array(z.strictObject({ name: z.string(), since: z.iso.datetime(), isEmpty: z.boolean() }));

export interface DrainWatchOptions {
  readonly folder: StateDirectory;
  readonly clock: Clock;
  readonly onEmpty: (service: DirectorVirtualService, server: DirectorRealServer) => void;
  readonly onFault: (error: unknown) => void;
}

interface Drain {
  readonly service: DirectorVirtualService;
  readonly server: DirectorRealServer;
  readonly since: string;
  readonly forecast: DrainForecast;
  isEmpty: boolean;
}

/**
 * Counts the remaining connections of draining servers and estimates when they will be empty. It reports each finished
 * drain once, even across a restart.
 */
export class DrainWatch {
  private drains = new Map<string, Drain>();
  private stored = new Map<string, z.infer<typeof record>[number]>();
  private saving: Promise<void> = Promise.resolve();

  constructor(private readonly options: DrainWatchOptions) {}

  async load(): Promise<void> {
    const text = await this.options.folder.read(FILE);
    if (text === null) return;
    const parsed = record.safeParse(JSON.parse(text));
    if (parsed.success) this.stored = new Map(parsed.data.map((one) => [one.name, one]));
  }

  /** Updates the drains from the document. A drain that continues keeps its forecast data. */
  sync(services: readonly DirectorVirtualService[]): void {
    const former = this.drains;
    this.drains = new Map();
    for (const service of services) {
      for (const server of service.realServers) {
        if (server.adminState !== 'drain') continue;
        const name = pathName(service.id, server.id);
        const known = former.get(name);
        const stored = this.stored.get(name);
        this.drains.set(name, {
          service,
          server,
          since: known?.since ?? stored?.since ?? this.options.clock.now().toISOString(),
          forecast: known?.forecast ?? new DrainForecast(),
          isEmpty: known?.isEmpty ?? stored?.isEmpty ?? false,
        });
      }
    }
    if (former.size > 0 || this.drains.size > 0 || this.stored.size > 0) this.save();
  }

  isIdle(): boolean {
    return this.drains.size === 0;
  }

  /** Records one reading of the kernel's counters. */
  recordUsage(statistics: IpvsStatistics): void {
    const atMs = this.options.clock.monotonicMs();
    let isNews = false;
    for (const drain of this.drains.values()) {
      const usage = rowOf(statistics.usage, drain.service.key, drain.server);
      const connections = (usage?.activeConnections ?? 0) + (usage?.inactiveConnections ?? 0);
      const pinnedClients = usage?.persistentConnections ?? 0;
      drain.forecast.add({ atMs, connections, pinnedClients });
      const { isEmpty } = leftOver(
        {
          activeConnections: usage?.activeConnections ?? 0,
          inactiveConnections: usage?.inactiveConnections ?? 0,
          pinnedClients,
        },
        drain.service.key.kind === 'address' ? drain.service.key.protocol : null,
        drain.server.drainMode,
      );
      if (isEmpty && !drain.isEmpty) this.options.onEmpty(drain.service, drain.server);
      isNews ||= isEmpty && !drain.isEmpty;
      // Persistent clients may return during a graceful drain. Keep the flag set, so that the event is sent only once.
      drain.isEmpty ||= isEmpty;
    }
    if (isNews) this.save();
  }

  observed(serviceId: string, serverId: string): ObservedDrain | null {
    const drain = this.drains.get(pathName(serviceId, serverId));
    if (drain === undefined) return null;
    return { mode: drain.server.drainMode, since: drain.since, ...drain.forecast.outlook() };
  }

  /** Resolves when the current state has been written to disk. */
  saved(): Promise<void> {
    return this.saving;
  }

  private save(): void {
    const drains = [...this.drains].map(([name, { since, isEmpty }]) => ({ name, since, isEmpty }));
    const text = JSON.stringify(drains);
    if (text === JSON.stringify([...this.stored.values()])) return;
    this.stored = new Map(drains.map((one) => [one.name, one]));
    this.saving = this.saving
      .then(() => this.options.folder.write(FILE, text))
      .catch((error: unknown) => this.options.onFault(error));
  }
}
