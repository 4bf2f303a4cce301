import { ulid } from 'ulid';
import type { DirectorRealServer, DirectorVirtualService, MachineReport } from '#libs/contracts';
import type { IpvsStatistics } from '#libs/host';
import { formatEndpoint, formatKey, type Listing, type ServerUsage } from '#libs/ipvs';
import { decidePool, type ServerHealth } from '#libs/pool';
import { KernelView } from '../load-balancing/director/table/kernel-view.js';
import { observedServices } from '../load-balancing/observed-services.js';
import type { Clock } from '../shared/clock.js';
import { documentOf, realServer, web } from './machine-rig.js';

const USAGE: ServerUsage = {
  upperThreshold: 0,
  lowerThreshold: 0,
  activeConnections: 40,
  inactiveConnections: 90,
  persistentConnections: 0,
};

/** A simulated director with many healthy, busy servers. Its reports are as large as in a real cluster. */
export class BusyDirector {
  readonly machineId = ulid();
  readonly services: readonly DirectorVirtualService[];
  private readonly seen: MachineReport['virtualServices'];

  constructor(
    services: number,
    serversEach: number,
    private readonly clock: Clock,
  ) {
    this.services = Array.from({ length: services }, (_, index) => serviceOf(index, serversEach));
    this.seen = this.observe();
  }

  machineReport(): MachineReport {
    const at = this.clock.now().toISOString();
    return {
      kind: 'machine',
      at,
      agentVersion: '1',
      bootId: 'boot',
      hostname: 'director',
      kernelRelease: '6.1',
      uptimeSeconds: 1,
      roles: ['director'],
      appliedRevision: 1,
      failures: [],
      addresses: [],
      load: null,
      schedulers: [],
      ipvs: null,
      services: [],
      virtualServices: this.seen,
    };
  }

  /** Returns counters that grow with the clock for every server. */
  statistics(): IpvsStatistics {
    const count = Math.round(this.clock.now().getTime() / 100) % 100_000_000;
    const [packetsIn, packetsOut, bytesIn, bytesOut] = [count * 31, count * 29, count * 9871, count * 98_711];
    const row = { connections: count, packetsIn, packetsOut, bytesIn, bytesOut };
    const listing = <Row>(value: Row, own: readonly (readonly [string, Row])[]): Listing<Row> =>
      new Map(
        this.services.map(({ key, realServers }) => {
          const rows = realServers.map((server) => [formatEndpoint(server), value] as const);
          return [formatKey(key), new Map([...own, ...rows])] as const;
        }),
      );
    return { counters: listing(row, [['', row]]), usage: listing(USAGE, []) };
  }

  private observe(): MachineReport['virtualServices'] {
    const at = this.clock.now();
    const since = at.toISOString();
    const reason = 'connected to 10.2.0.1 port 80';
    const check = {
      name: 'check',
      kind: 'tcp',
      state: 'up',
      reason,
      since,
      consecutive: 4,
      lastLatencyMs: 0.7,
    } as const;
    const health: ServerHealth = { state: 'up', reason, since, checks: [check] };
    const none = new Map<string, never>();
    const decisions = new Map(
      this.services.map((service) => {
        const known = new Map(service.realServers.map(({ id }) => [id, health]));
        const input = { service, health: known, sorryHealth: none, kernel: null, load: none, ejected: none, released: new Set<string>(), expiresQuiescentTemplates: true, nowMs: at.getTime() }; // prettier-ignore
        return [service.id, decidePool(input, null)] as const;
      }),
    );
    const view = new KernelView();
    view.replace(
      [...decisions.values()].map(({ service }) => service),
      at,
    );
    const director = documentOf(1).director;
    return observedServices({
      document: documentOf(1, {
        director: director === null ? null : { ...director, virtualServices: [...this.services] },
      }),
      director: { table: view.table(), kernel: view, decision: (id) => decisions.get(id), isOwned: () => true },
      statistics: this.statistics(),
      health: () => health,
      drain: () => null,
    });
  }
}

function serviceOf(index: number, servers: number): DirectorVirtualService {
  const address = (n: number): string => `10.${2 + (index >> 8)}.${index & 255}.${n + 1}`;
  return {
    ...web,
    id: ulid(),
    name: `web-${index}`,
    key: { kind: 'address', protocol: 'tcp', address: `10.1.${index}.1`, port: 80 },
    realServers: Array.from({ length: servers }, (_, n): DirectorRealServer => realServer(address(n))),
  };
}
