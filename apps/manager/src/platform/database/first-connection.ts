import { Logger } from '@nestjs/common';
import { messageOf } from '#libs/errors';
import { DataSource, type DataSourceOptions } from 'typeorm';
import { Complaints } from '#libs/nest-kit';
import { retry } from './retry.js';

const TRIES = 20;
const PAUSE_MS = 500;

/** Connects at startup, with retries, because PostgreSQL may start later than the manager after a boot. */
export const firstConnection = (options: DataSourceOptions): Promise<DataSource> =>
  untilReached(() => new DataSource(options).initialize());

/** Retries the first database access after startup, and throws the last error if all tries fail. */
export function untilReached<T>(work: () => Promise<T>): Promise<T> {
  const complaints = new Complaints(new Logger('Database'));
  return retry(work, {
    tries: TRIES,
    pauseMs: PAUSE_MS,
    onRetry: (error) => complaints.warn(`PostgreSQL is not available yet: ${messageOf(error)}`),
  });
}
