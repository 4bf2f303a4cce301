import { durationText } from '#libs/domain';
import { actions, type Advice, advise, extendAdvice } from '#libs/errors';
import type { Readiness } from '../../../nodes/maintenance/maintenance.js';
import type { Operation } from '../../../records/operations/operation.js';
import type { ClusterFacts, NodeFacts } from './facts.js';
import { findOutages, isManual, needsMaintenance, rolesHeldBy } from './preparation.js';
import type { RollingRun, RunFailure, Step, StepPhase } from './run.js';
import { findOrderFault, hasVersion, isAtLeast } from './versions.js';

export interface Situation {
  readonly run: Pick<RollingRun, 'kind' | 'version' | 'terms' | 'isCancelling'>;
  readonly step: Step;
  readonly cluster: ClusterFacts;
  readonly node: NodeFacts;
  /** The progress of the drain. Null unless the node is being drained. */
  readonly drain: Pick<Readiness, 'stage' | 'reason'> | null;
  /** The operation of the command that was sent to the node. */
  readonly order: Pick<Operation, 'state' | 'error' | 'finishedAt'> | null;
  /** The time before this manager started does not count towards a timeout. */
  readonly managerStartedAt: Date;
}

export type Action =
  | { readonly kind: 'start-maintenance' | 'end-maintenance' | 'order' }
  | { readonly kind: 'hand-back'; readonly roleId: string };

export interface Decision {
  readonly change: Partial<Step>;
  /** Must have succeeded before the change is stored. */
  readonly action?: Action;
  /** The version that the first node has found to be the newest. */
  readonly version?: string;
  readonly stop?: RunFailure | 'cancelled';
}

const RESUME = 'resume the run';

/** Decides what a run does next with its current node. */
export function decideStep(situation: Situation): Decision {
  const { run, step } = situation;
  // A command cannot be recalled, so the run sees a node through once it has sent one.
  const isCommitted = step.phase === 'recovering' || step.phase === 'returning' || step.orderId !== null;
  if (run.isCancelling && !isCommitted) return stop(situation, 'cancelled');
  switch (step.phase) {
    case 'checking':
      return check(situation);
    case 'draining':
      return drain(situation);
    case 'acting':
      return run.kind === 'reboot' ? awaitReboot(situation) : awaitUpgrade(situation);
    case 'recovering':
      return awaitRecovery(situation);
    case 'returning':
      return awaitService(situation);
    default:
      return enter(situation, 'checking', 'Checking that the cluster can spare the node.');
  }
}

function check(situation: Situation): Decision {
  const { run, step, node, cluster } = situation;
  if (node.report === null) return waitForReport(situation);
  if (run.kind === 'reboot' && hasRebooted(situation)) return enter(situation, 'recovering', 'The node has rebooted.');
  if (run.kind === 'upgrade') {
    if (step.before === null && node.maintenance !== 'run' && hasVersion(node, step, run.version, cluster))
      return enter(situation, 'skipped', `It already has version ${node.report.version}.`);
    const message = findOrderFault(step, run.version, cluster);
    if (message !== null) return wait(situation, message, `Upgrade that manager, then ${RESUME}.`);
  }
  const isDrained = needsMaintenance(run.kind, node, rolesHeldBy(node.id, cluster));
  const refusal = waitForSpare(situation, isDrained);
  if (refusal !== null) return refusal;
  const { change } = enter(situation, 'draining', isDrained ? 'Starting maintenance.' : 'No drain is needed.');
  const knownTroubleKeys =
    step.knownTroubleKeys ?? node.troubles.flatMap(({ key, isTolerable }) => (isTolerable ? key : []));
  return {
    change: { ...change, needsMaintenance: isDrained, isManual: isManual(run.kind, run.terms, node), knownTroubleKeys },
    ...(isDrained && node.maintenance === null ? { action: { kind: 'start-maintenance' } } : {}),
  };
}

function drain(situation: Situation): Decision {
  const { run, step, node } = situation;
  if (step.needsMaintenance && node.maintenance === null) {
    const message = `The maintenance of ${node.name} was ended before its ${run.kind}.`;
    return stop(situation, { message, hint: `To drain the node again, ${RESUME}.` });
  }
  const refusal = waitForSpare(situation, step.needsMaintenance);
  if (refusal !== null) return refusal;
  if (node.report === null) return waitForReport(situation);
  const waiting = step.needsMaintenance ? waitForDrain(situation) : null;
  if (waiting !== null) return waiting;
  const before = step.before ?? { bootId: node.report.bootId, version: node.report.version };
  const { change } = enter(situation, 'acting', describeActing(situation));
  return { change: { ...change, before }, ...(step.isManual ? {} : { action: { kind: 'order' } }) };
}

function waitForDrain(situation: Situation): Decision | null {
  const { drain: progress, run } = situation;
  if (progress?.stage === 'safe') return null;
  if (progress?.stage !== 'emptying')
    return wait(situation, progress?.reason ?? 'Draining.', `Fix that, then ${RESUME}.`);
  const { drainSeconds, cutConnections } = run.terms;
  if (cutConnections && hasWaited(situation, drainSeconds)) return null;
  return wait(
    situation,
    progress.reason,
    advise`To cut the remaining connections, ${RESUME} ${actions.call('rollingRun.resume', { fields: { cutConnections: true } })}.`,
    drainSeconds,
  );
}

/** Returns null if the cluster can spare the node, or loses only what the admin has accepted. */
function waitForSpare(situation: Situation, isDrained: boolean): Decision | null {
  const unaccepted = findUnaccepted(situation, isDrained);
  if (unaccepted.length === 0) return null;
  const message = unaccepted.map(({ text }) => text).join(' ');
  const advice = advise`Bring the other nodes back, then ${RESUME}. To accept the outage, resume it ${actions.call('rollingRun.resume', { fields: { acceptOutage: true } })}.`;
  // The other servers of a service have failed during the drain, so its clients need this node back at once.
  const isNeeded =
    situation.step.phase === 'draining' && unaccepted.some(({ key }) => key.startsWith('virtual-service '));
  return isNeeded ? stop(situation, { message, ...advice }) : wait(situation, message, advice);
}

const findUnaccepted = ({ run, node, step }: Situation, isDrained: boolean): Step['outages'] =>
  findOutages(run.kind, node, isDrained).filter(({ key }) => !step.outages.some((accepted) => accepted.key === key));

const hasRebooted = ({ step: { before }, node: { report } }: Situation): boolean =>
  before !== null && report !== null && report.bootId !== before.bootId;

function awaitReboot(situation: Situation): Decision {
  if (hasRebooted(situation)) return enter(situation, 'recovering', 'The node has rebooted.');
  const { node } = situation;
  const hint =
    node.report === null
      ? `Check the console of ${node.name}. When the node is back, ${RESUME}.`
      : `${node.name} has not rebooted. Check "systemctl list-jobs" on the node, then ${RESUME}.`;
  return waitForOrder(situation, hint);
}

function awaitUpgrade(situation: Situation): Decision {
  const { run, step, node, order, cluster } = situation;
  const { report } = node;
  const hint = `Check /var/log/directorate-upgrade.log and "journalctl -u directorate-agent" on ${node.name}, then ${RESUME}.`;
  if (report === null || (!step.isManual && order?.state !== 'succeeded')) return waitForOrder(situation, hint);
  const isCurrent = step.isManual
    ? report.version !== step.before?.version
    : report.at > (order?.finishedAt ?? report.at);
  const runsOldManager = (version: string): boolean =>
    cluster.managers.some(({ nodeId, isActive }) => isActive && nodeId === node.id) &&
    !isAtLeast(cluster.managerVersion, version);
  const version = run.version ?? (isCurrent ? report.version : null);
  if (version !== null && isAtLeast(report.version, version) && !runsOldManager(version))
    return { ...enter(situation, 'recovering', `The node has version ${report.version}.`), version };
  if (step.isManual || !isCurrent) return waitForOrder(situation, hint);
  const lagging = runsOldManager(report.version)
    ? `its manager has version ${cluster.managerVersion}`
    : `it reports version ${report.version}`;
  return wait(situation, `apt has finished on ${node.name}, but ${lagging}.`, hint);
}

function waitForOrder(situation: Situation, hint: string): Decision {
  const { step, node, order } = situation;
  if (step.isManual) {
    const [outage] = node.report === null ? [] : findUnaccepted(situation, step.needsMaintenance);
    const detail =
      outage === undefined ? describeActing(situation) : `Do not ${situation.run.kind} it now. ${outage.text}`;
    return { change: { detail } };
  }
  if (order?.state === 'failed') {
    const message = order.error?.message ?? `${node.name} could not carry out the command.`;
    return stop(situation, { message, hint: `Fix that on ${node.name}, then ${RESUME}.` });
  }
  return wait(situation, describeActing(situation), hint);
}

function describeActing({ run: { kind, version }, step, node }: Situation): string {
  const what = kind === 'reboot' ? `reboot ${node.name}` : `upgrade ${node.name} to ${version ?? 'the newest version'}`;
  if (node.report === null) return `Waiting for ${node.name} to report again.`;
  return step.isManual ? `The node is ready. Waiting for you to ${what}.` : `Waiting for the agent to ${what}.`;
}

function awaitRecovery(situation: Situation): Decision {
  const waiting = waitForHealth(situation);
  if (waiting !== null) return waiting;
  const isOurs = situation.node.maintenance === 'run';
  const decision = enter(situation, 'returning', isOurs ? 'Ending maintenance.' : 'The node is healthy.');
  return isOurs ? { ...decision, action: { kind: 'end-maintenance' } } : decision;
}

function awaitService(situation: Situation): Decision {
  const { run, step, node, cluster } = situation;
  const waiting = waitForHealth(situation) ?? (node.maintenance === null ? handBack(situation) : null);
  if (waiting !== null) return { ...waiting, change: { ...waiting.change, healthySince: null } };
  const healthySince = step.healthySince ?? cluster.now.toISOString();
  if (cluster.now.getTime() - Date.parse(healthySince) < run.terms.settleSeconds * 1000)
    return { change: { healthySince, detail: 'Checking that the node stays healthy.' } };
  const done = run.kind === 'reboot' ? 'Rebooted.' : describeUpgrade(situation);
  return enter(situation, 'done', node.maintenance === null ? done : `${done} It stays in maintenance.`);
}

function describeUpgrade({ step: { before, isManual: isByHand }, node: { report } }: Situation): string {
  const version = report?.version ?? '';
  const isUnchanged = before?.version === version && !isByHand;
  return isUnchanged
    ? `Its agent still has version ${version}: apt installed nothing newer.`
    : `Upgraded to ${version}.`;
}

function handBack(situation: Situation): Decision | null {
  const { step, node, cluster } = situation;
  const role = cluster.section.roles.find(
    ({ id }) => step.handBackRoleIds.includes(id) && cluster.holders.get(id) !== node.id,
  );
  if (role === undefined) return null;
  const waiting = wait(
    situation,
    `Handing ${role.name} back.`,
    `Hand ${role.name} over to ${node.name}, then ${RESUME}.`,
  );
  const isOrdered = cluster.movingRoleIds.includes(role.id) || waiting.stop !== undefined;
  return isOrdered ? waiting : { ...waiting, action: { kind: 'hand-back', roleId: role.id } };
}

function waitForHealth(situation: Situation): Decision | null {
  const { step, node } = situation;
  if (node.report === null) return waitForReport(situation);
  const trouble = node.troubles.find(
    ({ key, isTolerable }) => !isTolerable || step.knownTroubleKeys?.includes(key) !== true,
  );
  if (trouble === undefined) return null;
  return wait(
    situation,
    trouble.text,
    `Run "directorate-agent doctor" on ${node.name}. When the node is healthy, ${RESUME}.`,
  );
}

const waitForReport = (situation: Situation): Decision =>
  wait(situation, `${situation.node.name} is not reporting.`, `Bring the node back and ${RESUME}, or skip the node.`);

const enter = ({ cluster }: Situation, phase: StepPhase, detail: string): Decision => ({
  change: { phase, detail, since: cluster.now.toISOString() },
});

function hasWaited({ step, cluster, managerStartedAt }: Situation, seconds: number): boolean {
  const sinceMs = Math.max(step.since === null ? 0 : Date.parse(step.since), managerStartedAt.getTime());
  return cluster.now.getTime() - sinceMs >= seconds * 1000;
}

function wait(
  situation: Situation,
  detail: string,
  advice: string | Advice,
  seconds = situation.run.terms.timeoutSeconds,
): Decision {
  if (!hasWaited(situation, seconds)) return { change: { detail } };
  const message = `${situation.node.name} timed out after ${durationText(seconds * 1000)}. ${detail}`;
  return stop(situation, { message, ...(typeof advice === 'string' ? { hint: advice } : advice) });
}

/** A node that the run has only drained returns to service. One that may be broken stays in maintenance. */
function stop({ step, node }: Situation, reason: RunFailure | 'cancelled'): Decision {
  const isUntouched = step.before === null || (step.isManual && step.phase === 'acting');
  const isReleased = node.maintenance === 'run' && node.report !== null && isUntouched;
  const stays = node.maintenance === 'run' && !isReleased ? ` ${node.name} stays in maintenance.` : '';
  return {
    change: { detail: `${reason === 'cancelled' ? 'Cancelled.' : reason.message}${stays}` },
    stop: reason === 'cancelled' ? reason : { ...reason, ...extendAdvice(reason, stays) },
    ...(isReleased ? { action: { kind: 'end-maintenance' } } : {}),
  };
}
