import { hasApplied, type ObservedFailover } from '#libs/contracts';
import type { SharedVirtualIps } from './shared-virtual-ips.js';
import { isFresh, type Observation, staleReason } from '../../fleet/observations/freshness.js';
import type { FailoverDirectorView, SharedVirtualIpsView } from './failover.dto.js';
import { describeRoutingFault, describeRoutingWait } from '../../fleet/node-reports/routing.js';

/** The current knowledge about a director. */
export interface KnownDirector {
  readonly observation: Observation | null;
  /** The revision of the director's newest configuration document. */
  readonly revision: number;
}

type Director = SharedVirtualIps['directors'][number];

/** Describes which director holds a group of virtual IPs, and whether another director could take over now. */
export function describeGroup(
  { routerId, virtualIps, directors, preferredDirectorId }: SharedVirtualIps,
  known: (directorId: string) => KnownDirector,
  now: Date,
): SharedVirtualIpsView {
  const views = directors.map((director) =>
    describeDirector(director, { routerId, virtualIps }, known(director.id), now),
  );
  const carriers = views.filter(({ isCarrier }) => isCarrier);
  const successors = views.filter(({ nodeId }) => carriers.length !== 1 || carriers[0]?.nodeId !== nodeId);
  const isProtected = carriers.length > 0 && successors.some(({ isReady }) => isReady);
  return {
    routerId,
    addresses: virtualIps.map(({ address }) => address),
    preferredDirectorId,
    directors: views,
    isProtected,
    reason: isProtected ? null : reasonOf(carriers, successors),
  };
}

/** Returns why the virtual IPs cannot be handed over now, or null if they can. */
export function handoverObstacle({ addresses, directors, isProtected, reason }: SharedVirtualIpsView): string | null {
  if (!isProtected) return `No director can take over ${addresses[0] ?? ''}: ${reason ?? ''}`;
  const successors = directors.filter(({ isCarrier, isReady }) => isReady && !isCarrier);
  const [first] = successors;
  if (first === undefined || successors.some(({ isInSync }) => isInSync !== false)) return null;
  return `${first.name} was down and is still syncing the open connections. Try again in a moment.`;
}

function reasonOf(carriers: readonly FailoverDirectorView[], successors: readonly FailoverDirectorView[]): string {
  if (carriers.length === 0) return 'No director reports that it holds the virtual IPs.';
  return successors.flatMap(({ reason }) => reason ?? []).join(' ');
}

function describeDirector(
  { id, name, isInMaintenance }: Director,
  { routerId, virtualIps }: Pick<SharedVirtualIps, 'routerId' | 'virtualIps'>,
  { observation, revision }: KnownDirector,
  now: Date,
): FailoverDirectorView {
  const report = isFresh(observation, now) ? observation.report : null;
  const own = report?.failover?.groups.find((group) => group.routerId === routerId);
  const routing = (own?.isCarried === true ? describeRoutingWait : describeRoutingFault)(report, virtualIps);
  const reason =
    report === null
      ? staleReason(name, observation, now)
      : isInMaintenance
        ? `${name} is in maintenance.`
        : (troubleOf(name, report.failover, own) ??
          (routing === null ? null : `${name}: ${routing}`) ??
          (hasApplied(report, revision, { part: 'ipvs-table' })
            ? null
            : `${name} has not applied its newest configuration: its table differs.`));
  return {
    nodeId: id,
    name,
    isCarrier: own?.isCarried ?? false,
    since: own?.since ?? null,
    isReady: reason === null,
    reason,
    isInSync: report?.failover?.isInSync ?? null,
  };
}

function troubleOf(
  name: string,
  failover: ObservedFailover | undefined,
  own: ObservedFailover['groups'][number] | undefined,
): string | null {
  if (failover === undefined || own === undefined) return `${name} has not started to share the virtual IPs yet.`;
  if (own.isDisabled === true) return `${name} does not take over while failover is disabled.`;
  return failover.trouble === null ? null : `${name}: ${failover.trouble}.`;
}
