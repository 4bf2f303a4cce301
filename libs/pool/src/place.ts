import { protocolsOf, type DrainMode } from '#libs/domain';
import type { Link } from './chain.js';
import type { Member } from './members.js';
import type { PoolStateDecision } from './pool-state.js';
import type { Share } from './share.js';
import type { PoolInput } from './types.js';

/** A real server's entry in the kernel's table. A null weight means that it is not in the table. */
export interface Placement {
  readonly weight: number | null;
  /** An admin removed the server, so it is not kept even if it is the last server of the service. */
  readonly isRemovedByAdmin: boolean;
  readonly links: readonly Link[];
}

const DRAIN_TEXTS: Readonly<Record<DrainMode, string>> = {
  graceful: 'Draining gracefully: no new clients, and persistent clients stay until they expire.',
  firm: 'Draining firmly: no new connections, and persistent clients move on their next connection.',
  immediate: 'Draining immediately: removed from the table, and its connections are cut.',
};

/** Places one real server according to its admin state, the pool's state and its share, in that order of priority. */
export function place(
  input: PoolInput,
  member: Member,
  poolState: PoolStateDecision,
  share: Share | undefined,
): Placement {
  const { server } = member;
  const { adminState, drainMode, config } = server;
  if (adminState === 'disabled') {
    return byAdmin(null, true, {
      stage: 'admin',
      what: 'disabled',
      text: 'Disabled by an admin and removed from the table.',
    });
  }
  if (adminState === 'drain') {
    const isReleased = input.released.has(server.id);
    if (isReleased && drainMode !== 'immediate') {
      const text = 'The drain deadline has passed: removed from the table, and its remaining connections are cut.';
      return byAdmin(null, true, { stage: 'drain', what: 'released', text });
    }
    const link: Link = { stage: 'drain', what: drainMode, text: DRAIN_TEXTS[drainMode] };
    if (drainMode === 'immediate') return byAdmin(null, true, link);
    return byAdmin(member.health.state === 'down' ? outWeight(input, member) : 0, false, link);
  }
  const enabled = enabledLink(input, member);
  const pool = poolLink(poolState, member);
  if (share !== undefined)
    return { weight: share.weight, isRemovedByAdmin: false, links: [enabled, pool, ...share.links] };
  if (config.weight === 0 && member.isHealthy && poolState.state === 'serving') return byAdmin(0, false, enabled);
  return { weight: outWeight(input, member), isRemovedByAdmin: false, links: [enabled, pool] };
}

function enabledLink({ service }: PoolInput, { server: { id, config } }: Member): Link {
  const waits = service.awaited?.find((one) => one.id === id);
  if (waits === undefined || config.weight > 0) {
    return { stage: 'admin', what: 'enabled', text: `Enabled with weight ${config.weight}.` };
  }
  const text = `Enabled with weight ${waits.weight}, but kept at 0 until ${waits.node} is ready for the traffic.`;
  return { stage: 'admin', what: 'awaited', text };
}

const byAdmin = (weight: number | null, isRemovedByAdmin: boolean, link: Link): Placement => ({
  weight,
  isRemovedByAdmin,
  links: [link],
});

/**
 * Returns the weight of a server that must not get traffic, which is normally 0. Returns null, which removes the server
 * from the table, if the service removes failed servers, or if persistence templates would still send clients to the
 * server. A server of unknown health that is in the table stays there.
 */
function outWeight({ service, expiresQuiescentTemplates }: PoolInput, { health, present }: Member): 0 | null {
  if (health.state === 'unknown' && present !== undefined) return 0;
  const holdsClients = service.config.persistence !== null && !expiresQuiescentTemplates;
  return isRemovedOnFailure(service, health) || holdsClients ? null : 0;
}

function isRemovedOnFailure(service: PoolInput['service'], { isHostSilent }: Member['health']): boolean {
  const { onFailure } = service.health;
  if (onFailure === 'auto') return isHostSilent === true || protocolsOf(service).join() === 'udp';
  return onFailure === 'remove';
}

function poolLink({ state, reason }: PoolStateDecision, { isHealthy }: Member): Link {
  const what = `${state}-${isHealthy ? 'healthy' : 'dead'}`;
  return { stage: 'pool', what, text: `${reason}.` };
}

/** Explains the server's kernel weight, and why it differs from the configured weight. */
export function weightLink(member: Member, weight: number | null, scale: number, isLast: boolean): Link {
  const wanted = member.server.config.weight;
  const link = (what: string, text: string): Link => ({ stage: 'weight', what, text });
  if (weight === null) return link('out', 'Not in the table, so it gets no connections.');
  if (isLast) {
    return link('last', 'Weight 0 and kept in the table, because a service is never left without any server.');
  }
  if (weight === 0) return link('quiescent', 'Weight 0: no new connections, but existing connections continue.');
  if (scale === 1 && weight === wanted) return link('wanted', `Weight ${weight}, as configured.`);
  const full = wanted * scale;
  const because = scale === 1 ? '' : ` (${wanted} × ${scale}, so that weights can move in fine steps)`;
  return link(weight === full ? 'wanted' : 'moved', `Weight ${weight} of ${full}${because}.`);
}
