import type { RoleCandidate, WriterRole } from '#libs/contracts';
import { whatIf } from '#libs/redundancy';
import { silenceSince } from '../../../fleet/observations/freshness.js';
import { endSentence } from '../../../platform/common/end-sentence.js';
import type { RoleCandidateView, WriterRoleView } from '../api/writer-role.dto.js';
import { inForce, NO_ORDERS } from '../../model/orders.js';
import { continuesWithout, lacksWitness } from './partnership-views.js';
import { decisiveReport, minuteText, nodeIn, reportIn, type RolesSnapshot, roleReportIn } from './roles-snapshot.js';
import { voterViews } from './voter-views.js';
import { describeRoutingFault, describeRoutingWait, findRouting } from '../../../fleet/node-reports/routing.js';

type BaseRoleView = Omit<WriterRoleView, 'isProtected' | 'unprotectedReasons'>;
type Fates = ReturnType<typeof whatIf>;

/** Describes who holds each role, and whether another node would take over. */
export function roleViews(snapshot: RolesSnapshot): WriterRoleView[] {
  const baseViews = snapshot.section.roles.map((role) => baseViewOf(snapshot, role));
  const holderIds = new Set(baseViews.flatMap(({ holder }) => holder?.nodeId ?? []));
  const fates = new Map([...holderIds].map((id) => [id, fatesWithout(snapshot, baseViews, id)]));
  return baseViews.map((role) => {
    const unprotectedReasons = whyUnprotected(snapshot, role, fates.get(role.holder?.nodeId ?? '') ?? []);
    const addressFault = snapshot.addressFaults?.get(role.id);
    // The reason of a candidate that is not ready can be the same fault of a provider.
    const isExplained = unprotectedReasons.length > 0 && role.candidates.some(({ isReady }) => !isReady);
    if (addressFault !== undefined && !isExplained) unprotectedReasons.push(addressFault);
    return {
      ...role,
      isProtected: unprotectedReasons.length === 0,
      unprotectedReasons,
      ...(addressFault !== undefined && { addressFault }),
    };
  });
}

/** The state of the rest of the cluster that a prediction assumes. */
export interface Assumptions {
  /** Candidates that count as switched off, although they may be running. */
  readonly absentCandidateIds: readonly string[];
  /** Voters that count as switched off, although they may be voting. */
  readonly absentVoterIds: readonly string[];
  /** Whether a voter would continue without a majority. */
  readonly needsNoMajority: boolean;
}

/** Assumes that the node dies without warning, and that all other nodes stay as they are. */
export const assumeFailure = (snapshot: RolesSnapshot, nodeId: string): Assumptions => ({
  absentCandidateIds: [],
  absentVoterIds: [],
  needsNoMajority: continuesWithout(snapshot, nodeId),
});

/** Predicts what happens to each role if a node dies now, using the same rules as the agents. */
export function fatesWithout(
  snapshot: RolesSnapshot,
  roles: readonly BaseRoleView[],
  nodeId: string,
  { absentCandidateIds, absentVoterIds, needsNoMajority }: Assumptions = assumeFailure(snapshot, nodeId),
): Fates {
  const unreadyOf = ({ candidates }: BaseRoleView): string[] =>
    candidates.flatMap((one) => (one.isReady && !absentCandidateIds.includes(one.nodeId) ? [] : one.nodeId));
  const known = {
    holders: new Map(roles.map(({ id, holder }) => [id, holder?.nodeId ?? null])),
    unready: new Map(roles.map((role) => [role.id, unreadyOf(role)])),
    voters: voterViews(snapshot).map((voter) => ({
      machineId: voter.nodeId,
      isAlive: voter.reason === null && !absentVoterIds.includes(voter.nodeId),
    })),
    needsNoMajority,
    runningIds: lacksWitness(snapshot)
      ? []
      : roles.flatMap(({ candidates }) =>
          candidates.flatMap((one) =>
            one.state === 'unknown' || absentCandidateIds.includes(one.nodeId) ? [] : one.nodeId,
          ),
        ),
    now: snapshot.now,
  };
  return whatIf(snapshot.section, known, nodeId);
}

/** Says why a planned move waits, and which candidates are behind. */
export const listDelays = ({ candidates }: BaseRoleView): string[] => candidates.flatMap(({ delay }) => delay ?? []);

export function lockText({ name, lock }: BaseRoleView): string[] {
  if (lock === null) return [];
  return [endSentence(`${lock.by} has locked ${name} to ${lock.name} until ${minuteText(lock.until)}: ${lock.reason}`)];
}

export function disabledText({ settings, now }: Pick<RolesSnapshot, 'settings' | 'now'>): string[] {
  const order = inForce(settings.disabled, now);
  if (order === null) return [];
  return [endSentence(`${order.by} has disabled failover until ${minuteText(order.until)}: ${order.reason}`)];
}

function whyUnprotected(snapshot: RolesSnapshot, role: BaseRoleView, fates: Fates): string[] {
  const fate = fates.find(({ roleId }) => roleId === role.id);
  const backlogs = role.candidates.flatMap(({ state, delay }) => (state === 'standby' ? (delay ?? []) : []));
  if (role.state === 'active' && isOnPartnerDisk(snapshot, role.holder?.nodeId ?? '', role.id)) return [role.reason];
  if (role.state === 'active' && fate?.outcome === 'moves')
    return [...backlogs, ...snapshot.shortfalls(role.id, fate.toMachineId ?? '')];
  const reasons = new Set([
    ...(role.state === 'active' ? [] : [role.reason]),
    ...disabledText(snapshot),
    ...lockText(role),
    ...role.candidates.flatMap(({ reason }) => reason ?? []),
  ]);
  return reasons.size > 0
    ? [...reasons, ...backlogs]
    : [endSentence(`${role.name} would be lost with its holder: ${fate?.reason ?? ''}`), ...backlogs];
}

function baseViewOf(snapshot: RolesSnapshot, role: WriterRole): BaseRoleView {
  const { id, name, kind, groupId, fallback } = role;
  const { lock, move, lastDrill } = snapshot.orders.get(id) ?? NO_ORDERS;
  const roleReport = decisiveReport(snapshot, role);
  const holderId = roleReport?.holderId ?? null;
  return {
    id,
    name,
    kind,
    groupId,
    fallback,
    addresses: role.addresses.map(({ address }) => address),
    ...conditionOf(snapshot, role),
    holder: holderId === null ? null : nodeIn(snapshot, holderId),
    since: holderId === null ? null : (roleReportIn(snapshot, holderId, id)?.since ?? null),
    epoch: roleReport?.epoch ?? 0,
    candidates: role.candidates.map((candidate) => candidateView(snapshot, role, candidate)),
    lock: role.lock === null ? null : inForce(lock, snapshot.now),
    move: move && { nodeId: move.to.nodeId, name: move.to.name, isDrill: move.isDrill, operationId: move.operationId },
    dampedUntil: roleReport?.dampedUntil ?? null,
    expectedGapMs: snapshot.usualGapsMs.get(id) ?? null,
    lastDrill,
    ...(role.staysWith && { staysWith: role.staysWith }),
  };
}

function conditionOf(snapshot: RolesSnapshot, role: WriterRole): Pick<BaseRoleView, 'state' | 'reason'> {
  const roleReport = decisiveReport(snapshot, role);
  if (roleReport === undefined) return { state: 'unknown', reason: `No candidate reports the state of ${role.name}.` };
  if (roleReport.holderId === null)
    return { state: 'vacant', reason: endSentence(`Nobody holds ${role.name}: ${roleReport.reason}`) };
  const { name } = nodeIn(snapshot, roleReport.holderId);
  const own = roleReportIn(snapshot, roleReport.holderId, role.id);
  if (own === undefined)
    return { state: 'unknown', reason: `${name} holds ${role.name}, but does not report its state.` };
  if (own.state === 'stopping') return { state: 'moving', reason: `${name} is giving ${role.name} up.` };
  if (own.state !== 'active' || own.epoch < roleReport.epoch)
    return { state: 'moving', reason: `${name} is starting ${role.name}. ${own.delay ?? ''}`.trim() };
  const report = reportIn(snapshot, roleReport.holderId);
  const wait = describeRoutingWait(report, role.addresses);
  if (own.trouble === null && wait !== null) {
    const hasFault = findRouting(report, role.addresses).some(({ fault }) => fault !== null);
    return { state: hasFault ? 'failing' : 'moving', reason: `${name} holds ${role.name}. ${wait}` };
  }
  if (own.trouble === null) return { state: 'active', reason: own.delay ?? own.reason };
  if (isOnPartnerDisk(snapshot, roleReport.holderId, role.id))
    return {
      state: 'active',
      reason: `${name} serves ${role.name} from the other node's disk, because ${own.trouble}`,
    };
  return { state: 'failing', reason: troubleText(name, role, own.trouble) };
}

function isOnPartnerDisk(snapshot: RolesSnapshot, holderId: string, roleId: string): boolean {
  const copy = reportIn(snapshot, holderId)?.storeReplica;
  const role = roleReportIn(snapshot, holderId, roleId);
  return copy?.id === roleId && copy.isDiskOnlyFault === true && role?.isServiceTrouble === true;
}

const troubleText = (node: string, { name }: WriterRole, trouble: string): string =>
  endSentence(`${node} cannot serve ${name}: ${trouble}`);

function candidateView(snapshot: RolesSnapshot, role: WriterRole, candidate: RoleCandidate): RoleCandidateView {
  const { machineId, name, rank } = candidate;
  if (isSuperseded(snapshot, role, machineId)) {
    const reason = `${name} has not reported since it lost ${role.name}.`;
    return { nodeId: machineId, name, rank, state: 'unknown', isReady: false, reason };
  }
  const reason = whyUnready(snapshot, role, candidate);
  const { state = 'unknown', delay } = roleReportIn(snapshot, machineId, role.id) ?? {};
  const view: RoleCandidateView = { nodeId: machineId, name, rank, state, isReady: reason === null, reason };
  if (delay !== undefined)
    view.delay = state === 'active' ? delay : `${name} must catch up before it can serve ${role.name}. ${delay}`;
  return view;
}

/** Whether the node's last report says that it holds the role, although another node has won the role since. */
function isSuperseded(snapshot: RolesSnapshot, role: WriterRole, machineId: string): boolean {
  const own = roleReportIn(snapshot, machineId, role.id);
  const latest = decisiveReport(snapshot, role);
  return (
    own?.holderId === machineId && latest !== undefined && latest.epoch > own.epoch && latest.holderId !== machineId
  );
}

function whyUnready(snapshot: RolesSnapshot, role: WriterRole, { machineId, name }: RoleCandidate): string | null {
  const report = reportIn(snapshot, machineId);
  if (report === null) return silenceSince(name, snapshot.observations.get(machineId) ?? null);
  const roleReport = roleReportIn(snapshot, machineId, role.id);
  if (roleReport === undefined) return `${name} is not yet standing by for ${role.name}.`;
  const trouble = roleReport.trouble ?? describeRoutingFault(report, role.addresses);
  if (trouble !== null) return troubleText(name, role, trouble);
  return report.arbiter?.hasQuorum === true ? null : `${name} cannot reach a majority of the voters.`;
}
