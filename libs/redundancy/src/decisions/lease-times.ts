/**
 * How long a lease is relied on, counted from before its renewal was sent. The rest is the margin for clocks that run
 * at different rates, and for the kernel's timer.
 */
export function trustedMs(leaseSeconds: number): number {
  const leaseMs = leaseSeconds * 1000;
  return leaseMs - Math.max(500, leaseMs / 50);
}

/** Of two voters, one begins to fence within `begin` after the role's lease time, or never; that lasts `limit` at most. */
export const FENCE_MS = { begin: 10_000, limit: 20_000 } as const;
/** What leases last longer without a witness: the time for a fence, and for etcd to start alone. */
export const PARTING_SECONDS = 60;

/**
 * From the death of a holder until another has won the role; its services have to start then. The worst case is that
 * etcd's leader dies with it: the next leader starts all leases anew. Without a witness the fence device sets the pace.
 */
export function takeoverSeconds(leaseSeconds: number, lacksWitness = false): { usual: number; worst: number } {
  if (lacksWitness) return { usual: leaseSeconds + 15, worst: leaseSeconds + PARTING_SECONDS + 1 };
  return { usual: leaseSeconds + 1, worst: leaseSeconds + 5 };
}
