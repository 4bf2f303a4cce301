import type { Condition } from '../../fleet/observations/machine-condition.js';
import type { SmsLinkStatusView, SmsStatusView } from '../../sms/status/status.dto.js';
import { gatewaysDown, linkDown, queueOld } from '../../sms/watch/sms-alarms.js';

/** How long messages may wait for a link that moves to another gateway, before that counts as an outage. */
const MOVE_SECONDS = 5;

const isMoving = ({ state, nodes }: SmsLinkStatusView): boolean =>
  state === 'down' && nodes.length > 0 && nodes.every((node) => node.state !== 'failed' && node.state !== 'paused');

const JOURNAL_REFUSES: Condition = {
  state: 'degraded',
  reason: "The SMS journal accepts no writes, so messages may wait in the gateways' spools.",
};

/**
 * SMS is down if no gateway accepts messages, or if no link can send them. A full disk refuses new messages, but the
 * gateways' status updates still succeed, so their reports look healthy.
 */
export function judgeSms({ gateways, links, queue }: SmsStatusView, areWritesRefused = false): Condition[] {
  if (gateways.length === 0) return [];
  const refusal = gatewaysDown({ gateways });
  // Without a gateway, every link is down too.
  if (refusal?.severity === 'error') return [{ state: 'down', reason: refusal.message }];
  const isBriefPause = links.some(isMoving) && (queue.oldestSeconds ?? 0) < MOVE_SECONDS;
  const canSend = isBriefPause || links.some(({ state }) => state === 'up' || state === 'degraded');
  const linkAlarms = links.flatMap((link) => linkDown(link, canSend) ?? []);
  const backlog = queueOld(queue);
  return [
    refusal === null
      ? { state: 'up', reason: 'The gateways accept messages.' }
      : { state: 'degraded', reason: refusal.message },
    ...linkAlarms.map(({ message }): Condition => ({ state: canSend ? 'degraded' : 'down', reason: message })),
    ...(backlog === null ? [] : [{ state: 'degraded', reason: backlog.message } as const]),
    ...(areWritesRefused ? [JOURNAL_REFUSES] : []),
  ];
}
