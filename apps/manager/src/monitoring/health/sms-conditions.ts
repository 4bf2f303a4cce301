import type { Condition } from '../../fleet/observations/machine-condition.js';
import type { SmsStatusView } from '../../sms/status/status.dto.js';
import { gatewaysDown, linkDown, queueOld } from '../../sms/watch/sms-alarms.js';

/** SMS is down if no gateway accepts messages, or if no link can send them. */
export function judgeSms({ gateways, links, queue }: SmsStatusView): Condition[] {
  if (gateways.length === 0) return [];
  const refusal = gatewaysDown({ gateways });
  // Without a gateway, every link is down too.
  if (refusal?.severity === 'error') return [{ state: 'down', reason: refusal.message }];
  const canSend = links.some(({ state }) => state === 'up' || state === 'degraded');
  const linkAlarms = links.flatMap((link) => linkDown(link, canSend) ?? []);
  const backlog = queueOld(queue);
  return [
    refusal === null
      ? { state: 'up', reason: 'The gateways accept messages.' }
      : { state: 'degraded', reason: refusal.message },
    ...linkAlarms.map(({ message }): Condition => ({ state: canSend ? 'degraded' : 'down', reason: message })),
    ...(backlog === null ? [] : [{ state: 'degraded', reason: backlog.message } as const]),
  ];
}
