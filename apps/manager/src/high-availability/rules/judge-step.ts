import { DomainError } from '#libs/errors';
import type { ServiceCondition } from '../../databases/status/service-conditions.js';
import { livingPair } from '../../fleet/cluster/manager-pair.js';
import { replicaStatus } from '../../storage/stores/replica-status.js';
import { livingReplica, type Replica } from '../../storage/model/replica.js';
import { type Facts, findNode } from './facts.js';
import {
  judgeDetour,
  judgeMailAddress,
  judgeMailReturned,
  judgeNoDetour,
  judgeSiteAddresses,
  judgeSitesMoved,
} from './judge-addresses.js';
import { judgeOverlay, judgeOverlayServers, judgePanel, judgeProviders } from './judge-overlay.js';
import { judgeDrained, judgeNotServing, judgeServing } from './judge-serving.js';
import { findLinkEnds } from './link-ends.js';
import { findLossObstacles } from './obstacles.js';
import { whyDirectorsUnready, whyRoleUnready, whyUnready } from './readiness.js';
import type { Goal } from './run.js';
import { act, addRoles, assertPresent, getNode, type Situation, type Verdict, waitFor } from './verdict.js';

type Judges = { readonly [Kind in Goal['kind']]: (situation: Situation, goal: Goal & { kind: Kind }) => Verdict };

const findReplica = ({ stores }: Facts, storeId: string): Replica | null =>
  livingReplica(
    assertPresent(
      stores.find(({ id }) => id === storeId),
      'The store',
    ),
  );

const getDatabase = ({ databases }: Facts, serviceId: string): ServiceCondition =>
  assertPresent(
    databases.find(({ service }) => service.id === serviceId),
    'A database service',
  );

const waitForRole = ({ roles }: Facts, roleId: string): Verdict =>
  waitFor(whyRoleUnready(roles.find(({ id }) => id === roleId)));

function addReplica({ facts, firstId, secondId }: Situation, goal: Goal & { kind: 'replica' }): Verdict {
  const { storeId, address, device, network } = goal;
  const replica = { nodeId: secondId, address, device };
  if (network === undefined) return act({ kind: 'set-replica', storeId, replica });
  // The ends are found again, because the cable may have been unplugged or renumbered since the run was planned.
  const ends = findLinkEnds(network, getNode(facts, firstId), getNode(facts, secondId));
  if ('fault' in ends) return waitFor(ends.fault);
  return act({ kind: 'set-replica', storeId, replica: { ...replica, linkAddress: ends.second.address } });
}

const JUDGES: Judges = {
  joined({ facts }, goal) {
    const node = findNode(facts, goal.nodeId);
    if (node === undefined) return act({ ...goal, kind: 'join' });
    if (node.report === null || (node.sections ?? []).length === 0)
      return waitFor(`${node.name} has not reported yet.`);
    return goal.role === 'witness' ? addRoles(node, ['witness']) : null;
  },

  packages({ facts, hasActed }, { nodeId, sets }) {
    if (!hasActed) return act({ kind: 'install', nodeId, sets });
    if (!sets.includes('voter')) return null;
    // The voters are chosen by what the nodes report.
    const { name, report } = getNode(facts, nodeId);
    return waitFor(report?.hasEtcd === true ? null : `${name} has not reported its new packages yet.`);
  },

  overlay: (situation, { network }) => judgeOverlay(situation, network),
  'overlay-servers': judgeOverlayServers,
  providers: (situation, { addresses }) => judgeProviders(situation, addresses),
  panel: (situation, { address }) => judgePanel(situation, address),

  detour: judgeDetour,
  'no-detour': judgeNoDetour,
  'site-addresses': (situation, { addresses }) => judgeSiteAddresses(situation, addresses),
  'sites-moved': (situation, { moves }) => judgeSitesMoved(situation, moves),
  'mail-address': (situation, { address }) => judgeMailAddress(situation, address),
  'mail-returned': judgeMailReturned,

  tolerance: ({ facts }, { seconds }) =>
    facts.outageToleranceSeconds === seconds ? null : act({ kind: 'set-tolerance', seconds }),

  'tie-breaker': ({ facts: { tieBreaker } }, { address }) =>
    tieBreaker?.routerAddress === address ? waitFor(tieBreaker.troubles[0]) : act({ kind: 'set-tie-breaker', address }),

  'manager-pair'({ facts }, { address }) {
    const pair = livingPair(facts);
    if (pair === null) return act({ kind: 'pair-managers', address });
    return waitForRole(facts, pair.id) ?? waitFor(pair.phase === 'running' ? null : 'The manager is restarting.');
  },

  roles: ({ facts, firstId, secondId }, { roles }) =>
    addRoles(getNode(facts, firstId), roles) ?? addRoles(getNode(facts, secondId), roles),

  'director-pair'({ facts }, goal) {
    const { failover } = facts;
    const advertMilliseconds = goal.advertMilliseconds ?? failover.advertMilliseconds;
    if (failover.isEnabled && failover.advertMilliseconds === advertMilliseconds)
      return waitFor(whyDirectorsUnready(facts));
    return act({ kind: 'pair-directors', advertMilliseconds });
  },

  serving: (situation, { nodeId, roles }) => judgeServing(situation, nodeId, roles),
  drained: judgeDrained,
  'not-serving': judgeNotServing,

  replica(situation, goal) {
    const replica = findReplica(situation.facts, goal.storeId);
    if (replica === null) return addReplica(situation, goal);
    const { state, reason } = replicaStatus(replica, situation.facts.nodes);
    return waitFor(state === 'syncing' || state === 'in-sync' ? null : reason);
  },

  'replica-in-sync'({ facts }, { storeId }) {
    const replica = assertPresent(findReplica(facts, storeId) ?? undefined, 'The replica');
    const { state, reason, syncPercent } = replicaStatus(replica, facts.nodes);
    if (syncPercent !== null) return { waitsFor: `${reason} ${syncPercent} % are done.`, progress: syncPercent };
    return waitFor(state === 'in-sync' ? null : reason);
  },

  'database-pair'({ facts }, { serviceId, address }) {
    const { service, state, reason } = getDatabase(facts, serviceId);
    if (service.spec.standbyNodeId === null) return act({ kind: 'pair-database', serviceId, address });
    return waitFor(state === 'up' ? null : reason) ?? waitForRole(facts, serviceId);
  },

  'director-drill': (situation) =>
    situation.hasActed || situation.facts.failover.groups.length === 0
      ? null
      : (waitFor(whyUnready(situation)) ?? act({ kind: 'drill-directors' })),

  // The outcome is read from the role, because the manager that ordered its own drill may not have stored that.
  'role-drill'(situation, { address }) {
    const role = assertPresent(
      situation.facts.roles.find(({ addresses }) => addresses.includes(address)),
      'A writer role',
    );
    const { lastDrill, move } = role;
    if (move !== null) return waitFor(whyRoleUnready(role));
    if (lastDrill === null || lastDrill.at < (situation.step.startedAt ?? ''))
      return waitFor(whyUnready(situation)) ?? act({ kind: 'drill-role', role });
    if (lastDrill.failure !== null) throw new DomainError('command-failed', lastDrill.failure);
    return null;
  },

  ready: (situation) => waitFor(whyUnready(situation)),

  'no-replica'({ facts }, { storeId }) {
    const replica = findReplica(facts, storeId);
    if (replica?.phase === 'wanted') return act({ kind: 'set-replica', storeId, replica: null });
    return replica && waitFor(replicaStatus(replica, facts.nodes).reason);
  },

  'no-database-standby'({ facts }, { serviceId }) {
    const { service, state, reason } = getDatabase(facts, serviceId);
    if (service.spec.standbyNodeId !== null) return act({ kind: 'unpair-database', serviceId });
    return waitFor(state === 'up' ? null : reason);
  },

  'no-manager-pair'({ facts }) {
    const pair = livingPair(facts);
    return pair && (pair.phase === 'ending' ? waitFor('The manager is restarting.') : act({ kind: 'unpair-managers' }));
  },

  removed({ facts }, { nodeId }) {
    const node = findNode(facts, nodeId);
    return node === undefined ? null : act({ kind: 'remove-node', nodeId, name: node.name });
  },
};

/** A run can be resumed long after it was planned. The node that it replaces may have the newest data again by then. */
function whyLostNodeIsNeeded({ facts, steps, firstId }: Situation): string | undefined {
  const [lostId] = steps.flatMap(({ goal, isDone }) => (goal.kind === 'removed' && isDone !== true ? goal.nodeId : []));
  const lost = findNode(facts, lostId);
  return lost && findLossObstacles(facts, getNode(facts, firstId), lost)[0];
}

/** Compares the cluster with the goal of a step. Throws a `DomainError` if the step cannot succeed any more. */
export function judgeStep(situation: Situation): Verdict {
  const { goal } = situation.step;
  const judge = JUDGES[goal.kind] as (situation: Situation, goal: Goal) => Verdict;
  const verdict = judge(situation, goal);
  return verdict !== null && 'action' in verdict ? (waitFor(whyLostNodeIsNeeded(situation)) ?? verdict) : verdict;
}
