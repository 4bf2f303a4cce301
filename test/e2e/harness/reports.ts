import type { NestFastifyApplication } from '@nestjs/platform-fastify';
import { COUNTING, type MachineReport, type MachineState } from '#libs/contracts';
import { Transactor } from '../../../apps/manager/src/platform/database/transactor.js';
import { MachineStateRepository } from '../../../apps/manager/src/fleet/machine-documents/machine-state.repository.js';
import { ObservationStore } from '../../../apps/manager/src/fleet/observations/observation-store.js';

export interface SeenServer {
  readonly state?: 'up' | 'down' | 'unknown' | 'unchecked';
  readonly active?: number;
  readonly pinned?: number;
}

/** Builds the report of a director that has applied its newest document. `seen` is keyed by real server address. */
export function reportOf(document: MachineState, seen: Readonly<Record<string, SeenServer>>): MachineReport {
  const at = new Date().toISOString();
  const services = document.director?.virtualServices ?? [];
  return {
    kind: 'machine',
    at,
    agentVersion: '1',
    bootId: 'boot',
    hostname: document.name,
    kernelRelease: '6.1',
    uptimeSeconds: 1,
    roles: document.roles,
    appliedRevision: document.revision,
    failures: [],
    addresses: [],
    load: null,
    schedulers: [],
    ipvs: null,
    services: [],
    virtualServices: services.map(({ id, key, config, realServers }) => ({
      id,
      key,
      config,
      presence: 'ours' as const,
      counters: null,
      pool: null,
      realServers: realServers.map((server) => {
        const { state = 'up', active = 0, pinned = 0 } = seen[server.address] ?? {};
        const weight = server.adminState === 'enabled' && state !== 'down' ? server.config.weight : 0;
        const isGone = server.adminState === 'drain' && server.drainMode === 'immediate';
        const drain = {
          mode: server.drainMode,
          since: at,
          pinnedClients: pinned,
          endingPerMinute: 6,
          emptyInSeconds: 90,
        };
        return {
          id: server.id,
          address: server.address,
          port: server.port,
          role: 'pool' as const,
          config: isGone ? null : { ...server.config, weight },
          health: { state, reason: `it is ${state}`, since: at, consecutive: 3, lastLatencyMs: 1 },
          drain: server.adminState === 'drain' ? drain : null,
          checks: [],
          causes: [],
          inactiveConnections: 0,
          persistentConnections: pinned,
          counters: null,
          activeConnections: isGone ? 0 : active,
        };
      }),
    })),
  };
}

/**
 * Builds the progress of a director whose kernel refuses one service. Everything else in the newest document counts as
 * applied.
 */
function withoutService({ revision, director }: MachineState, name: string): Partial<MachineReport> {
  const concerns = (director?.virtualServices ?? []).filter((service) => service.name === name).map(({ id }) => id);
  return {
    appliedRevision: 1,
    applied: { 'ipvs-table': revision, network: revision },
    failures: [{ subject: name, message: 'the kernel has it already', part: 'ipvs-table', concerns }],
  };
}

/** Delivers a current report from a director to the manager. */
export async function hear(
  app: NestFastifyApplication,
  directorId: string,
  seen: Readonly<Record<string, SeenServer>> = {},
  /** Name of a service that the director cannot apply. */
  refused?: string,
  /** False if the kernel did not report the connections this time. */
  hasCounted = true,
): Promise<void> {
  const { reader } = app.get(Transactor, { strict: false });
  const document = (await app.get(MachineStateRepository, { strict: false }).newest()).get(directorId);
  if (document === undefined) throw new Error('The director has no document');
  const whole = reportOf(document, seen);
  const failures = hasCounted ? [] : [{ subject: COUNTING, message: 'no answer' }];
  const report = { ...whole, failures, ...(refused === undefined ? {} : withoutService(document, refused)) };
  const observation = { report, observedAt: new Date() };
  await app.get(ObservationStore, { strict: false }).put(reader, directorId, observation);
}

/** Delivers the report of a node that is not a director. `observe` adds what the node reports about its document. */
export async function hearNode(
  app: NestFastifyApplication,
  machineId: string,
  observe: (document: MachineState) => Promise<Partial<MachineReport>>,
): Promise<void> {
  const { reader } = app.get(Transactor, { strict: false });
  const document = (await app.get(MachineStateRepository, { strict: false }).newest()).get(machineId);
  if (document === undefined) throw new Error('The machine has no document');
  const report = { ...reportOf(document, {}), ...(await observe(document)) };
  await app.get(ObservationStore, { strict: false }).put(reader, machineId, { report, observedAt: new Date() });
}

/** Delivers a node's load, as runnable tasks per CPU. */
export function hearLoad(app: NestFastifyApplication, machineId: string, loadPerCpu: number): Promise<void> {
  const at = new Date().toISOString();
  const pressure = { cpuPressurePercent: null, memoryPressurePercent: null, ioPressurePercent: null };
  return hearNode(app, machineId, () => Promise.resolve({ load: { at, ...pressure, loadPerCpu, queueLength: null } }));
}
