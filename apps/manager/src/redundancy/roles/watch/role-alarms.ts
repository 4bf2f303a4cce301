import type { NewAlarm } from '../../../records/alarms/alarm.js';
import type { WriterRoleView } from '../api/writer-role.dto.js';
import { inForce } from '../../model/orders.js';
import { REDUNDANCY } from '../../model/settings.entity.js';
import { etcdVersionTroubles } from '../status/etcd-versions.js';
import { deadPaths, heartbeatViews } from '../status/heartbeat-views.js';
import { loneTexts } from '../status/partnership-views.js';
import { minuteText, nodeIn, type RolesSnapshot, roleReportIn } from '../status/roles-snapshot.js';
import { describeLoss, hasQuorum, voterTroubles, voterViews } from '../status/voter-views.js';

/** If a role takes longer than this to start or stop, the delay counts as an outage. */
const MOVING_MS = 60_000;

const isInMaintenance = ({ machines }: RolesSnapshot, nodeId: string): boolean =>
  machines.get(nodeId)?.isInMaintenance === true;

/** Returns the alarms that should be active now. A situation that an admin has ordered or announced raises no alarm. */
export function roleAlarms(snapshot: RolesSnapshot, roles: readonly WriterRoleView[]): NewAlarm[] {
  if (roles.length === 0) return [];
  const isDisabled = inForce(snapshot.settings.disabled, snapshot.now) !== null;
  // Without a majority of the voters, roles may stop and no standby is ready. In that case a single alarm is
  // raised instead of one for each role and standby.
  const isDecidable = hasQuorum(snapshot);
  return [
    ...ofVoters(snapshot, roles),
    ...ofEtcdVersions(snapshot),
    ...(isDecidable ? roles.flatMap((role) => unserved(role, snapshot.now)) : []),
    ...roles.flatMap((role) => ofHistory(snapshot, role)),
    ...(isDecidable && !isDisabled ? [...ofStandbys(snapshot, roles), ...ofPaths(snapshot)] : []),
  ];
}

function describeMargin(snapshot: RolesSnapshot): string {
  const voters = voterViews(snapshot);
  const hasSpare = (voters.filter(({ reason }) => reason === null).length - 1) * 2 > voters.length;
  return hasSpare ? 'One more voter may fail.' : `If one more voter fails, ${describeLoss(snapshot)}.`;
}

function describeSurvivors(roles: readonly WriterRoleView[]): string[] {
  const listNames = (isActive: boolean): string =>
    roles.flatMap(({ name, state }) => ((state === 'active') === isActive ? name : [])).join(', ');
  const [served, stopped] = [listNames(true), listNames(false)];
  return [
    ...(served === '' ? [] : [`Still served: ${served}.`]),
    ...(stopped === '' ? [] : [`Not served: ${stopped}.`]),
  ];
}

function ofVoters(snapshot: RolesSnapshot, roles: readonly WriterRoleView[]): NewAlarm[] {
  const troubles = voterTroubles(snapshot);
  const expected = voterViews(snapshot).flatMap(({ nodeId, reason }) =>
    isInMaintenance(snapshot, nodeId) ? [reason] : [],
  );
  if (expected.length > 0) expected.push(...loneTexts(snapshot));
  if (troubles.every((trouble) => expected.includes(trouble))) return [];
  const isLost = !hasQuorum(snapshot);
  const message = (isLost ? [...troubles, ...describeSurvivors(roles)] : [describeMargin(snapshot), ...troubles]).join(
    ' ',
  );
  const hint = 'Bring the voters back. "directorate redundancy status" shows the state of each.';
  return [{ code: 'role-quorum', severity: isLost ? 'error' : 'warning', subject: REDUNDANCY, message, hint }];
}

function ofEtcdVersions(snapshot: RolesSnapshot): NewAlarm[] {
  const message = etcdVersionTroubles(snapshot).join(' ');
  const hint =
    'Upgrade the package etcd-server on these nodes, one at a time. Usually that needs a newer Debian release.';
  return message === '' ? [] : [{ code: 'role-etcd-version', severity: 'warning', subject: REDUNDANCY, message, hint }];
}

function unserved({ id, name, state, reason, holder, since, kind, epoch }: WriterRoleView, now: Date): NewAlarm[] {
  // These services have alarms of their own for a first start that fails.
  if (epoch === 0 && state === 'vacant' && (kind === 'mail' || kind === 'database')) return [];
  const isStuck = state === 'moving' && since !== null && now.getTime() - Date.parse(since) > MOVING_MS;
  // No alarm is raised for the role if its holder renews the lease but does not report, because the holder's node
  // already has an alarm.
  if (holder !== null && state !== 'failing' && !isStuck) return [];
  const hint = `"directorate redundancy roles ${name}" shows why each candidate is not serving the role.`;
  return [
    { code: 'role-unserved', severity: 'error', subject: { type: 'writer-role', id, name }, message: reason, hint },
  ];
}

/**
 * Returns the id of the role's regular node if a failure has moved the role to another node. The nodes of a store, a
 * database service or the mail service are equals, and moving the role back would only cause another outage. A tied role
 * has no node of its own.
 */
function failedRegular(
  snapshot: RolesSnapshot,
  { id, kind, holder, candidates, lock, staysWith }: WriterRoleView,
): string | null {
  if (kind === 'store' || kind === 'database' || kind === 'mail' || staysWith !== undefined) return null;
  const regular = candidates.find(({ rank }) => rank === 'regular');
  if (holder === null || regular === undefined || holder.nodeId === regular.nodeId) return null;
  const roleReport = roleReportIn(snapshot, holder.nodeId, id);
  const cause = roleReport?.state === 'active' ? roleReport.switches[0]?.cause : undefined;
  const isWanted =
    cause === 'handover' || cause === 'lock' || lock !== null || isInMaintenance(snapshot, regular.nodeId);
  return cause === undefined || isWanted ? null : regular.nodeId;
}

function ofHistory(snapshot: RolesSnapshot, role: WriterRoleView): NewAlarm[] {
  const { id, name, holder, dampedUntil, lastDrill } = role;
  const alarms: NewAlarm[] = [];
  const warn = (code: NewAlarm['code'], message: string, hint: string): void => {
    alarms.push({ code, severity: 'warning', subject: { type: 'writer-role', id, name }, message, hint });
  };
  const regular = role.candidates.find(({ nodeId }) => nodeId === failedRegular(snapshot, role));
  if (regular !== undefined && holder !== null) {
    warn(
      'role-on-standby',
      `${name} runs on ${holder.name} instead of ${regular.name}. ${regular.reason ?? ''}`.trim(),
      role.fallback === 'automatic'
        ? `The role returns automatically once ${regular.name} has been stable.`
        : `When ${regular.name} is healthy, run: directorate redundancy handover ${name} ${regular.name}`,
    );
  }
  if (dampedUntil !== null) {
    const message =
      role.fallback === 'automatic'
        ? `${name} has moved too often, so automatic fallback is suspended until ${minuteText(dampedUntil)}.`
        : `${name} has moved several times within a short period.`;
    warn('role-damped', message, `See why it moved: directorate redundancy history ${name}`);
  }
  if (lastDrill !== null && lastDrill.failure !== null) {
    warn(
      'role-drill',
      `The drill of ${name} has failed: ${lastDrill.failure}`,
      `Fix the cause, then run: directorate redundancy drill ${name}`,
    );
  }
  return alarms;
}

/**
 * Returns the alarms about standbys that are not ready. Each node gets one alarm, even if it is a standby for several
 * roles.
 */
function ofStandbys(snapshot: RolesSnapshot, roles: readonly WriterRoleView[]): NewAlarm[] {
  const unready = roles
    .filter(({ state, move }) => state === 'active' && move === null)
    .flatMap((role) =>
      role.candidates.filter(({ nodeId, isReady }) => !isReady && nodeId !== failedRegular(snapshot, role)),
    )
    .filter(({ nodeId, rank }) => rank !== 'survivor' && !isInMaintenance(snapshot, nodeId));
  return [...Map.groupBy(unready, ({ nodeId }) => nodeId)].map(([id, [first]]): NewAlarm => {
    const { name } = nodeIn(snapshot, id);
    return {
      code: 'standby-unready',
      severity: 'warning',
      subject: { type: 'node', id, name },
      message: `The standby ${name} is not ready: ${first?.reason ?? ''}`,
      hint: 'Run "directorate-agent doctor" on the node to find the cause.',
    };
  });
}

function ofPaths(snapshot: RolesSnapshot): NewAlarm[] {
  const cuts = heartbeatViews(snapshot)
    .filter(({ verdict }) => verdict === 'path-cut' || verdict === 'cut-apart')
    .filter(({ from, to }) => !isInMaintenance(snapshot, from.nodeId) && !isInMaintenance(snapshot, to.nodeId));
  const [first, ...more] = cuts;
  if (first === undefined) return [];
  const others = more.length === 0 ? '' : ` ${cuts.length} directions between nodes are affected.`;
  const message = `${first.from.name} does not hear ${first.to.name} at ${deadPaths(first.beats).join(', ')}.${others}`;
  const hint = 'Check cables, switch ports and firewalls. "directorate redundancy heartbeats" shows each path.';
  return [{ code: 'heartbeat-path', severity: 'warning', subject: REDUNDANCY, message, hint }];
}
