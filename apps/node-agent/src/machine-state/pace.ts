/** The pause between two runs of the reconciler. */
export const RECONCILE_INTERVAL_MS = 1500;
/** Every third run: an address that somebody took away is back within five seconds. */
export const NETWORK_LOOK_MS = 3500;
