/**
 * How long a lease is relied on, counted from before its renewal was sent. The rest is the margin for clocks that run
 * at different rates, and for the kernel's timer.
 */
export function trustedMs(leaseSeconds: number): number {
  const leaseMs = leaseSeconds * 1000;
  return leaseMs - Math.max(500, leaseMs / 50);
}

/**
 * From the death of a holder until another has won the role; its services have to start then. The worst case is that
 * etcd's leader dies with it: the next leader starts all leases anew.
 */
export function takeoverSeconds(leaseSeconds: number): { usual: number; worst: number } {
  return { usual: leaseSeconds + 1, worst: leaseSeconds + 5 };
}
