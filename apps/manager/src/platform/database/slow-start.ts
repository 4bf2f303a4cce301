import { Logger } from '@nestjs/common';
import pg from 'pg';
import { messageOf } from '#libs/errors';
import { retry } from './retry.js';

/** The message of pg when a server does not accept a connection within `connect_timeout`. */
export const CONNECT_TIMEOUT = 'timeout expired';
const TRIES = 12;

let isStarting = false;

/**
 * Runs the manager's start. Connections that time out during it are tried again: the start opens many at once, and on a
 * slow host a failed start would only be followed by the next one.
 */
export async function withConnectionRetries<T>(start: () => Promise<T>): Promise<T> {
  isStarting = true;
  try {
    return await start();
  } finally {
    isStarting = false;
  }
}

/** `connect` must use a new client each time, because a pg client can connect only once. */
export function retryDuringStart<T>(connect: () => Promise<T>): Promise<T> {
  return retry(connect, {
    tries: TRIES,
    isTransient: (error) => isStarting && messageOf(error).includes(CONNECT_TIMEOUT),
    onRetry: (error) => new Logger('Database').warn(`${messageOf(error)}. Trying again.`),
  });
}

type Connected = (error: Error | undefined, client: pg.PoolClient | undefined, done: (release?: Error) => void) => void;

/** A pool whose connections are retried during the start. */
export class RetryingPool extends pg.Pool {
  override connect(): Promise<pg.PoolClient>;
  override connect(callback: Connected): void;
  override connect(callback?: Connected): Promise<pg.PoolClient> | void {
    if (callback === undefined) return retryDuringStart(() => super.connect());
    if (!isStarting) {
      super.connect(callback);
      return;
    }
    retryDuringStart(() => super.connect()).then(
      (client) => callback(undefined, client, (release) => client.release(release)),
      (error: unknown) =>
        callback(error instanceof Error ? error : new Error(messageOf(error)), undefined, () => undefined),
    );
  }
}
