import type { Schemas } from '#libs/api-client/browser';
import { pageOfAlarm, type AlarmPage } from '../../../ui/alarm-pages.js';
import { hasGoneSilent, type ObservedState, shownNodeState, shownState } from '../../../ui/shown-state.js';
import { inOrder } from '../../../ui/sorting.js';
import { type FailoverStatus, listFailoverNotices, listVoterNotices } from './failovers.js';

export interface Problem {
  readonly id: string;
  readonly name: string;
  readonly kind: 'service' | 'node' | 'alarm';
  readonly page?: AlarmPage | undefined;
  readonly state: ObservedState;
  readonly reason: string;
  readonly since: string | null;
  /** The sites and services that are unhealthy because of this problem. */
  readonly affected: readonly Affected[];
  /** How many further sites are affected. */
  readonly unnamedCount?: number;
  /** Other items of the same kind that have the same problem. */
  readonly alike: readonly Problem[];
}

export interface Affected {
  readonly id: string;
  readonly name: string;
  readonly kind: Problem['kind'] | 'site';
}

type Status = Pick<Schemas['NodeStatusView'], 'state' | 'reason' | 'since' | 'fresh'>;
type Service = Pick<Schemas['VirtualServiceView'], 'id' | 'name'> & {
  readonly spec: { readonly enabled: boolean };
  readonly status: Status & {
    readonly applying: object | null;
    readonly activeConnections: number;
    readonly directorId: string | null;
  };
  readonly realServers: readonly {
    readonly spec: Pick<Schemas['RealServerSpecView'], 'nodeId' | 'adminState'>;
    readonly status: Pick<Status, 'state' | 'fresh'>;
  }[];
};
type Node = Pick<Schemas['NodeView'], 'id' | 'name'> & {
  readonly spec: Pick<Schemas['NodeSpecView'], 'roles' | 'maintenance'>;
  readonly status: Status & Pick<Schemas['NodeStatusView'], 'connections' | 'at' | 'membership'>;
};
type Alarm = Pick<
  Schemas['AlarmView'],
  'id' | 'code' | 'message' | 'subject' | 'severity' | 'isOutage' | 'createdAt' | 'acknowledgedAt'
> &
  Partial<Pick<Schemas['AlarmView'], 'affectedSites'>>;

export interface Watched {
  readonly services: readonly Service[];
  readonly nodes: readonly Node[];
  readonly alarms: readonly Alarm[];
  readonly redundancy?: FailoverStatus | undefined;
}

const SEVERITY: Readonly<Record<ObservedState, number>> = { down: 3, unknown: 2, degraded: 1, up: 0 };
/**
 * Ranking weights. A problem that clients notice ranks above one that only admins see. Lost redundancy ranks above the
 * dead node that caused it, because it says what the next failure would cost.
 */
const KIND = { redundancy: 1600, service: 1000, director: 500, node: 100, alarm: 10 } as const;
const LOAD_CAP = 99;

interface Rated {
  readonly ailing: Problem;
  readonly impact: number;
  readonly weight: number;
  /** False if the item has no current report. Its reason then only says for how long, which differs between items. */
  readonly isFresh: boolean;
}

const shown = ({ state, fresh }: Pick<Status, 'state' | 'fresh'>): ObservedState => (fresh ? state : 'unknown');

/**
 * Returns the ID of the single node that causes a service's problem: its director if that has stopped reporting, or the
 * only node whose real servers are failing. Returns null for any other cause.
 */
function findCausingNode({ status, realServers }: Service): string | null {
  if (!status.fresh) return status.directorId;
  const failing = realServers.filter((server) => server.spec.adminState === 'enabled' && shown(server.status) !== 'up');
  const [first = null, ...others] = new Set(failing.map(({ spec }) => spec.nodeId));
  return others.length === 0 ? first : null;
}

/**
 * Merges each failing node and the services that it affects into one line. The line is ranked as high as its most
 * serious problem.
 */
function groupByNode(rated: readonly Rated[], culprits: ReadonlyMap<string, string>): Rated[] {
  const isOf = (machine: Rated, { ailing }: Rated): boolean => culprits.get(ailing.id) === machine.ailing.id;
  const machines = rated.filter(({ ailing }) => ailing.kind === 'node');
  const isGathered = (one: Rated): boolean => machines.some((machine) => isOf(machine, one));
  return rated
    .filter((one) => !isGathered(one))
    .map((one) => {
      const dependents = one.ailing.kind === 'node' ? rated.filter((other) => isOf(one, other)) : [];
      const [worst = one] = [one, ...dependents].sort((a, b) => SEVERITY[b.ailing.state] - SEVERITY[a.ailing.state]);
      const affected = [
        ...one.ailing.affected,
        ...dependents.map(({ ailing: { id, name, kind } }) => ({ id, name, kind })),
      ];
      const impact = Math.max(one.impact, ...dependents.map((other) => other.impact));
      return { ...one, impact, ailing: { ...one.ailing, affected, state: worst.ailing.state } };
    });
}

/** Lists the sites that an alarm names. `id` is that of the alarm or of its subject. */
function listSites(alarms: readonly Alarm[], id: string): Pick<Problem, 'affected' | 'unnamedCount'> {
  const alarm = alarms.find((one) => one.affectedSites && (one.id === id || one.subject.id === id));
  const { sites = [], count = 0 } = alarm?.affectedSites ?? {};
  return {
    affected: sites.map((site) => ({ id: site.id, name: site.title, kind: 'site' })),
    unnamedCount: count - sites.length,
  };
}

/** Strips the name from the start of the reason, because the name is already shown next to it. */
export const reasonOf = ({ name, reason }: Pick<Problem, 'name' | 'reason'>): string =>
  reason.startsWith(`${name} `) ? reason.slice(name.length + 1) : reason;

/** This many items with the same problem, such as the nodes of a rack without power, are merged into one line. */
const MERGE_THRESHOLD = 3;

function mergeSimilar(rated: readonly Rated[]): Problem[] {
  const groups = new Map<string, Problem[]>();
  for (const { ailing, weight, isFresh } of rated) {
    const trouble = isFresh ? reasonOf(ailing) : '';
    const key = ailing.affected.length > 0 ? ailing.id : [ailing.kind, weight, ailing.state, trouble].join();
    const group = groups.get(key) ?? [];
    groups.set(key, group);
    group.push(ailing);
  }
  const leaders = new Map(
    [...groups.values()].filter(({ length }) => length >= MERGE_THRESHOLD).map(([first, ...alike]) => [first, alike]),
  );
  const led = new Set([...leaders.values()].flat());
  return rated
    .filter(({ ailing }) => !led.has(ailing))
    .map(({ ailing }) => ({ ...ailing, alike: leaders.get(ailing) ?? [] }));
}

/**
 * Lists the problems that need attention, most serious first, with one line per cause. Disabled services and nodes in
 * maintenance are left out.
 */
export function listProblems({ services, nodes, alarms, redundancy }: Watched): Problem[] {
  const rated: Rated[] = [];
  const culprits = new Map<string, string>();
  const rate = (ailing: Omit<Problem, 'affected' | 'alike'>, weight: number, load: number, isFresh = true): void => {
    if (ailing.state === 'up') return;
    const impact = SEVERITY[ailing.state] * weight + Math.min(LOAD_CAP, load);
    rated.push({ ailing: { ...ailing, ...listSites(alarms, ailing.id), alike: [] }, impact, weight, isFresh });
  };
  for (const service of services) {
    const { id, name, spec, status } = service;
    const culprit = findCausingNode(service);
    if (culprit !== null) culprits.set(id, culprit);
    if (!spec.enabled || (status.fresh && shownState(status) === 'applying')) continue;
    const { reason, since, activeConnections, fresh } = status;
    rate({ id, name, kind: 'service', state: shown(status), reason, since }, KIND.service, activeConnections, fresh);
  }
  for (const { id, name, spec, status } of nodes) {
    if (spec.maintenance) continue;
    const weight = spec.roles.includes('director') ? KIND.director : KIND.node;
    const { reason, since, connections, fresh } = status;
    rate(
      { id, name, kind: 'node', state: shownNodeState({ spec, status }), reason, since },
      weight,
      connections,
      fresh,
    );
  }
  if (redundancy !== undefined) {
    const silentIds = new Set(nodes.filter(hasGoneSilent).map(({ id }) => id));
    const hasVoterAlarm = alarms.some(({ code }) => code === 'role-quorum');
    const notices = [
      ...listFailoverNotices(redundancy, silentIds),
      ...(hasVoterAlarm ? [] : listVoterNotices(redundancy, silentIds)),
    ];
    for (const notice of notices)
      rate({ ...notice, kind: 'alarm', page: '/redundancy/takeover', state: 'degraded' }, KIND.redundancy, 0);
  }
  const listedIds = new Set(rated.map(({ ailing }) => ailing.id));
  for (const { id, code, message, subject, severity, isOutage, createdAt, acknowledgedAt } of alarms) {
    const page = pageOfAlarm(code);
    if ((acknowledgedAt !== null && !isOutage) || listedIds.has(subject.id)) continue;
    const state = severity === 'error' ? 'down' : 'degraded';
    rate(
      { id, name: subject.name, kind: 'alarm', page, state, reason: message, since: createdAt },
      code === 'role-quorum' ? KIND.redundancy : isOutage ? KIND.service : KIND.alarm,
      0,
    );
  }
  return mergeSimilar(
    groupByNode(rated, culprits).sort((a, b) => b.impact - a.impact || inOrder(a.ailing.name, b.ailing.name)),
  );
}
