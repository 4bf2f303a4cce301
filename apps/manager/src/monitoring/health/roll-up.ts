import type { ObservedState } from '#libs/domain';
import type { Condition } from '../../fleet/observations/machine-condition.js';
import { endSentence } from '../../platform/common/end-sentence.js';
import { PAUSE_MS } from '../../platform/redis/answer-record.js';
import { isOutage, OUTAGE_PARTS, type Alarm } from '../../records/alarms/alarm.js';
import type { HealthView, PartView } from './health.dto.js';

/** The states, from best to worst. `unknown` counts as worse than `degraded`. */
const ORDER: readonly ObservedState[] = ['up', 'degraded', 'unknown', 'down'];
/** How many problems a reason spells out before it only counts the others. */
const REASONS_MAX = 3;
const PROBLEMS_MAX = 100;

export type Tally = Record<ObservedState, number>;

/** The conditions of everything that belongs to a part of the cluster, by the name of the part. */
export type PartConditions = Readonly<Record<string, readonly Condition[]>>;

export function tallyOf(conditions: readonly Pick<Condition, 'state'>[]): Tally {
  const count = (state: ObservedState): number => conditions.filter((condition) => condition.state === state).length;
  return { up: count('up'), degraded: count('degraded'), unknown: count('unknown'), down: count('down') };
}

/** Returns the conditions that are not `up`, worst first. */
const listProblems = <T extends Condition>(conditions: readonly T[]): T[] =>
  conditions.filter(({ state }) => state !== 'up').sort((a, b) => ORDER.indexOf(b.state) - ORDER.indexOf(a.state));

/** Returns the worst state, so that a healthy majority never hides a failure. The reason starts with the worst problem. */
export function worstOf(conditions: readonly Condition[]): Condition {
  if (conditions.length === 0) return { state: 'up', reason: 'There is nothing to monitor yet.' };
  const problems = listProblems(conditions);
  const [worst] = problems;
  if (worst === undefined) return { state: 'up', reason: 'Everything is up.' };
  const reasons = [...new Set(problems.map(({ reason }) => reason))];
  if (reasons.length === 1) return { state: worst.state, reason: worst.reason };
  const more = reasons.length > REASONS_MAX ? ` And ${reasons.length - REASONS_MAX} more.` : '';
  return {
    state: worst.state,
    reason: reasons.slice(0, REASONS_MAX).map(endSentence).join(' ') + more,
  };
}

/** Without the queue, nodes get no changes and send no reports, but they keep balancing traffic. */
export function queuePart(isConnected: boolean, silentForMs: number): PartView {
  const name = 'queue';
  if (silentForMs > PAUSE_MS) {
    return { name, state: 'unknown', reason: 'Redis is not responding, so the state of the nodes is unknown.' };
  }
  if (isConnected) return { name, state: 'up', reason: 'Redis is responding.' };
  return {
    name,
    state: 'degraded',
    reason: 'Redis is unreachable. The nodes keep running with their current configuration.',
  };
}

/**
 * A silent node only degrades the cluster, because everything that depends on the node has a condition of its own,
 * which stays `unknown` or `down` until another node has taken over. If all nodes are silent, nothing is known.
 */
export function weighSilentNodes(nodes: readonly Condition[]): readonly Condition[] {
  if (nodes.every(({ state }) => state === 'unknown')) return nodes;
  return nodes.map(({ state, reason }) => ({ state: state === 'unknown' ? 'degraded' : state, reason }));
}

/**
 * Adds the outage alarms, acknowledged or not, to the parts for which current reports give no answer. Where the reports
 * do give one, they count instead, because an alarm clears several seconds after the outage has ended.
 */
export function addOutageAlarms(
  parts: PartConditions,
  raised: readonly Pick<Alarm, 'code' | 'severity' | 'message'>[],
): PartConditions {
  const completed = { ...parts };
  for (const [code, name] of Object.entries(OUTAGE_PARTS)) {
    const alarm = raised.find((one) => one.code === code && isOutage(one));
    const conditions = parts[name] ?? [];
    if (alarm !== undefined && (conditions.length === 0 || worstOf(conditions).state === 'unknown'))
      completed[name] = [{ state: 'down', reason: alarm.message }, ...conditions];
  }
  return completed;
}

/** Computes the state of each part and of the whole cluster. A part that the cluster does not use is left out. */
export function rollUp(
  queue: PartView,
  conditions: PartConditions,
): Pick<HealthView, 'state' | 'reason' | 'parts' | 'problems'> {
  const used = Object.entries(conditions).filter(([, own]) => own.length > 0);
  const all = [
    { part: queue.name, state: queue.state, reason: queue.reason },
    ...used.flatMap(([part, own]) => own.map(({ state, reason }) => ({ part, state, reason }))),
  ];
  return {
    ...worstOf(all),
    parts: [queue, ...used.map(([name, own]) => Object.assign({ name }, worstOf(own)))],
    problems: listProblems(all).slice(0, PROBLEMS_MAX),
  };
}
