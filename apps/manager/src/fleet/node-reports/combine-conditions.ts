import type { ObservedState } from '#libs/domain';

export interface ServerCondition {
  readonly state: ObservedState;
  readonly reason: string;
}

/** Judges a service by the servers that offer it on the nodes. `reason` is shown if all of them are up. */
export function combineConditions(conditions: readonly ServerCondition[], reason: string): ServerCondition {
  const [failed, unknown, up] = (['down', 'unknown', 'up'] as const).map((state) =>
    conditions.find((one) => one.state === state),
  );
  const worst = failed ?? unknown;
  if (worst === undefined) return { state: 'up', reason };
  // A server whose state is unknown may still serve.
  return up === undefined ? (unknown ?? worst) : { ...worst, state: 'degraded' };
}
