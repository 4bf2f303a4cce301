import { ApiProblem } from '#libs/api-client/browser';

/** States are read this often; what happens in between comes by the stream. */
export const LOOK_MS = 2_000;
/** For so many real servers more, an answer is asked for less often: it takes its time. */
const MANY = 1_000;

export const paceFor = (servers = 0): number => LOOK_MS * Math.max(1, Math.ceil(servers / MANY));

export const isGone = (error: Error | null): boolean => error instanceof ApiProblem && error.status === 404;

/** How often one object is read: not at all once it is gone. */
export const untilGone = ({ error }: { readonly error: Error | null }, everyMs: number): number | false =>
  isGone(error) ? false : everyMs;
