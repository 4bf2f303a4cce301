/**
 * How long a lease is trusted, counted from just before its renewal was sent. The rest of the lease is a margin for
 * clock drift and for the kernel's timer.
 */
export function trustedMs(leaseSeconds: number): number {
  const leaseMs = leaseSeconds * 1000;
  return leaseMs - Math.max(500, leaseMs / 50);
}

/** The lease of a reservation. A stalled etcd leader revokes only leases that are shorter than its stall. */
export const LONG_LEASE_SECONDS = 30 * 86_400;
/** The failsafe mode relies on the reservation, so it ends well before an arbiter elsewhere could let that expire. */
export const LONGEST_FAILSAFE_MS = 28 * 86_400_000;

/**
 * With two voters, fencing must start within `begin` milliseconds after the role's lease time has passed, and must end
 * within another `limit` milliseconds.
 */
export const FENCE_MS = { begin: 10_000, limit: 20_000 } as const;
/** Without a witness, leases are longer by this much, to leave time for fencing and for etcd to restart alone. */
export const NO_WITNESS_EXTRA_SECONDS = 60;
/** While a holder's agent restarts, its lease is longer by this much. Without a witness it already is that long. */
export const RESTART_SECONDS = 60;

/**
 * Returns etcd's election timeout for a lease time, so that slow voters do not keep electing leaders. An election takes
 * up to two timeouts, and the new leader adds a third to every lease. That must fit into the worst failover time.
 */
export function electionSecondsFor(leaseSeconds: number): number {
  return Math.min(3, Math.max(1, Math.floor(leaseSeconds / 6)));
}

/** Failed services that have not stopped this long after their gate closed are killed. */
export const KILL_AFTER_MS = 5000;

/**
 * Returns the time from the death of a holder, or from the first failed check of its services, until another node has
 * won the role. The start of the services is not included. In the worst case the services fail: the holder keeps the
 * role for the lease time, but at least 5 s, then their stop hangs, and killing them takes 2 s. A holder that dies
 * together with etcd's leader costs the lease time plus three election timeouts and 2 s. Without a witness, fencing
 * determines the result.
 */
export function failoverSeconds(leaseSeconds: number, lacksWitness = false): { usual: number; worst: number } {
  if (lacksWitness) return { usual: leaseSeconds + 15, worst: leaseSeconds + NO_WITNESS_EXTRA_SECONDS + 1 };
  return { usual: leaseSeconds + 1, worst: leaseSeconds + KILL_AFTER_MS / 1000 + 6 };
}

/** The tie-breaker waits for the whole lease of two voters, and then restarts etcd. */
export function tieBreakerSeconds(leaseSeconds: number): { usual: number; worst: number } {
  const waitSeconds = leaseSeconds + NO_WITNESS_EXTRA_SECONDS;
  return { usual: waitSeconds + 20, worst: waitSeconds + 60 };
}
