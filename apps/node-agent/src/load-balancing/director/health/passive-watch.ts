import { z } from 'zod';
import type { DirectorVirtualService } from '#libs/contracts';
import { entranceOf } from '#libs/domain';
import type { IpvsPort, IpvsStatistics } from '#libs/host';
import { belongsTo, formatEndpoint, formatKey, rowOf, type IpvsConnection } from '#libs/ipvs';
import {
  judgePassively,
  readPassiveMemory,
  type PassiveEjection,
  type PassiveMemory,
  type PassiveSample,
  type ServerHealth,
} from '#libs/pool';
import type { Clock } from '../../../shared/clock.js';
import type { Log } from '../../../shared/log.js';
import type { StateDirectory } from '../../../shared/state-directory.js';
import { WakeableLoop } from '../../../shared/wakeable-loop.js';

const FILE = 'passive-memory.json';
/** A handshake that stays open for two samples counts as unanswered. A normal handshake takes one round trip. */
const SAMPLE_MS = 2000;
/** Reading the connection table may use at most 1/20 of the time. */
const READING_SHARE = 20;
/** The maximum number of half-open connections to examine. In a SYN flood, reading more adds no information. */
const MAX_HALF_OPEN = 20_000;
const HALF_OPEN = 'SYN_RECV';

export interface PassiveWatchOptions {
  readonly ipvs: Pick<IpvsPort, 'connections'>;
  readonly statistics: () => Promise<IpvsStatistics | null>;
  /** Returns the result of the active checks, or null if the server is not checked. */
  readonly health: (serviceId: string, serverId: string) => ServerHealth | null;
  readonly folder: StateDirectory;
  readonly clock: Clock;
  readonly log: Log;
  /** Called when the set of ejected servers of a service changes. */
  readonly onChange: (serviceId: string) => void;
}

interface Watched {
  readonly service: DirectorVirtualService;
  memory: PassiveMemory | null;
  ejected: ReadonlyMap<string, PassiveEjection>;
  /** The half-open connections of the last sample. The value is true once a connection has been counted. */
  halfOpen: Map<string, boolean>;
  /** The kernel's connection counter at the last sample, keyed by server id. */
  counted: Map<string, number>;
  /**
   * Connections that began between the last two samples, keyed by server id. The next sample evaluates their
   * handshakes.
   */
  begun: Map<string, number>;
}

/**
 * Passive health checks: reads the kernel's connection table to find servers that do not answer their clients. Only TCP
 * services with passive checks enabled are covered.
 */
export class PassiveWatch {
  private watched = new Map<string, Watched>();
  private stored: Record<string, unknown> = {};
  private tookMs = 0;
  private readonly loop: WakeableLoop;

  constructor(private readonly options: PassiveWatchOptions) {
    const { clock, log } = options;
    this.loop = new WakeableLoop({
      name: 'watching connections',
      intervalMs: () => Math.max(SAMPLE_MS, this.tookMs * READING_SHARE),
      clock,
      log,
      work: () => this.sample(),
    });
  }

  async load(): Promise<void> {
    const text = await this.options.folder.read(FILE);
    if (text === null) return;
    const parsed = z.record(z.string(), z.unknown()).safeParse(JSON.parse(text));
    if (parsed.success) this.stored = parsed.data;
  }

  /** Updates the set of watched services. */
  sync(services: readonly DirectorVirtualService[]): void {
    const former = this.watched;
    this.watched = new Map(
      services
        .filter(isWatchable)
        .map((service) => [service.id, { ...(former.get(service.id) ?? this.begin(service)), service }]),
    );
    if (this.watched.size > 0) this.loop.start();
  }

  ejected(serviceId: string): ReadonlyMap<string, PassiveEjection> {
    return this.watched.get(serviceId)?.ejected ?? new Map<string, PassiveEjection>();
  }

  stop(): Promise<void> {
    return this.loop.stop();
  }

  private begin(service: DirectorVirtualService): Watched {
    const memory = readPassiveMemory(this.stored[service.id]);
    const nowMs = this.options.clock.now().getTime();
    const out = Object.entries(memory?.servers ?? {}).filter(([, { untilMs }]) => untilMs > nowMs);
    return {
      service,
      memory,
      ejected: new Map(out.map(([id, { untilMs, reason }]) => [id, { untilMs, reason }])),
      halfOpen: new Map(),
      counted: new Map(),
      begun: new Map(),
    };
  }

  private async sample(): Promise<void> {
    if (this.watched.size === 0) return;
    const { ipvs, statistics, clock } = this.options;
    const beganMs = clock.monotonicMs();
    const only = this.watched.size === 1 ? [...this.watched.values()][0]?.service : undefined;
    const { key: service = null, packets } = only ?? {};
    const filter = { service, packets, clientAddress: null, realServerAddress: null, state: HALF_OPEN };
    const halfOpen = await ipvs.connections(filter, MAX_HALF_OPEN);
    this.tookMs = clock.monotonicMs() - beganMs;
    const counts = await statistics();
    if (counts === null) return;
    const byService = new Map<string, IpvsConnection[]>();
    for (const connection of halfOpen) {
      const { protocol, virtualAddress, virtualPort } = connection;
      const name = `${protocol} ${formatEndpoint({ address: virtualAddress, port: virtualPort })}`;
      const list = byService.get(name);
      if (list === undefined) byService.set(name, [connection]);
      else list.push(connection);
    }
    for (const watched of this.watched.values()) {
      const { key, packets } = watched.service;
      const own =
        packets === undefined
          ? byService.get(formatKey(key))
          : halfOpen.filter((one) => belongsTo(one, { key, packets }));
      this.judge(watched, own ?? [], counts);
    }
    await this.save();
  }

  private judge(watched: Watched, halfOpen: readonly IpvsConnection[], counts: IpvsStatistics): void {
    const { service } = watched;
    const policy = service.health.passive;
    if (policy === null) return;
    const unanswered = countUnanswered(watched, halfOpen);
    const samples = service.realServers.map((server): PassiveSample => {
      const total = rowOf(counts.counters, service.key, server)?.connections ?? 0;
      const before = watched.counted.get(server.id);
      watched.counted.set(server.id, total);
      const lost = unanswered.get(formatEndpoint(server)) ?? 0;
      const begun = watched.begun.get(server.id) ?? 0;
      watched.begun.set(server.id, before === undefined || total < before ? 0 : total - before);
      return { serverId: server.id, newConnections: Math.max(begun, lost), unanswered: lost };
    });
    const eligible = service.realServers.filter((one) => one.adminState === 'enabled' && one.config.weight > 0);
    const isHealthy = (id: string): boolean => this.options.health(service.id, id)?.state !== 'down';
    const nowMs = this.options.clock.now().getTime();
    const { ejected, memory } = judgePassively(
      {
        policy,
        samples,
        nowMs,
        panicPercent: service.pool.panicPercent,
        totalServers: eligible.length,
        healthyIds: eligible.map(({ id }) => id).filter(isHealthy),
      },
      watched.memory,
    );
    const isChanged =
      ejected.size !== watched.ejected.size || [...ejected.keys()].some((id) => !watched.ejected.has(id));
    watched.memory = memory;
    watched.ejected = ejected;
    if (isChanged) this.options.onChange(service.id);
  }

  private async save(): Promise<void> {
    const memories = Object.fromEntries([...this.watched].map(([id, { memory }]) => [id, memory]));
    // Only ejections and their counts are worth a disk write. The sample windows cover just a few seconds.
    const text = JSON.stringify(memories, (key, value: unknown) => (key === 'window' ? [] : value));
    if (text === JSON.stringify(this.stored)) return;
    await this.options.folder.write(FILE, text);
    this.stored = JSON.parse(text) as Record<string, unknown>;
  }
}

/**
 * Whether passive checks can work for a service. Only TCP handshakes reveal a failure, and a connection can be matched
 * to a service only by address and port.
 */
const isWatchable = (service: DirectorVirtualService): boolean =>
  service.health.passive !== null && entranceOf(service, 'tcp') !== null;

/** Counts, per server, the handshakes that have stayed open since the last sample and have not been counted yet. */
function countUnanswered(watched: Watched, halfOpen: readonly IpvsConnection[]): Map<string, number> {
  const counts = new Map<string, number>();
  const now = new Map<string, boolean>();
  // A server without a port of its own answers on the port that the client connected to.
  const portless = new Set(watched.service.realServers.filter(({ port }) => port === 0).map(({ address }) => address));
  for (const { clientAddress, clientPort, realServerAddress, realServerPort } of halfOpen) {
    const port = portless.has(realServerAddress) ? 0 : realServerPort;
    const server = formatEndpoint({ address: realServerAddress, port });
    const name = `${clientAddress} ${clientPort} ${server}`;
    const known = watched.halfOpen.get(name);
    if (known === false) counts.set(server, (counts.get(server) ?? 0) + 1);
    now.set(name, known !== undefined);
  }
  watched.halfOpen = now;
  return counts;
}
