import { SECTION_TITLES } from '#libs/contracts';
import type { ObservedState } from '#libs/domain';
import type { Machine } from '../machines/machine.js';
import { isFresh, silenceSince, staleReason, type Observation } from './freshness.js';
import { APPLY_PATIENCE_MS } from './patience.js';
import { explainUnsupportedAgent } from '../machines/unsupported-agents.js';

/** A state and the reason for it. */
export interface Condition {
  readonly state: ObservedState;
  readonly reason: string;
  /** The reason in a wording that does not change over time. Undefined if `reason` is already stable. */
  readonly lasting?: string | undefined;
  /** While a change is being applied: what is still missing. `reason` says the same after an introduction. */
  readonly pending?: string | undefined;
}

export interface DesiredRevision {
  readonly revision: number;
  /** When the oldest unapplied configuration document was created. Null if the node has applied all documents. */
  readonly behindSince: Date | null;
  /** The configuration document sections that were omitted because the node's agent did not support them. */
  readonly leftOut?: readonly string[];
}

/** Computes a node's condition. Only a fresh report from the node itself can make it `up`. */
export function machineCondition(
  machine: Pick<Machine, 'name' | 'state'>,
  observation: Observation | null,
  { revision, behindSince, leftOut = [] }: DesiredRevision,
  now: Date,
  rivalDirector: string | null = null,
): Condition {
  if (machine.state === 'joining') return { state: 'unknown', reason: `${machine.name} is not a member yet.` };
  if (machine.state === 'quarantined') {
    return { state: 'unknown', reason: `${machine.name} is quarantined because it blocked the queue with a script.` };
  }
  if (!isFresh(observation, now)) {
    const lasting = silenceSince(machine.name, observation);
    return { state: 'unknown', reason: staleReason(machine.name, observation, now), lasting };
  }
  const { report } = observation;
  const unsupported = explainUnsupportedAgent(machine.name, report.agentVersion);
  if (unsupported !== null) return { state: 'degraded', reason: unsupported };
  const failure = report.failures[0];
  if (failure !== undefined) {
    const more = report.failures.length > 1 ? ` (and ${report.failures.length - 1} more)` : '';
    return { state: 'degraded', reason: `${failure.subject}: ${failure.message}${more}` };
  }
  if (revision > 0 && report.appliedRevision > revision) {
    const reason = `${machine.name} is ahead of the restored database: it has configuration ${report.appliedRevision}, not ${revision}.`;
    return { state: 'degraded', reason };
  }
  const isBehind = behindSince !== null && report.appliedRevision < revision;
  if (isBehind && now.getTime() - behindSince.getTime() > APPLY_PATIENCE_MS) {
    const reason = `Configuration ${revision} has not been applied yet; the node still has ${report.appliedRevision}.`;
    return { state: 'degraded', reason };
  }
  const trouble = report.failover?.trouble ?? null;
  if (trouble !== null)
    return { state: 'degraded', reason: `This director cannot take over virtual IPs right now: ${trouble}.` };
  if (rivalDirector !== null) {
    const reason = `${rivalDirector} holds the same virtual IPs, so connections can fail. Check that VRRP (IP protocol 112) passes between the directors.`;
    return { state: 'degraded', reason };
  }
  const failed = report.services.filter(({ state }) => state === 'failed').map(({ name }) => name);
  if (failed.length > 0) return { state: 'degraded', reason: `Failed: ${failed.join(', ')}.` };
  const unknown = leftOut.filter((name) => report.sections?.includes(name) !== true);
  if (unknown.length > 0) {
    const titles = unknown.map((name) => SECTION_TITLES[name] ?? name).join(', ');
    const reason = `${machine.name} is running without ${titles}, because its agent (release ${report.agentVersion}) is too old. Update the agent.`;
    return { state: 'degraded', reason };
  }
  if (isBehind) return { state: 'up', reason: `Running; configuration ${revision} is being applied.` };
  return { state: 'up', reason: 'The node is reporting and has applied its configuration.' };
}
