import { CheckEngine, type CheckEngineOptions, type CheckTask } from '#libs/checks';
import type { WriterRole } from '#libs/contracts';
import type { Clock } from '../../shared/clock.js';

export interface IdentityChecksOptions extends Pick<CheckEngineOptions, 'probe' | 'random'> {
  readonly clock: Clock;
}

/** Runs the health checks of the identities that this node holds, against each identity's first alias address. */
export class IdentityChecks {
  private readonly engines = new Map<string, CheckEngine>();

  constructor(private readonly options: IdentityChecksOptions) {}

  /** Starts or updates the role's checks. Returns why the role is unhealthy, or null. */
  evaluate(role: WriterRole): string | null {
    const tasks = tasksOf(role);
    if (tasks.length === 0) {
      this.stop(role);
      return null;
    }
    const engine = this.engineOf(role);
    engine.sync(tasks);
    const failures = tasks.flatMap(({ key, check }) => {
      const status = engine.status(key);
      // The count of failures is left out, because each new text is reported and logged as a change.
      const reason = status?.lastingReason;
      const name = check.name === 'check' ? check.kind : check.name;
      return status?.state === 'down' ? [`Its health check ${name} fails: ${reason ?? ''}.`] : [];
    });
    const isHealthy = role.health?.combine === 'any' ? failures.length < tasks.length : failures.length === 0;
    return isHealthy ? null : failures.join(' ');
  }

  stop({ id }: WriterRole): void {
    this.engines.get(id)?.stop();
    this.engines.delete(id);
  }

  private engineOf({ id }: WriterRole): CheckEngine {
    const { probe, random, clock } = this.options;
    const engine =
      this.engines.get(id) ??
      new CheckEngine({
        probe,
        random,
        monotonicMs: () => clock.monotonicMs(),
        now: () => clock.now(),
        onChange: () => undefined,
      });
    this.engines.set(id, engine);
    return engine;
  }
}

function tasksOf({ health, addresses }: WriterRole): CheckTask[] {
  if (health === undefined || addresses[0] === undefined) return [];
  const { address } = addresses[0];
  return health.checks.map((check) => ({
    key: check.name,
    check,
    target: { address, port: check.port ?? 0, mark: null, sourceAddress: null, virtualAddress: address },
    // A new holder counts as healthy until `fall` probes in a row have failed.
    initialState: 'up',
    warmUpMs: health.warmUpMs,
  }));
}
