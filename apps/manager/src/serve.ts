import type { RequestListener } from 'node:http';
import { flushCompileCache } from 'node:module';
import { Logger } from '@nestjs/common';
import { type ManagerConfig, processEnvironment } from '#libs/config';
import { RunningProcess } from './administration/process/running-process.js';
import { isSupervised } from './administration/process/supervised.js';
import { createApp } from './app.js';
import { closeListeners, listen, type Listener } from './listeners.js';
import { createLogger, NestLogger } from '#libs/nest-kit';
import { withRepository } from './nodes/packages/repository/serve-repository.js';
import { untilReached } from './platform/database/first-connection.js';
import { ManagerLease } from './platform/lease/manager-lease.js';
import { standbyAnswers } from './platform/lease/standby-answers.js';

const GRACE_MS = 3000;
/**
 * How long running requests may take to finish when an admin restarts the manager. This is longer than `GRACE_MS`,
 * because such a restart is not urgent.
 */
const RESTART_GRACE_MS = 30_000;

/**
 * Runs the manager until SIGTERM or SIGINT. It stays on standby while another manager holds the lease in the database.
 */
export async function serve(config: ManagerConfig): Promise<void> {
  const nestLogger = new NestLogger(createLogger('manager', config.logLevel));
  Logger.overrideLogger(nestLogger);
  const logger = new Logger('Manager');
  const lease = new ManagerLease(config.database);
  const grace = { ms: GRACE_MS };
  /** Shutdown steps, run in reverse order. */
  const closing: (() => Promise<unknown>)[] = [() => lease.release()];
  const stop = (graceMs = GRACE_MS): void => {
    grace.ms = graceMs;
    void closing
      .reduceRight<Promise<unknown>>((before, close) => before.then(close), Promise.resolve())
      .then(() => process.exit(0));
  };
  const restart = (): void => {
    stop(RESTART_GRACE_MS);
    // systemd's stop timeout applies only when systemd itself stops the process, so enforce one here.
    setTimeout(() => process.exit(1), 2 * RESTART_GRACE_MS).unref();
  };
  process.once('SIGTERM', () => stop());
  process.once('SIGINT', () => stop());

  const inCharge = await untilReached(() => lease.acquire());
  const standby = inCharge === null ? null : await standBy(config, lease, { inCharge, closing, grace, logger });
  lease.keepRenewing((name) => {
    // Exit at once. Another manager is now active and this manager's in-memory state is stale, so none of its work may
    // continue.
    logger.fatal(`The manager on ${name} has taken over. Exiting; after a restart, this manager will be on standby.`);
    process.exit(1);
  });

  const app = await createApp(config, nestLogger);
  app.get(RunningProcess, { strict: false }).attach({
    recentLines: () => nestLogger.recent.list(),
    end: isSupervised(processEnvironment()) ? restart : null,
  });
  await app.init();
  closing.splice(1, 0, () => app.close());
  const fastify = app.getHttpAdapter().getInstance();
  await fastify.ready();
  const handle: RequestListener = (request, response) => fastify.routing(request, response);
  standby?.handOver(handle);
  const listeners = standby?.listeners ?? (await listen(config, handle));
  if (standby === null) closing.push(() => closeListeners(listeners, grace.ms));
  logger.log(`Serving at ${listeners.map(({ where }) => where).join(', ')}`);
  warnOfIgnored(config, logger);
  // Saving V8's compiled code at exit would be too late, because V8 discards functions that ran only once.
  flushCompileCache();
}

interface Waiting {
  readonly inCharge: string;
  readonly closing: (() => Promise<unknown>)[];
  readonly grace: { readonly ms: number };
  readonly logger: Logger;
}

interface Standby {
  readonly listeners: readonly Listener[];
  /** Passes all further requests to `handle`. */
  handOver(handle: RequestListener): void;
}

/** Responds to requests with the name of the active manager, until this manager acquires the lease. */
async function standBy(
  config: ManagerConfig,
  lease: ManagerLease,
  { inCharge, closing, grace, logger }: Waiting,
): Promise<Standby> {
  let holder = inCharge;
  let answer = withRepository(
    config,
    standbyAnswers(() => holder),
  );
  const listeners = await listen(config, (request, response) => answer(request, response));
  closing.push(() => closeListeners(listeners, grace.ms));
  logger.log(`On standby: the manager on ${holder} is active.`);
  await lease.wait((name) => {
    holder = name;
  });
  logger.log(`Taking over from the manager on ${holder}.`);
  return {
    listeners,
    handOver: (handle) => {
      answer = handle;
    },
  };
}

function warnOfIgnored(config: ManagerConfig, logger: Logger): void {
  const urls = { DATABASE_URL: config.database, REDIS_URL: config.redis };
  for (const [variable, { ignored }] of Object.entries(urls)) {
    if (ignored.length > 0) logger.warn(`${variable} has unknown parameters, which are ignored: ${ignored.join(', ')}`);
  }
}
