import type { ProbeResult, ProbeTarget } from '#libs/checks';
import type { DirectorVirtualService, HealthCheckSpec, ObservedDrain } from '#libs/contracts';
import type { IpvsPort } from '#libs/host';
import type { ServerHealth } from '#libs/pool';
import type { NodeLoads } from '../load/node-loads.js';
import type { MachinePart } from '../../machine-state/part.js';
import type { ChecksPart } from './checks.part.js';
import type { DecisionLoop } from './decision-loop.js';
import type { IpvsTablePart } from './table/ipvs-table.part.js';
import type { DrainLoop } from './drains/drain-loop.js';
import type { DrainWatch } from './drains/drain-watch.js';
import type { HealthWatch } from './health/health-watch.js';
import type { KernelCapabilities } from './settings/kernel-capabilities.js';
import type { MarkingPart } from './table/marking.part.js';
import type { Ownership } from './table/ownership.js';
import type { PassiveWatch } from './health/passive-watch.js';
import type { PathMarks } from './health/path-marks.js';
import type { ProbedServer } from './health/path-probes.js';
import type { PoolController } from './table/pool-controller.js';
import type { SettingsPart } from './settings/settings.part.js';
import type { WatchesPart } from './watches.part.js';

export interface DirectorParts {
  readonly ipvs: IpvsPort;
  readonly probe: (check: HealthCheckSpec, target: ProbeTarget) => Promise<ProbeResult>;
  readonly settings: SettingsPart;
  readonly watches: WatchesPart;
  readonly table: IpvsTablePart;
  readonly marking: MarkingPart;
  readonly checks: ChecksPart;
  readonly health: HealthWatch;
  readonly pools: PoolController;
  readonly drains: DrainWatch;
  readonly loads: NodeLoads;
  readonly passive: PassiveWatch;
  readonly ownership: Ownership;
  readonly marks: PathMarks;
  readonly decisions: DecisionLoop;
  readonly drainLoop: DrainLoop;
  readonly capabilities: KernelCapabilities;
}

export interface ProbedNow {
  readonly check: HealthCheckSpec;
  /** A human-readable description of the probe's target. */
  readonly target: string;
  readonly result: ProbeResult;
}

/** The facade for the director role: the rest of the agent loads, starts, stops and queries it as one unit. */
export class Director {
  constructor(private readonly parts: DirectorParts) {}

  /** The parts that run before the node's addresses are added, so that forwarding is ready when packets arrive. */
  get before(): readonly MachinePart[] {
    return [this.parts.settings, this.parts.watches, this.parts.table, this.parts.marking];
  }

  /** The parts that run after the node's network is configured. */
  get after(): readonly MachinePart[] {
    return [this.parts.checks];
  }

  get table(): IpvsTablePart {
    return this.parts.table;
  }

  get capabilities(): KernelCapabilities {
    return this.parts.capabilities;
  }

  get ipvs(): IpvsPort {
    return this.parts.ipvs;
  }

  /** Runs one check now and returns its result. The result does not affect the server's health state. */
  async probeNow(service: DirectorVirtualService, server: ProbedServer, check: HealthCheckSpec): Promise<ProbedNow> {
    const target = this.parts.health.targetOf(service, server, check);
    if (target === null) {
      const reason = 'the check cannot run: its port, source address or firewall mark is missing';
      return { check, target: server.address, result: { ok: false, reason, latencyMs: 0, raw: null } };
    }
    const { address, port, mark } = target;
    const way = mark === null ? '' : ` by mark ${mark} to ${server.address}`;
    return { check, target: `${address} port ${port}${way}`, result: await this.parts.probe(check, target) };
  }

  health(serviceId: string, serverId: string): ServerHealth | null {
    return this.parts.health.health(serviceId, serverId);
  }

  drain(serviceId: string, serverId: string): ObservedDrain | null {
    return this.parts.drains.observed(serviceId, serverId);
  }

  async load(): Promise<void> {
    const { settings, pools, drains, passive, ownership, marks } = this.parts;
    await Promise.all([settings, pools, drains, passive, ownership, marks].map((part) => part.load()));
  }

  start(): void {
    this.parts.decisions.start();
    this.parts.drainLoop.start();
  }

  /** Stops the loops but leaves the kernel unchanged, so traffic keeps flowing. */
  async stop(): Promise<void> {
    const { health, decisions, drainLoop, pools, drains, loads, passive } = this.parts;
    health.stop();
    await Promise.all([decisions.stop(), drainLoop.stop(), loads.stop(), passive.stop()]);
    await Promise.all([pools.saved(), drains.saved()]);
  }
}
