import { transportOf, type DirectorRealServer, type HealthCheckSpec, asksPort } from '#libs/contracts';
import { entranceOf, type IpvsRealServer, type NamedService } from '#libs/domain';
import { formatEndpoint } from '#libs/ipvs';
import type { PoolMemory, ServerMemory } from './memory.js';
import { clause, timeOfDay } from './texts.js';
import type { PassiveEjection, PoolInput, ServerHealth } from './types.js';

/** The state of one real server, before the pool as a whole is evaluated. */
export interface Member {
  readonly server: DirectorRealServer;
  readonly endpoint: string;
  readonly health: ServerHealth;
  /** The server's current entry in the kernel's table. */
  readonly present: IpvsRealServer | undefined;
  /** The server's state from the previous decision. Undefined if its endpoint has changed since. */
  readonly last: ServerMemory | undefined;
  /** The server is enabled and has a weight, so it counts towards quorum, watermarks and the panic threshold. */
  readonly isEligible: boolean;
  readonly isHealthy: boolean;
  /** The server is not healthy, but still answers with the pages in its cache. */
  readonly servesCachedPages?: boolean;
  /** Explains the conclusion from the probes. `what` stays the same while the state does. */
  readonly outcome: { readonly what: string; readonly text: string };
}

const NOBODY_ASKS: ServerHealth = {
  state: 'unchecked',
  reason: 'this server has no health check',
  since: new Date(0).toISOString(),
  checks: [],
};
const NOT_ASKED_YET: ServerHealth = { ...NOBODY_ASKS, state: 'unknown', reason: 'not probed yet' };

/** Returns the known health, or the reason why there is none. A check without a port to probe never has a result. */
export function healthOf(
  known: ReadonlyMap<string, ServerHealth>,
  { id, port }: { readonly id: string; readonly port: number },
  checks: readonly HealthCheckSpec[],
  service: NamedService,
): ServerHealth {
  const seen = known.get(id);
  if (seen !== undefined) return seen;
  const hasPort = (check: HealthCheckSpec): boolean =>
    port !== 0 || check.port !== null || entranceOf(service, transportOf(check)) !== null;
  return checks.some((check) => !asksPort(check) || hasPort(check)) ? NOT_ASKED_YET : NOBODY_ASKS;
}

/**
 * Returns how many healthy servers passive checks must leave: at least one, and enough to meet the panic threshold.
 */
export function leastHealthy(total: number, panicPercent: number): number {
  return Math.max(1, Math.ceil((total * panicPercent) / 100));
}

/** Evaluates each real server on its own to find which may receive traffic. */
export function membersOf(input: PoolInput, memory: PoolMemory | null): Member[] {
  const { service, kernel } = input;
  const present = new Map(kernel?.realServers.map((server) => [formatEndpoint(server), server]));
  const members = service.realServers.map((server): Member => {
    const endpoint = formatEndpoint(server);
    const last = memory?.servers[server.id];
    const seen = {
      server,
      endpoint,
      health: healthOf(input.health, server, service.health.checks, service),
      present: present.get(endpoint),
      last: last?.endpoint === endpoint ? last : undefined,
      isEligible: server.adminState === 'enabled' && server.config.weight > 0,
    };
    return { ...seen, ...probed(seen, input) };
  });
  return withEjections(members, input);
}

type Seen = Omit<Member, keyof HealthDecision>;
type HealthDecision = Pick<Member, 'isHealthy' | 'servesCachedPages' | 'outcome'>;

const cachedOnly = (what: 'cached' | 'unknown-cached', text: string): HealthDecision => ({
  isHealthy: false,
  servesCachedPages: true,
  outcome: { what, text },
});

function probed(seen: Seen, input: PoolInput): HealthDecision {
  const { state, reason } = seen.health;
  switch (state) {
    case 'unchecked':
      return { isHealthy: true, outcome: { what: 'unchecked', text: 'Counts as healthy, because nothing checks it.' } };
    case 'up':
      return { isHealthy: true, outcome: { what: 'up', text: `Counts as healthy: ${clause(reason)}.` } };
    case 'down':
      if (seen.health.servesCachedPages === true)
        return cachedOnly('cached', `Counts as down, but is used if no server is healthy: ${clause(reason)}.`);
      return { isHealthy: false, outcome: { what: 'down', text: `Counts as down: ${clause(reason)}.` } };
    case 'unknown':
      return unproven(seen, input);
  }
}

/**
 * Decides whether a server that has no check result yet counts as healthy. If the kernel's table still matches the
 * previous decision, that decision stands. Otherwise the server's weight in the kernel decides. As a result, an agent
 * restart neither revives a failed server nor removes a healthy server.
 */
function unproven({ present, last }: Seen, { kernel }: PoolInput): HealthDecision {
  const judged = (isHealthy: boolean, why: string): HealthDecision => ({
    isHealthy,
    outcome: { what: `unknown-${isHealthy ? 'in' : 'out'}`, text: `No result yet: ${why}.` },
  });
  if (kernel === null) return judged(true, 'the service is new, so the server gets traffic until a check fails');
  const lastOutcome = lastProbeOutcome(last);
  if (lastOutcome === 'unknown-in') return judged(true, 'the server gets traffic until a check fails');
  if (lastOutcome === 'unknown-out') return judged(false, 'the server gets no traffic until a check passes');
  if (
    lastOutcome === 'unknown-cached' ||
    (lastOutcome === 'cached' && last?.weight === (present?.config.weight ?? null))
  )
    return cachedOnly('unknown-cached', 'No result yet: the server served only cached pages before the agent started.');
  if (present !== undefined) {
    const { weight } = present.config;
    if (last?.weight === weight) {
      const was = last.isHealthy ? 'healthy' : 'down';
      return judged(
        last.isHealthy,
        `the server was ${was} before the agent started, and its kernel weight is unchanged`,
      );
    }
    return judged(weight > 0, `the server keeps the state that its kernel weight of ${weight} implies`);
  }
  const othersServe = kernel.realServers.some(({ config }) => config.weight > 0);
  return othersServe
    ? judged(false, 'other servers are available, so this one gets no traffic until a check passes')
    : judged(true, 'no other server is available, so this one gets traffic until a check fails');
}

/**
 * Ejects servers that fail passive checks, but never so many that the pool enters panic mode, in which it ignores
 * health and uses all servers.
 */
function withEjections(members: readonly Member[], { ejected, nowMs, service }: PoolInput): Member[] {
  const eligible = members.filter(({ isEligible }) => isEligible);
  const healthy = eligible.filter(({ isHealthy }) => isHealthy).length;
  let allowed = healthy - leastHealthy(eligible.length, service.pool.panicPercent);
  return members.map((member) => {
    const ejection = activeEjection(ejected, member.server.id, nowMs);
    if (ejection === null || !member.isHealthy || !member.isEligible) return member;
    if (allowed <= 0) {
      const text = `Fails the passive check (${clause(ejection.reason)}), but stays because too few other servers are healthy.`;
      return { ...member, outcome: passiveOutcome(member, 'ejection-refused', text) };
    }
    allowed -= 1;
    const text = `Taken out until ${timeOfDay(ejection.untilMs)}: ${clause(ejection.reason)}.`;
    return { ...member, isHealthy: false, outcome: passiveOutcome(member, 'ejected', text) };
  });
}

/**
 * Appends the result of the passive check to that of the probes, as in `unknown-in+ejected`. The next decision needs the
 * first part if the server still has no probe result.
 */
function passiveOutcome({ outcome }: Member, what: string, text: string): Member['outcome'] {
  return { what: `${outcome.what}+${what}`, text };
}

/** Returns what the previous decision concluded from the probes alone. */
function lastProbeOutcome(last: ServerMemory | undefined): string | undefined {
  return last?.stages['rise-fall']?.what.split('+')[0];
}

export function activeEjection(
  ejected: ReadonlyMap<string, PassiveEjection>,
  id: string,
  nowMs: number,
): PassiveEjection | null {
  const ejection = ejected.get(id);
  return ejection !== undefined && ejection.untilMs > nowMs ? ejection : null;
}
