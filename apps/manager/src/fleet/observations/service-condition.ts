import type { DirectorVirtualService, MachineReport, ObservedPool, ObservedVirtualService } from '#libs/contracts';
import type { VirtualServiceConfig } from '#libs/domain';
import { formatKey } from '#libs/ipvs';
import { counted } from '#libs/pool';
import { endSentence } from '../../platform/common/end-sentence.js';
import type { Condition } from './machine-condition.js';
import { addressFailure, type NodeTrouble, waitText } from './node-part.js';
import { serversIn } from './report-index.js';
import { type ServerCondition, serverCondition, type Standing } from './server-condition.js';

export interface ServiceCondition extends Condition {
  readonly activeConnections: number;
  readonly pool: ObservedPool | null;
  /** The service's configuration in the kernel. */
  readonly kernel: VirtualServiceConfig | null;
  readonly servers: readonly ServerCondition[];
  /** Part of the service is not in the kernel yet, or is waiting for its first health check. */
  readonly isAwaited: boolean;
}

/** Context for a service's state, in addition to what its director reports about it. */
export interface ServiceContext {
  readonly directorName: string;
  /** The steps that failed on the director. */
  readonly failures: MachineReport['failures'];
  /** A change of the service is still being applied. */
  readonly isYoung: boolean;
  /** The service was just changed, so its health checks may have no results yet. */
  readonly isNew: boolean;
  /** Nodes that are not reporting or whose network setup failed, by id. */
  readonly troubles: ReadonlyMap<string, NodeTrouble>;
}

/**
 * Computes a service's state from its director's fresh report. Every server that should get traffic is counted, even if
 * the server is missing from the report.
 */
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
      const pending = `${directorName} does not have it yet.`;
      return { ...known, state: 'unknown', isAwaited: true, reason: `Being applied: ${pending}`, pending };
    }
    const why = refusal === null ? '' : ` ${refusal.message}`;
    return { ...known, state: 'down', isAwaited: false, reason: `Not active on ${directorName}.${why}` };
  }
  if (observed.presence === 'foreign') {
    const reason = `The kernel of ${directorName} already has this service, created outside Directorate. Adopt it, or remove it there.`;
    return { ...known, state: 'down', isAwaited: false, reason };
  }
  const unreachable = addressFailure(failures, desired);
  if (unreachable !== null) {
    const reason = `${directorName} could not add the virtual IP: ${unreachable}`;
    return { ...known, state: 'down', isAwaited: false, reason };
  }
  const expected = servers.filter(
    ({ desired: wanted, adminState }) => adminState === 'enabled' && (wanted?.weight ?? 0) > 0,
  );
  const isAwaited = expected.some(({ standing }) => standing === 'awaited');
  const { state, reason, lasting, pending } = rollUp(expected, servers.length - expected.length, pool);
  const complete = (text: string): string => [text, ...sorryWaits(desired, troubles)].join(' ');
  return {
    ...known,
    isAwaited,
    state,
    reason: complete(reason),
    lasting: lasting && complete(lasting),
    pending: pending && complete(pending),
  };
}

/** Describes the sorry servers that are not ready to serve. */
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

const PANIC = 'Traffic is still sent to failing servers, in case the checks are wrong.';
const CACHED_PAGES = 'Visitors get only the pages that are in the page cache.';

type Judged = Pick<ServerCondition, 'standing' | 'reason' | 'lasting' | 'pending'>;

/**
 * Derives the state of the service as its visitors experience it. The state depends on the servers that should get
 * traffic or, while the sorry servers are in use, on those.
 */
function rollUp(expected: readonly Judged[], resting: number, pool: ObservedPool | null): Condition {
  if (pool?.state === 'sorry') {
    return { state: 'degraded', reason: `Visitors get a sorry server, not the service. ${endSentence(pool.reason)}` };
  }
  if (expected.length === 0) return { state: 'down', reason: 'No real server is set to accept new connections.' };
  const filterByStanding = (...standings: Standing[]): readonly Judged[] =>
    expected.filter(({ standing }) => standings.includes(standing));
  const [serving, bad, awaited] = [
    filterByStanding('answers', 'unchecked'),
    filterByStanding('failing', 'unknown'),
    filterByStanding('awaited'),
  ];
  const inUse = countsText(
    expected.length,
    filterByStanding('answers').length,
    filterByStanding('unchecked').length,
    awaited.length,
  );
  const counts =
    resting === 0 ? inUse : withResting(expected.length, resting, inUse, filterByStanding('answers').length);
  const first = filterByStanding('failing')[0] ?? bad[0];
  const fallback = pool?.servesCachedPages === true ? CACHED_PAGES : PANIC;
  const explain = (state: Condition['state'], summary: string): Condition => {
    const because = (why: string): string =>
      `${summary} ${pool?.state === 'panic' ? `${endSentence(why)} ${fallback}` : why}`;
    return { state, reason: because(first?.reason ?? ''), lasting: first?.lasting && because(first.lasting) };
  };
  if (serving.length === 0) {
    const undecided = awaited[0] ?? filterByStanding('unknown')[0];
    if (undecided !== undefined) return { state: 'unknown', reason: undecided.reason, pending: undecided.pending };
    return explain('down', 'No real server answers.');
  }
  return bad.length === 0 ? { state: 'up', reason: counts } : explain('degraded', counts);
}

/** Counts only checked servers as answering: `2 of 4 real servers answer, 1 is not checked.` */
function countsText(all: number, answering: number, unchecked: number, awaited: number): string {
  if (unchecked === all) return `${counted(all, 'real server')}, not checked.`;
  if (answering === all) return all === 1 ? 'Its real server answers.' : `All ${all} real servers answer.`;
  const are = (count: number): string => (count === 1 ? 'is' : 'are');
  const parts = [
    ...(answering === 0 ? [] : [`${answering} of ${all} real servers answer`]),
    ...(unchecked === 0
      ? []
      : [`${unchecked}${answering === 0 ? ` of ${all} real servers` : ''} ${are(unchecked)} not checked`]),
    ...(awaited === 0 ? [] : [`${awaited} ${are(awaited)} still being added`]),
  ];
  return `${parts.join(', ')}.`;
}

/** Also mentions drained, disabled and zero-weight servers, so that the numbers add up to the server list. */
function withResting(expected: number, resting: number, inUse: string, answering: number): string {
  const others = `${resting} more ${resting === 1 ? 'is' : 'are'} set to accept no new connections.`;
  if (answering < expected) return `${inUse} ${others}`;
  return `${counted(answering, 'real server')} ${answering === 1 ? 'answers' : 'answer'}. ${others}`;
}
