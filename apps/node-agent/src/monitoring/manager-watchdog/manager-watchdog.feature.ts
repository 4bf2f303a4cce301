import { MANAGER_WATCHDOG_PATH, managerWatchdogStatus, reportsTaken, SMS_PEER_PORT } from '#libs/contracts';
import { deliver } from '#libs/notify';
import type { FeatureContext } from '../../context.js';
import type { Feature } from '../../feature.js';
import { askAgent } from '../../identity/ask-agent.js';
import type { Membership } from '../../identity/identity.js';
import type { QueueConnection } from '../../queue/queue-connection.js';
import { ManagerWatchdog, type ManagerWatchdogOptions } from './manager-watchdog.js';
import { sendThroughGateway } from './send-through-gateway.js';

const ANSWER_MS = 3000;

interface WatchdogDependencies extends Pick<ManagerWatchdogOptions, 'lostMajority'> {
  readonly queue: Pick<QueueConnection, 'read'>;
}

/** Sends a notification when no manager is running. */
export function managerWatchdogFeature(context: FeatureContext, { queue, lostMajority }: WatchdogDependencies) {
  const { documents, clock, log } = context;
  const member = (): Membership | null => (context.isCopy() ? null : context.member());
  const watchdog = new ManagerWatchdog({
    deliver: (notice, ways) => {
      const own = member();
      if (notice.way !== 'sms' || ways.gateway === undefined || own === null) return deliver(notice, ways);
      return sendThroughGateway(own, SMS_PEER_PORT, { ...notice, from: ways.gateway.sender });
    },
    lostMajority,
    clock,
    log,
    document: () => (member() === null ? null : documents.current()),
    lastTaken: (machineId) => queue.read(reportsTaken(machineId)),
    queryPeer: async (target) => {
      const own = member();
      if (own === null) throw new Error('this host is not a member of a cluster');
      return managerWatchdogStatus.parse(JSON.parse(await askAgent(own, target, MANAGER_WATCHDOG_PATH, ANSWER_MS)));
    },
  });
  return {
    start: { afterApply: () => watchdog.start() },
    stop: { afterReports: () => watchdog.stop() },
    exports: watchdog,
  } satisfies Feature;
}
