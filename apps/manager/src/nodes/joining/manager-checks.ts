import { JOIN_PROTOCOL_VERSION, type CheckResult, type NodeFacts, OLDEST_PEER_RELEASE } from '#libs/contracts';
import type { ClockReading } from './join-client.js';

export const MINIMUM_AGENT_VERSION = `${OLDEST_PEER_RELEASE}.0`;
/** The free disk space that a node needs for the agent's logs, configuration documents and journal file. */
export const MINIMUM_FREE_BYTES = 100 * 1024 * 1024;

const SKEW_WARN_MS = 500;
/**
 * The clock offset at which the test fails. With a larger offset, the manager and the node would disagree about whether
 * certificates and keys have expired.
 */
const SKEW_FAIL_MS = 30_000;

/** The result of trying one address of a join key. */
export interface Attempt {
  readonly address: string;
  /** Why the attempt failed. Null if the host that created the join key answered. */
  readonly fault: string | null;
  readonly latencyMs: number;
}

export function reachCheck(attempts: readonly Attempt[], port: number): CheckResult {
  const good = attempts.filter(({ fault }) => fault === null);
  const bad = attempts.filter(({ fault }) => fault !== null);
  const summary = [
    ...good.map(({ address, latencyMs }) => `${address} answers in ${Math.round(latencyMs)} ms`),
    ...bad.map(({ fault }) => fault ?? ''),
  ].join('; ');
  return {
    check: 'reach-node',
    title: 'The manager reaches the node',
    result: good.length === 0 ? 'fail' : 'pass',
    measured: summary.slice(0, 500),
    fix: good.length > 0 ? '' : `Open TCP port ${port} on the node, and check that the agent is running there.`,
  };
}

/**
 * Checks the offset between the node's clock and the manager's. The measurement is uncertain by half the round-trip
 * time, so that uncertainty is subtracted first.
 */
export function clockCheck({ skewMs, uncertaintyMs }: ClockReading): CheckResult {
  const certain = Math.max(0, Math.abs(skewMs) - uncertaintyMs);
  const direction = skewMs < 0 ? 'behind' : 'ahead';
  const result = certain <= SKEW_WARN_MS ? 'pass' : certain <= SKEW_FAIL_MS ? 'warn' : 'fail';
  return {
    check: 'clock-skew',
    title: 'The clocks agree',
    result,
    measured: `The node is ${Math.abs(Math.round(skewMs))} ms ${direction} (± ${Math.ceil(uncertaintyMs)} ms); up to ${SKEW_WARN_MS} ms is acceptable.`,
    fix: result === 'pass' ? '' : 'Synchronize the clocks of manager and node, for example: apt install chrony',
  };
}

export function versionCheck({ agentVersion, protocolVersion }: NodeFacts): CheckResult {
  const isGood = protocolVersion === JOIN_PROTOCOL_VERSION && !isOlder(agentVersion, MINIMUM_AGENT_VERSION);
  return {
    check: 'agent-version',
    title: 'The agent version is compatible',
    result: isGood ? 'pass' : 'fail',
    measured: `Agent ${agentVersion}, protocol ${protocolVersion}; required: at least ${MINIMUM_AGENT_VERSION}, protocol ${JOIN_PROTOCOL_VERSION}.`,
    fix: isGood ? '' : 'Install the same release of Directorate on the node and on the manager.',
  };
}

/** A node can be a member of only one cluster. */
export function membershipCheck({ memberOf }: NodeFacts, clusterId: string): CheckResult {
  const isFree = memberOf === null;
  return {
    check: 'membership',
    title: 'The node is not a member of a cluster',
    result: isFree ? 'pass' : 'fail',
    measured: isFree
      ? 'It has not joined any cluster.'
      : `It is a member of ${memberOf === clusterId ? 'this cluster' : `cluster ${memberOf}`}.`,
    fix: isFree ? '' : 'Remove the node from that cluster, or run "directorate-agent leave" on the node.',
  };
}

/** Compares versions by their numbers: 0.10.0 is newer than 0.9.1. */
export function isOlder(version: string, than: string): boolean {
  const numbers = (text: string): number[] => text.split('.').map((part) => Number.parseInt(part, 10) || 0);
  const [mine, other] = [numbers(version), numbers(than)];
  for (let index = 0; index < Math.max(mine.length, other.length); index += 1) {
    const difference = (mine[index] ?? 0) - (other[index] ?? 0);
    if (difference !== 0) return difference < 0;
  }
  return false;
}

export type TestResult = CheckResult['result'];

/** The worst result among the checks. */
export function worstResult(checks: readonly CheckResult[]): TestResult {
  if (checks.some(({ result }) => result === 'fail')) return 'fail';
  return checks.some(({ result }) => result === 'warn') ? 'warn' : 'pass';
}
