import type { ObservedState } from '#libs/domain';
import type { Condition } from '../../fleet/observations/machine-condition.js';
import { PAUSE_MS } from '../../platform/redis/answer-record.js';
import { isOutage, OUTAGE_PARTS, type Alarm } from '../../records/alarms/alarm.js';
import type { PartView } from './health.dto.js';

/** From the best to the worst; what is unknown is worse than what is known to be degraded. */
const ORDER: readonly ObservedState[] = ['up', 'degraded', 'unknown', 'down'];

export type Tally = Record<ObservedState, number>;

export function tallyOf(conditions: readonly Pick<Condition, 'state'>[]): Tally {
  const count = (state: ObservedState): number => conditions.filter((condition) => condition.state === state).length;
  return { up: count('up'), degraded: count('degraded'), unknown: count('unknown'), down: count('down') };
}

/** The worst of what is expected: a healthy majority does not hide one that is not. */
export function worstOf(conditions: readonly Condition[]): Condition {
  const worst = conditions.reduce<Condition | null>(
    (found, condition) =>
      found === null || ORDER.indexOf(condition.state) > ORDER.indexOf(found.state) ? condition : found,
    null,
  );
  if (worst === null) return { state: 'up', reason: 'Nothing is expected yet.' };
  return worst.state === 'up' ? { state: 'up', reason: 'Everything that is expected is there.' } : worst;
}

/** Without the queue nothing can be changed and nothing is seen, but the machines go on balancing. */
export function queuePart(isConnected: boolean, silentForMs: number): PartView {
  const name = 'queue';
  if (silentForMs > PAUSE_MS) {
    return { name, state: 'unknown', reason: 'Redis does not answer: nobody knows how the machines are.' };
  }
  if (isConnected) return { name, state: 'up', reason: 'Redis answers.' };
  return { name, state: 'degraded', reason: 'Redis cannot be reached; the machines go on as they are.' };
}

/** The parts beside load balancing that are down, whether or not somebody has acknowledged that. */
export function outageParts(raised: readonly Pick<Alarm, 'code' | 'severity' | 'message'>[]): PartView[] {
  return Object.entries(OUTAGE_PARTS).flatMap(([code, name]) => {
    const alarm = raised.find((one) => one.code === code && isOutage(one));
    return alarm === undefined ? [] : [{ name, state: 'down', reason: alarm.message }];
  });
}
