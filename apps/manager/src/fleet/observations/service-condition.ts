import type { DirectorVirtualService, MachineReport, ObservedPool, ObservedVirtualService } from '#libs/contracts';
import type { VirtualServiceConfig } from '#libs/domain';
import { formatKey } from '#libs/ipvs';
import { counted } from '#libs/pool';
import type { Condition } from './machine-condition.js';
import { addressFailure, type NodeTrouble, waitText } from './node-part.js';
import { serversIn } from './report-index.js';
import { type ServerCondition, serverCondition, type Standing } from './server-condition.js';

export interface ServiceCondition extends Condition {
  readonly activeConnections: number;
  readonly pool: ObservedPool | null;
  /** The service itself in the kernel. */
  readonly kernel: VirtualServiceConfig | null;
  readonly servers: readonly ServerCondition[];
  /** Something of it is still on its way into the kernel, or waits for its first check. */
  readonly isAwaited: boolean;
}

/** What decides about a service beside what its director sees of it. */
export interface ServiceContext {
  readonly directorName: string;
  /** What the director could not do. */
  readonly failures: MachineReport['failures'];
  /** A change of it is not everywhere yet. */
  readonly isYoung: boolean;
  /** It was changed a moment ago: checks may not have told anything yet. */
  readonly isNew: boolean;
  /** By id: nodes that are silent, or could not do their part. */
  readonly troubles: ReadonlyMap<string, NodeTrouble>;
}

/** How a service is by the fresh report of its director: the worst of what is expected, never the best of what is there. */
export function serviceCondition(
  desired: DirectorVirtualService,
  observed: ObservedVirtualService | null,
  context: ServiceContext,
): ServiceCondition {
  const { directorName, troubles, failures } = context;
  const refusal = failures.find(({ subject }) => subject === formatKey(desired.key)) ?? null;
  const isYoung = context.isYoung && refusal === null;
  const seen = serversIn(observed);
  const servers = desired.realServers.map((server) => {
    const trouble = server.nodeId === null ? null : (troubles.get(server.nodeId) ?? null);
    return serverCondition(server, seen(server), { service: desired, isYoung, isNew: context.isNew, trouble });
  });
  const activeConnections = servers.reduce((sum, server) => sum + server.activeConnections, 0);
  const pool = observed?.presence === 'ours' ? observed.pool : null;
  const known = { activeConnections, pool, kernel: observed?.config ?? null, servers };
  if (observed === null || observed.presence === 'missing') {
    if (isYoung) {
      const reason = `Being applied: ${directorName} does not have it yet.`;
      return { ...known, state: 'unknown', isAwaited: true, reason };
    }
    const why = refusal === null ? '' : ` ${refusal.message}`;
    return { ...known, state: 'down', isAwaited: false, reason: `Not active on ${directorName}.${why}` };
  }
  if (observed.presence === 'foreign') {
    const reason = `The kernel of ${directorName} has this service already, made by somebody else; adopt or remove it there.`;
    return { ...known, state: 'down', isAwaited: false, reason };
  }
  const unreachable = addressFailure(failures, desired);
  if (unreachable !== null) {
    const reason = `${directorName} has not got its address: ${unreachable}`;
    return { ...known, state: 'down', isAwaited: false, reason };
  }
  const expected = servers.filter(
    ({ desired: wanted, adminState }) => adminState === 'enabled' && (wanted?.weight ?? 0) > 0,
  );
  const isAwaited = expected.some(({ standing }) => standing === 'awaited');
  const { reason, ...condition } = rollUp(expected, servers.length - expected.length, pool);
  return { ...known, isAwaited, ...condition, reason: [reason, ...sorryWaits(desired, troubles)].join(' ') };
}

/** Sorry servers that would be no help now. */
function sorryWaits(
  { awaited = [], realServers }: DirectorVirtualService,
  troubles: ReadonlyMap<string, NodeTrouble>,
): string[] {
  const own = new Set(realServers.map(({ id }) => id));
  const troubleOf = (node: string): NodeTrouble | null =>
    [...troubles.values()].find(({ name }) => name === node) ?? null;
  return awaited
    .filter(({ id }) => !own.has(id))
    .map(({ node }) => `Its sorry server is not ready: ${waitText(node, troubleOf(node))}`);
}

const PANIC = 'Traffic is still sent to all of them, in case the checks are wrong.';

type Judged = Pick<ServerCondition, 'standing' | 'reason'>;

/** What a visitor gets: from the servers that are expected to serve, or from those that stand in for them. */
function rollUp(expected: readonly Judged[], resting: number, pool: ObservedPool | null): Condition {
  if (pool?.state === 'sorry') {
    return { state: 'degraded', reason: `Visitors get a sorry server, not the service. ${sentence(pool.reason)}` };
  }
  if (expected.length === 0) return { state: 'down', reason: 'No real server may take new connections.' };
  const of = (...standings: Standing[]): readonly Judged[] =>
    expected.filter(({ standing }) => standings.includes(standing));
  const [serving, bad, awaited] = [of('answers', 'unchecked'), of('failing', 'unknown'), of('awaited')];
  const inUse = countsText(expected.length, of('answers').length, of('unchecked').length, awaited.length);
  const counts = resting === 0 ? inUse : withResting(expected.length, resting, inUse, of('answers').length);
  const first = of('failing')[0]?.reason ?? bad[0]?.reason ?? '';
  const why = pool?.state === 'panic' ? `${sentence(first)} ${PANIC}` : first;
  if (serving.length === 0) {
    const undecided = awaited[0] ?? of('unknown')[0];
    if (undecided !== undefined) return { state: 'unknown', reason: undecided.reason };
    return { state: 'down', reason: `No real server answers. ${why}` };
  }
  return bad.length === 0 ? { state: 'up', reason: counts } : { state: 'degraded', reason: `${counts} ${why}` };
}

/** Only those that were asked answer: `2 of 4 real servers answer, 1 is not checked.` */
function countsText(all: number, answering: number, unchecked: number, awaited: number): string {
  if (unchecked === all) return `${counted(all, 'real server')}, not checked.`;
  if (answering === all) return all === 1 ? 'Its real server answers.' : `All ${all} real servers answer.`;
  const are = (count: number): string => (count === 1 ? 'is' : 'are');
  const parts = [
    ...(answering === 0 ? [] : [`${answering} of ${all} real servers answer`]),
    ...(unchecked === 0
      ? []
      : [`${unchecked}${answering === 0 ? ` of ${all} real servers` : ''} ${are(unchecked)} not checked`]),
    ...(awaited === 0 ? [] : [`${awaited} ${are(awaited)} on the way`]),
  ];
  return `${parts.join(', ')}.`;
}

/** Names those that are drained, disabled or without weight too, so that the figures add up to the list of servers. */
function withResting(expected: number, resting: number, inUse: string, answering: number): string {
  const others = `${resting} more ${resting === 1 ? 'is' : 'are'} set to take no new connections.`;
  if (answering < expected) return `${inUse} ${others}`;
  return `${counted(answering, 'real server')} ${answering === 1 ? 'answers' : 'answer'}. ${others}`;
}

const sentence = (text: string): string => (text === '' || /[.!?…]$/.test(text) ? text : `${text}.`);
