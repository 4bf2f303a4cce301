import { hasApplied, type ObservedFailover } from '#libs/contracts';
import type { SharedVirtualIps } from './shared-virtual-ips.js';
import { isFresh, type Observation, staleReason } from '../../fleet/observations/freshness.js';
import { describeOverlayProblem } from '../../fleet/observations/watch/overlay-problem.js';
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
  addressFault: string | null,
): SharedVirtualIpsView {
  const views = directors.map((director) =>
    describeDirector(director, { routerId, virtualIps }, known(director.id), now),
  );
  const [wait] = views
    .filter(({ isCarrier }) => isCarrier)
    .flatMap(({ nodeId }) => describeRoutingWait(known(nodeId).observation?.report, virtualIps) ?? []);
  const reason = whyNoSuccessor(views) ?? describeBrokenLink(directors, known, now) ?? wait ?? addressFault;
  return {
    routerId,
    addresses: virtualIps.map(({ address }) => address),
    preferredDirectorId,
    directors: views,
    isProtected: reason === null,
    reason,
    ...(addressFault !== null && { addressFault }),
  };
}

/** Returns why the virtual IPs cannot be handed over now, or null if they can. */
export function handoverObstacle({ addresses, directors }: SharedVirtualIpsView): string | null {
  const reason = whyNoSuccessor(directors);
  if (reason !== null) return `No director can take over ${addresses[0] ?? ''}: ${reason}`;
  const successors = directors.filter(({ isCarrier, isReady }) => isReady && !isCarrier);
  const [first] = successors;
  if (first === undefined || successors.some(({ isInSync }) => isInSync !== false)) return null;
  return `${first.name} was down and is still syncing the open connections. Try again in a moment.`;
}

function whyNoSuccessor(directors: readonly FailoverDirectorView[]): string | null {
  const carriers = directors.filter(({ isCarrier }) => isCarrier);
  if (carriers.length === 0) return 'No director reports that it holds the virtual IPs.';
  const successors = directors.filter(({ isCarrier }) => carriers.length > 1 || !isCarrier);
  if (successors.some(({ isReady }) => isReady)) return null;
  return successors.flatMap(({ reason }) => reason ?? []).join(' ');
}

/** Both ends report a broken link. It makes neither unready, so that the addresses can still leave the faulty one. */
function describeBrokenLink(
  directors: readonly Director[],
  known: (directorId: string) => KnownDirector,
  now: Date,
): string | null {
  const running = directors.filter(({ id }) => isFresh(known(id).observation, now));
  const isRunning = (nodeId: string): boolean => running.some(({ id }) => id === nodeId);
  const [problem] = running.flatMap(
    ({ id, name }) => describeOverlayProblem(known(id).observation?.report ?? {}, name, isRunning) ?? [],
  );
  return problem?.message ?? null;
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
