import { managerServerName } from '#libs/pki';
import type { CoreContext } from '../context.js';
import type { CopyCheck } from '../identity/copy-check.js';
import { isManagerReady } from './manager-readiness.js';
import { QueueConnection, type QueueConnectionOptions } from './queue-connection.js';
import { knockAtManager } from '../shared/knock-at-manager.js';

/**
 * BullMQ is slow to load, so it is imported only when there is a manager to connect to, after the node's state is
 * applied.
 */
const openSession =
  (copyCheck: CopyCheck): QueueConnectionOptions['open'] =>
  async (access, onJob, onFault) => {
    const { RedisSession } = await import('./redis-session.js');
    knockAtManager(access);
    return RedisSession.open(access, copyCheck.reason() === null ? onJob : null, onFault);
  };

export function composeQueue(context: CoreContext, onJob: QueueConnectionOptions['onJob']): QueueConnection {
  const { identity, copyCheck, outbox, clock, log, random } = context;
  return new QueueConnection({
    identity,
    outbox,
    onJob,
    open: openSession(copyCheck),
    serverName: managerServerName,
    isManagerReady,
    knock: ({ endpoints, redis }, address) =>
      knockAtManager({ address, port: endpoints.redisPort, password: redis.password }),
    managerAddresses: () => context.documents.current()?.sections?.overlay?.managerAddresses,
    clock,
    log,
    random,
    onConnected: context.wakeReporter,
  });
}
