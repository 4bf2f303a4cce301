import { isIP } from 'node:net';
import { CheckEngine, type CheckEngineOptions, type CheckTask, type ProbeResult, type ProbeTarget } from '#libs/checks';
import type { HealthCheckSpec, HostMonitor, MachineReport, MachineState, ObservedHostMonitor } from '#libs/contracts';
import { messageOf } from '#libs/errors';
import { resolveOutside } from '#libs/notify';
import type { MachinePart, PartResult } from '../machine-state/part.js';
import type { Clock } from '../shared/clock.js';

export interface HostMonitorsOptions extends Pick<CheckEngineOptions, 'probe' | 'random' | 'onChange'> {
  readonly clock: Pick<Clock, 'now' | 'monotonicMs'>;
}

/** Checks the hosts of the monitoring rules. The manager compares the nodes' results, and sends the SMS. */
export class HostMonitorsPart implements MachinePart {
  readonly id = 'sms';
  readonly name = 'host monitors';
  private readonly engine: CheckEngine;
  private monitors: readonly HostMonitor[] = [];
  /** The keys of the checks that have passed at least once. */
  private passedKeys = new Set<string>();

  constructor(private readonly options: HostMonitorsOptions) {
    const { clock, random, onChange } = options;
    this.engine = new CheckEngine({
      probe: (check, target) => this.probeByName(check, target),
      monotonicMs: () => clock.monotonicMs(),
      now: () => clock.now(),
      random,
      onChange: (change) => {
        if (change.status.state === 'up') this.passedKeys.add(change.key);
        onChange(change);
      },
    });
  }

  reconcile(document: Pick<MachineState, 'sections'> | null): Promise<PartResult> {
    this.monitors = document?.sections?.hostMonitors ?? [];
    const tasks = this.monitors.flatMap(listTasks);
    this.passedKeys = new Set(tasks.map(({ key }) => key).filter((key) => this.passedKeys.has(key)));
    this.engine.sync(tasks);
    return Promise.resolve({ aim: '', steps: [], failures: [] });
  }

  report(): Pick<MachineReport, 'hostMonitors'> {
    return this.monitors.length === 0
      ? {}
      : { hostMonitors: this.monitors.flatMap((monitor) => this.observe(monitor) ?? []) };
  }

  stop(): void {
    this.engine.stop();
  }

  private observe(monitor: HostMonitor): ObservedHostMonitor | null {
    let isKnown = true;
    for (const { key, check } of listTasks(monitor)) {
      const status = this.engine.status(key);
      // One lost packet right after the start must not wake anyone.
      if (status?.state === 'down' && (this.passedKeys.has(key) || status.consecutive >= check.fall))
        return { id: monitor.id, failure: status.lastingReason.slice(0, 300) };
      isKnown &&= status?.state === 'up';
    }
    return isKnown ? { id: monitor.id, failure: null } : null;
  }

  private async probeByName(check: HealthCheckSpec, target: ProbeTarget): Promise<ProbeResult> {
    const hostName = target.address;
    if (isIP(hostName) !== 0) return this.options.probe(check, target);
    try {
      const found = await resolveOutside(hostName);
      const address = (found.find(({ family }) => family === 4) ?? found[0])?.address ?? '';
      return await this.options.probe(check, { ...target, address, virtualAddress: address, hostName });
    } catch (error) {
      return { ok: false, reason: `the name cannot be resolved: ${messageOf(error)}`, latencyMs: 0, raw: null };
    }
  }
}

const listTasks = ({ id, host, checks }: HostMonitor): CheckTask[] =>
  checks.map((check, index) => ({
    key: `${id} ${host} ${index}`,
    check,
    target: { address: host, port: check.port ?? 0, mark: null, sourceAddress: null, virtualAddress: host },
    initialState: 'first-result',
    warmUpMs: 0,
  }));
