import type { ClusterFacts, NodeFacts } from './facts.js';
import { afterMoves, type ForeseenMove, foreseeMoves } from './foresee-moves.js';
import { explainInability, findOutages, isManual, needsMaintenance, rolesHeldBy } from './preparation.js';
import { isOpen, type RunKind, type RunTerms, type Step } from './run.js';
import { findOrderFault, hasVersion, newestManagerVersion } from './versions.js';

export interface RunRequest {
  readonly kind: RunKind;
  /** Null for the newest version. */
  readonly version: string | null;
  readonly terms: RunTerms;
}

export interface RunPlan {
  readonly version: string | null;
  readonly steps: readonly Step[];
  /** The reasons why the run cannot start. Outages are not among them, because an admin may accept those. */
  readonly obstacles: readonly string[];
}

interface Turn {
  readonly node: NodeFacts;
  readonly moves: readonly ForeseenMove[];
  /** Sort keys, most important first. The turn with the lowest ones comes next. */
  readonly costs: readonly number[];
}

/** Puts `cluster.nodes` in order, and predicts what each node hands over and what the cluster loses meanwhile. */
export function planRun(cluster: ClusterFacts, asked: RunRequest): RunPlan {
  const request = { ...asked, version: chooseVersion(cluster, asked) };
  const steps: Step[] = [];
  let pending = cluster.nodes.toSorted((a, b) => a.name.localeCompare(b.name, 'en', { numeric: true }));
  let foreseen = cluster;
  for (let turn = chooseTurn(foreseen, pending, request); turn; turn = chooseTurn(foreseen, pending, request)) {
    const step = planStep(foreseen, turn, request);
    steps.push(step);
    if (step.moves.length > 0) foreseen = afterMoves(foreseen, turn.moves);
    pending = pending.filter(({ id }) => id !== step.nodeId);
  }
  return { version: request.version, steps, obstacles: findObstacles(cluster, steps, request) };
}

/** Only the first manager may fetch whatever is newest. Any other node could get ahead of the managers that way. */
function chooseVersion(cluster: ClusterFacts, { kind, version }: RunRequest): string | null {
  if (kind === 'reboot' || version !== null) return version;
  const first = cluster.managers.find(({ isActive }) => !isActive) ?? cluster.managers[0];
  return cluster.nodes.some(({ id }) => id === first?.nodeId) ? null : newestManagerVersion(cluster);
}

function chooseTurn(cluster: ClusterFacts, pending: readonly NodeFacts[], { kind }: RunRequest): Turn | undefined {
  const pendingIds = pending.map(({ id }) => id);
  const turns = pending.map((node): Turn => {
    const laterIds = pendingIds.filter((id) => id !== node.id);
    const moves = foreseeMoves(cluster, node.id, laterIds);
    const manager = cluster.managers.find(({ nodeId }) => nodeId === node.id);
    const upgradeRank = manager === undefined ? 2 : Number(manager.isActive);
    const costs = [
      kind === 'upgrade' ? upgradeRank : 0,
      // A node in maintenance already counts as off, so its turn costs no further redundancy.
      Number(node.maintenance === null),
      // Whatever moves to a node whose turn is still to come has to move a second time.
      moves.filter(({ toId, returns }) => !returns && laterIds.includes(toId)).length,
      Number(manager?.isActive === true),
      moves.length,
    ];
    return { node, moves, costs };
  });
  const compare = (a: Turn, b: Turn): number =>
    a.costs.map((cost, index) => cost - (b.costs[index] ?? 0)).find((difference) => difference !== 0) ?? 0;
  return turns.sort(compare)[0];
}

function planStep(cluster: ClusterFacts, turn: Turn, { kind, version, terms }: RunRequest): Step {
  const { node } = turn;
  const runsManager = cluster.managers.some(({ nodeId }) => nodeId === node.id);
  const isSkipped = hasVersion(node, { runsManager }, version, cluster);
  const isDrained = !isSkipped && needsMaintenance(kind, node, rolesHeldBy(node.id, cluster));
  const moves = isDrained ? turn.moves : [];
  return {
    nodeId: node.id,
    name: node.name,
    runsManager,
    isManual: !isSkipped && node.report !== null && isManual(kind, terms, node),
    needsMaintenance: isDrained,
    moves: moves.map((move) => ({ kind: move.kind, name: move.name, to: move.to, returns: move.returns })),
    handBackRoleIds: moves.flatMap(({ id, isHandedBack }) => (isHandedBack ? id : [])),
    notes: isSkipped ? [] : listNotes(cluster, node, kind),
    outages: isSkipped ? [] : findOutages(kind, node, isDrained),
    phase: isSkipped ? 'skipped' : 'pending',
    since: null,
    detail: isSkipped ? `It already has version ${node.report?.version ?? ''}.` : null,
    knownTroubleKeys: null,
    before: null,
    orderId: null,
    healthySince: null,
  };
}

function listNotes({ managers }: ClusterFacts, node: NodeFacts, kind: RunKind): string[] {
  const inability = explainInability(kind, node);
  const isActiveManager = managers.some(({ nodeId, isActive }) => isActive && nodeId === node.id);
  return [
    ...(inability === null ? [] : [`${inability} The run prepares the node, and waits for you to ${kind} it.`]),
    ...(node.maintenance === 'admin' ? ['It is already in maintenance, and stays in maintenance afterwards.'] : []),
    ...(isActiveManager ? ['The panel and the API pause. The run continues when a manager is back.'] : []),
  ];
}

function findObstacles(cluster: ClusterFacts, steps: readonly Step[], { kind, version }: RunRequest): string[] {
  const silent = cluster.nodes.flatMap(({ name, report }) =>
    report === null ? `${name} is not reporting. Bring it back, or leave it out of the run.` : [],
  );
  if (kind === 'reboot') return silent;
  const open = steps.filter(isOpen);
  const ids = open.map(({ nodeId }) => nodeId);
  const faults = open.flatMap((step, index) => findOrderFault(step, version, cluster, ids.slice(0, index)) ?? []);
  const upgradedByApt = cluster.nodes.filter(({ id }) => open.some((step) => step.nodeId === id && !step.isManual));
  return [...silent, ...upgradedByApt.flatMap(explainHold), ...faults.slice(0, 1)];
}

function explainHold({ name, report }: NodeFacts): string[] {
  const held = report?.packages?.flatMap((one) => (one.isHeld === true ? one.name : [])) ?? [];
  if (held.length === 0) return [];
  return [`${name} has packages on hold. Run "apt-mark unhold ${held.join(' ')}" there, or leave it out of the run.`];
}
