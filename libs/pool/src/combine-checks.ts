import type { ObservedCheck, ServiceHealth } from '#libs/contracts';
import { clause, counted, sentence } from './texts.js';
import type { ServerHealth } from './types.js';

/**
 * Combines several checks into one state. With `all`, one failing check means down, and all must pass for up. With
 * `any`, one passing check means up, and all must fail for down. Otherwise the state is unknown, or unchecked if there
 * are no checks.
 */
export function combineChecks(
  checks: readonly ObservedCheck[],
  combine: ServiceHealth['combine'],
  unaskedSince: string,
): ServerHealth {
  const [first] = checks;
  if (first === undefined) {
    return { state: 'unchecked', reason: 'this server has no health check', since: unaskedSince, checks };
  }
  if (checks.length === 1) return { state: first.state, reason: first.reason, since: first.since, checks };
  const filterByState = (state: ObservedCheck['state']): ObservedCheck[] =>
    checks.filter((check) => check.state === state);
  const deciding = combine === 'all' ? filterByState('down') : filterByState('up');
  const opposite = combine === 'all' ? 'up' : 'down';
  if (deciding.length > 0) {
    return {
      state: combine === 'all' ? 'down' : 'up',
      reason: sentence(decidedBy(deciding, checks)),
      since: earliest(deciding),
      checks,
    };
  }
  const rest = filterByState(opposite);
  if (rest.length < checks.length) {
    const waiting = checks.filter(({ state }) => state === 'unknown');
    const reason = `${counted(waiting.length, 'check')} of ${checks.length} without a result yet`;
    return { state: 'unknown', reason, since: latest(waiting), checks };
  }
  const reason =
    opposite === 'up'
      ? `all ${checks.length} checks are passing`
      : `all ${checks.length} checks are failing, ${describeChecks(checks)}`;
  return { state: opposite, reason: sentence(reason), since: latest(rest), checks };
}

function decidedBy(deciding: readonly ObservedCheck[], checks: readonly ObservedCheck[]): string {
  const isUp = deciding[0]?.state === 'up';
  const how = isUp ? 'passing, and one is enough' : 'failing, and all must pass';
  return `${deciding.length} of ${checks.length} checks ${deciding.length === 1 ? 'is' : 'are'} ${how} (${describeChecks(deciding)})`;
}

const describeChecks = (checks: readonly ObservedCheck[]): string =>
  checks.map(({ name, reason }) => `${name}: ${clause(reason)}`).join('; ');

const times = (checks: readonly ObservedCheck[]): string[] => checks.map(({ since }) => since).sort();
/**
 * If a single check is enough to decide the combined state, that state began with the earliest such check. If the state
 * needs all checks to agree, it began with the latest check.
 */
const earliest = (checks: readonly ObservedCheck[]): string => times(checks)[0] ?? '';
const latest = (checks: readonly ObservedCheck[]): string => times(checks).at(-1) ?? '';
