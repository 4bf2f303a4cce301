import type { DirectorRealServer, DirectorVirtualService, ObservedRealServer } from '#libs/contracts';
import { counted, type LeftOver, leftOver } from '#libs/pool';
import { usageOf } from './connections.js';
import type { Condition } from './machine-condition.js';
import { type NodeTrouble, partFailure, waitText } from './node-part.js';
import type { RealServerStatus } from './observed-status.js';

/**
 * How a real server counts towards its service's state. `unchecked` has no health check; `awaited` has a change in
 * progress.
 */
export type Standing = 'answers' | 'unchecked' | 'awaited' | 'unknown' | 'failing';

export interface ServerCondition extends Omit<RealServerStatus, 'at' | 'fresh'>, Condition {
  readonly standing: Standing;
}

/** Context for a real server that its director's report does not contain. */
export interface ServerContext {
  readonly service: DirectorVirtualService;
  /** The service was just changed and the change is still being applied, so missing parts are expected. */
  readonly isYoung: boolean;
  /** The service was just changed, so its health checks may have no results yet. */
  readonly isNew: boolean;
  readonly trouble: NodeTrouble | null;
}

interface Judged extends Condition {
  readonly answer?: string | undefined;
  readonly standing: Standing;
}

export function serverCondition(
  desired: DirectorRealServer,
  seen: ObservedRealServer | null,
  context: ServerContext,
): ServerCondition {
  const { config, adminState } = desired;
  const { state, reason, lasting, pending, answer, standing } = judge(desired, seen, context);
  const weight = adminState === 'drain' ? 0 : (waitOf(desired, context.service)?.weight ?? config.weight);
  return {
    id: desired.id,
    adminState: desired.adminState,
    desired: adminState === 'disabled' ? null : { ...config, weight },
    kernel: seen?.config ?? null,
    activeConnections: seen?.activeConnections ?? 0,
    inactiveConnections: seen?.inactiveConnections ?? 0,
    persistentConnections: seen?.persistentConnections ?? 0,
    causes: seen?.causes ?? [],
    isAsDecided: seen?.isAsDecided === true,
    checks: seen?.checks ?? [],
    drain: seen?.drain ?? null,
    since: seen?.health?.since ?? null,
    state,
    reason,
    lasting,
    pending,
    answer,
    standing,
  };
}

/** Returns the node that must be ready before the server gets traffic or changes its method. Null if there is none. */
const waitOf = (
  { id }: Pick<DirectorRealServer, 'id'>,
  { awaited }: Pick<DirectorVirtualService, 'awaited'>,
): NonNullable<DirectorVirtualService['awaited']>[number] | null => awaited?.find((one) => one.id === id) ?? null;

const failing = (reason: string): Judged => ({ state: 'down', standing: 'failing', reason });

/**
 * Puts the server's address and port at the front of a health check result. Most results already contain them elsewhere
 * in the text; they are then moved, so that they appear only once.
 */
function withPlace(place: string, result: string): string {
  if (result.startsWith(place) || result.includes(`${place} port `)) return result;
  return `${place}: ${result.replace(`: ${place}`, '').replace(` from ${place}`, '')}`;
}

function judge(desired: DirectorRealServer, seen: ObservedRealServer | null, context: ServerContext): Judged {
  const { service, isYoung, isNew, trouble } = context;
  // Port 0 stands for all ports of the service. The result of a check then names the port that was checked.
  const place = desired.port === 0 ? desired.address : `${desired.address} port ${desired.port}`;
  const missing = (reason: string): Judged =>
    isYoung
      ? { state: 'unknown', standing: 'awaited', reason: `Being applied: ${reason}`, pending: reason }
      : failing(reason);
  if (desired.adminState === 'disabled') return failing('Disabled by the admin.');
  const waits = waitOf(desired, service);
  if (waits !== null && desired.config.weight === 0) {
    const reason = waitText(waits.node, trouble);
    return isYoung && trouble === null ? { state: 'unknown', standing: 'awaited', reason } : failing(reason);
  }
  if (seen === null) return missing(`${place} is not in the IPVS table.`);
  const { health } = seen;
  if (health?.state === 'down') {
    const lasting = withPlace(place, seen.lastingReason ?? health.reason);
    return { state: 'down', standing: 'failing', reason: withPlace(place, health.reason), lasting };
  }
  if (desired.adminState === 'drain' && health?.state !== 'unknown') return drained(desired, seen, service);
  const fault = trouble === null ? null : partFailure(desired, service, trouble);
  if (fault !== null) return failing(fault);
  if (health?.state === 'unknown') {
    return { state: 'unknown', standing: isNew ? 'awaited' : 'unknown', reason: withPlace(place, health.reason) };
  }
  if (seen.config === null) return missing(`${place} is not in the kernel’s table.`);
  if (seen.config.weight === 0 && desired.config.weight > 0) {
    return missing(`${place} has weight 0 in the kernel and gets no new connections.`);
  }
  if (waits !== null) {
    return {
      state: 'up',
      standing: 'answers',
      reason: `Still using its previous settings. ${waitText(waits.node, trouble)}`,
    };
  }
  if (health?.state === 'up') return { state: 'up', standing: 'answers', reason: health.reason, answer: seen.answer };
  const silence = trouble?.silence ?? null;
  if (silence === null) return { state: 'up', standing: 'unchecked', reason: 'Not checked.' };
  return { state: 'unknown', standing: 'unknown', reason: `${place} has no health check, and ${silence}` };
}

function drained(desired: DirectorRealServer, seen: ObservedRealServer, { key }: DirectorVirtualService): Judged {
  const left = leftOver(usageOf(seen), key.kind === 'address' ? key.protocol : null, desired.drainMode);
  const reason = left.isEmpty ? 'Drained: no connections are left.' : `Draining: ${holdersText(left)} left.`;
  return { state: 'up', standing: 'answers', reason };
}

/** Returns a text such as `1 connection is` or `2 connections and 1 persistent client are`. */
function holdersText({ connections, clients }: LeftOver): string {
  const some = [
    ...(connections === 0 ? [] : [counted(connections, 'connection')]),
    ...(clients === 0 ? [] : [counted(clients, 'persistent client')]),
  ];
  return `${some.join(' and ')} ${connections + clients === 1 ? 'is' : 'are'}`;
}
