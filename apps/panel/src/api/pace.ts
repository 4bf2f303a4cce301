import { ApiProblem } from '#libs/api-client/browser';

/** The polling interval for states. Changes in between arrive through the event stream. */
export const POLL_MS = 2_000;
/**
 * Services are polled less often in a large cluster, because large responses are slow. The polling interval grows with
 * each multiple of this number of real servers.
 */
const MANY = 1_000;

export const paceFor = (servers = 0): number => POLL_MS * Math.max(1, Math.ceil(servers / MANY));

export const isGone = (error: Error | null): boolean => error instanceof ApiProblem && error.status === 404;

export const isForbidden = (error: Error | null): boolean => error instanceof ApiProblem && error.code === 'forbidden';

/** Returns the polling interval for one object, or false once it has been deleted or closed to the user. */
export const untilGone = ({ error }: { readonly error: Error | null }, everyMs: number): number | false =>
  isGone(error) || isForbidden(error) ? false : everyMs;
