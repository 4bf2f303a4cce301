import type {
  AddressesResult,
  CheckTrial,
  CheckTrialResult,
  CommandPayload,
  DirectorRealServer,
  MachineReport,
  MachineState,
  ObservedRealServer,
} from '#libs/contracts';
import { ulid } from 'ulid';
import { expect } from 'vitest';
import type { ApiClient } from './api-client.js';
import { TestDatabase } from './database.js';
import { HandMachine } from './hand-machine.js';
import { insertMachine } from './machine-rows.js';
import type { TestManager } from './manager.js';
import type { Stores } from './stores.js';

const SINCE = '2026-11-21T10:00:00.000Z';
const REPORT_MS = 400;
const RELEASE = '0.4.0';

/** Creates web services, each with two servers outside of the cluster. `addresses` maps each name to its virtual IP. */
export async function makeServices(admin: ApiClient, addresses: Readonly<Record<string, string>>): Promise<void> {
  for (const [name, address] of Object.entries(addresses)) {
    const spec = { protocol: 'tcp', address, port: 80 };
    const realServers = [{ spec: { address: '10.77.0.21' } }, { spec: { address: '10.77.0.22' } }];
    const wish = { name, createAddress: true, spec, realServers };
    const made = await admin.post('/virtual-services', wish, { prefer: 'wait=10' });
    expect(made.status).toBe(201);
  }
}

/** Adds nodes without agents to the cluster. Each node is named after the last part of its address. */
export async function addNodes(stores: Stores, addresses: readonly string[]): Promise<void> {
  const database = await TestDatabase.connect(stores.postgres.url);
  for (const address of addresses) {
    const place = { roles: ['app-server'], addresses: [{ address, prefixLength: 64 }] };
    await insertMachine(database, { id: ulid(), name: `node-${address.split(/[.:]/).at(-1) ?? ''}`, ...place });
  }
  await database.close();
}

/** A check trial in which only servers whose address ends in 21 have the page. */
export const triedAs = ({ servers, checks }: CheckTrial): CheckTrialResult => ({
  servers: servers.map(({ address, port }) => {
    const isThere = address.endsWith('21');
    const said = isThere ? '200 OK' : '404 Not Found';
    const target = `${address} port ${port}`;
    const verdict = {
      outcome: isThere ? ('passes' as const) : ('fails' as const),
      reason: `${target} answered ${said.slice(0, 3)} to GET /healthz${isThere ? '' : ', wanted 200–399'}`,
    };
    const probes = checks.map(({ name, kind }) => ({
      ...verdict,
      check: name,
      kind,
      target,
      latencyMs: 1.7,
      expected: 'GET /healthz answers 200–399',
      raw: `* connected to ${target}\n> GET /healthz HTTP/1.1\n< HTTP/1.1 ${said}\n< content-type: text/html`,
    }));
    return { address, port, ...verdict, probes };
  }),
});

/** A simulated director. It accepts its documents and reports them back as if the kernel had applied them. */
export class PlayedDirector {
  private state: MachineState | null = null;
  private timer: NodeJS.Timeout | undefined;
  /** The number of open connections on each server, by address. */
  readonly connections = new Map<string, number>();
  /** The addresses of the servers that fail their health checks. */
  readonly failing = new Set<string>();
  /** Other hosts on the segment: address → MAC. */
  readonly holders = new Map<string, string>();
  /** While true, the director does not apply its newest document. */
  isBusy = false;
  /** The results that the director returns when it is asked to run a probe. */
  readonly probes = [
    {
      check: 'check',
      kind: 'tcp',
      target: '10.77.0.21 port 80',
      ok: true,
      reason: 'connected',
      latencyMs: 1.5,
      raw: '220 played.example ESMTP',
    },
  ];

  private constructor(private readonly machine: HandMachine) {}

  static async join(manager: TestManager, stores: Stores): Promise<PlayedDirector> {
    const director = new PlayedDirector(await HandMachine.join(manager, stores, 'director-1', ['director']));
    const facts = JSON.stringify({ agentVersion: RELEASE });
    await manager.query(`UPDATE machine SET facts = '${facts}' WHERE id = '${director.machine.id}'`);
    await director.begin();
    return director;
  }

  async leave(): Promise<void> {
    clearInterval(this.timer);
    await this.machine.leave();
  }

  private async begin(): Promise<void> {
    const redis = await this.machine.connect();
    await this.machine.work(async ({ commandId, type, payload }) => {
      if (type === 'machine-state.apply') {
        await this.leisure();
        this.state = (payload as { state: MachineState }).state;
      }
      const tried = type === 'health.trial' ? triedAs(payload as CheckTrial) : null;
      const result =
        type === 'health.probe' ? { probes: this.probes } : type === 'addresses.ask' ? this.asked(payload) : tried;
      await this.machine.answer(redis, commandId, result === null ? {} : { result });
    });
    this.timer = setInterval(() => {
      void this.machine.report(redis, this.machine.machineReport(this.report())).catch(() => undefined);
    }, REPORT_MS);
  }

  private async leisure(): Promise<void> {
    while (this.isBusy) await new Promise((resolve) => setTimeout(resolve, 100));
  }

  private asked(payload: unknown): AddressesResult {
    const { addresses } = payload as CommandPayload<'addresses.ask'>;
    return {
      answers: addresses.map((address) => ({ address, device: 'eth0', holder: this.holders.get(address) ?? null })),
    };
  }

  private report(): Partial<MachineReport> {
    return {
      agentVersion: RELEASE,
      appliedRevision: this.state?.revision ?? 0,
      schedulers: ['rr', 'wrr', 'lc', 'wlc', 'sh', 'mh'],
      virtualServices: observeTable(this.state, ({ address }) => this.failing.has(address), this.connections),
    };
  }
}

/** Reports a director's document back as if the kernel had applied it. */
export function observeTable(
  document: MachineState | null | undefined,
  isFailing: (server: DirectorRealServer) => boolean = () => false,
  connections: ReadonlyMap<string, number> = new Map(),
): MachineReport['virtualServices'] {
  return (document?.director?.virtualServices ?? []).map(({ id, key, config, realServers }) => ({
    id,
    key,
    config,
    presence: 'ours',
    counters: null,
    pool: null,
    realServers: realServers.map((server) =>
      observeServer(server, isFailing(server), connections.get(server.address) ?? 0),
    ),
  }));
}

function observeServer(server: DirectorRealServer, isFailing: boolean, activeConnections: number): ObservedRealServer {
  const { id, address, port, config } = server;
  const isDraining = server.adminState === 'drain';
  const result = isFailing
    ? { state: 'down' as const, reason: 'timed out' }
    : { state: 'up' as const, reason: 'connected' };
  const weight = isDraining || isFailing ? 0 : config.weight;
  return {
    id,
    address,
    port,
    role: 'pool',
    checks: [],
    config: { ...config, weight },
    health: { ...result, since: SINCE, consecutive: 3, lastLatencyMs: 1 },
    causes: [
      { stage: 'probe', text: `TCP to ${address} connected in 1 ms.`, since: SINCE },
      { stage: 'weight', text: `The kernel gets weight ${weight}.`, since: SINCE },
    ],
    drain: isDraining
      ? { mode: 'graceful', since: SINCE, pinnedClients: 0, endingPerMinute: null, emptyInSeconds: null }
      : null,
    activeConnections,
    inactiveConnections: 0,
    persistentConnections: 0,
    counters: null,
  };
}
