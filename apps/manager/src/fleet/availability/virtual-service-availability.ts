import { describeRoutingFault, describeRoutingWait } from '../node-reports/routing.js';
import { listFailedChecks } from '../observations/failed-router-checks.js';
import type { Observation } from '../observations/freshness.js';
import type { RealServerStatus, VirtualServiceStatus } from '../observations/observed-status.js';
import { listHeldAddresses } from '../observations/seen-carriers.js';
import type { ClientAvailabilityView } from './availability.dto.js';
import { findWorstSpare, judgePoolSpare, type Spare, SPARE_READY, WORKING, type Working } from './availability.js';

export interface JudgedService {
  readonly isEnabled: boolean;
  readonly addresses: readonly string[];
  readonly status: VirtualServiceStatus;
}

/** Has each node's last report, however old. */
export interface LatestReports {
  getLatest(nodeId: string): Observation | null;
}

export const getsConnections = ({ kernel }: RealServerStatus): boolean => (kernel?.weight ?? 0) > 0;

/** A service works as long as its clients reach only healthy servers, however many others have failed. */
export function judgeVirtualService(service: JudgedService, reports: LatestReports): ClientAvailabilityView {
  const { isEnabled, status } = service;
  if (!isEnabled) return { state: 'off', reason: 'It is disabled.', spare: 'none', spareReason: 'It is disabled.' };
  const working = judgeHolder(service, reports) ?? judgeServers(status);
  if (!status.fresh) return { ...working, spare: 'unknown', spareReason: status.reason };
  const healthy = status.servers.filter(
    ({ state, adminState, desired }) => state === 'up' && adminState === 'enabled' && desired?.weight !== 0,
  );
  const ofServers = judgePoolSpare(healthy.length, status.servers.length, 'real server');
  return { ...working, ...findWorstSpare(ofServers, judgeDirectorSpare(service, reports)) };
}

function judgeServers({ state, reason, pending, applying, pool, servers }: VirtualServiceStatus): Working {
  if (state === 'up') return WORKING;
  if (pool?.state === 'sorry') return { state: 'down', reason };
  if (state === 'degraded')
    return servers.some((one) => one.state !== 'up' && getsConnections(one)) ? { state: 'partial', reason } : WORKING;
  if (applying !== null) return { state: 'starting', reason: pending ?? reason };
  return { state: pool?.servesCachedPages === true ? 'partial' : state, reason };
}

/** Returns null if clients reach a director. A standby has a complete IPVS table too, so the table does not show that. */
export function judgeHolder({ addresses, status }: JudgedService, reports: LatestReports): Working | null {
  const seen = status.fresh ? reports.getLatest(status.directorId ?? '') : null;
  if (seen === null) return null;
  const held = listHeldAddresses(seen);
  const groups = status.directors.flatMap(({ directorId, fresh }) =>
    fresh ? (reports.getLatest(directorId)?.report.failover?.groups ?? []) : [],
  );
  const isUnheld = groups.some(({ routerId }) => !groups.some((one) => one.routerId === routerId && one.isCarried));
  if (isUnheld && addresses.some((address) => !held.includes(address))) {
    const state = status.directors.every(({ fresh }) => fresh) ? 'down' : 'unknown';
    return { state, reason: 'No director reports that it holds the virtual IP.' };
  }
  const wait = describeRoutingWait(seen.report, toPlaces(addresses));
  return wait === null ? null : { state: 'waiting', reason: wait };
}

export function judgeDirectorSpare({ addresses, status }: JudgedService, reports: LatestReports): Spare {
  const sharing = status.directors.flatMap((director) => {
    const report = reports.getLatest(director.directorId)?.report;
    return report?.failover?.groups.length ? [{ director, report, failover: report.failover }] : [];
  });
  if (status.directors.length < 2) return { spare: 'none', spareReason: 'It has no second director.' };
  if (sharing.length === 0) return { spare: 'none', spareReason: 'Director failover is off.' };
  const isReady = sharing.some(
    ({ director: { directorId, isCarrier, state }, report, failover }) =>
      !isCarrier &&
      (state === 'up' || state === 'degraded') &&
      status.directorIdsInMaintenance?.includes(directorId) !== true &&
      failover.trouble === null &&
      failover.groups.every(({ isDisabled }) => isDisabled !== true) &&
      describeRoutingFault(report, toPlaces(addresses)) === null &&
      !listFailedChecks(report).some(({ address }) => addresses.includes(address)),
  );
  return isReady ? SPARE_READY : { spare: 'lost', spareReason: 'No other director could take over.' };
}

const toPlaces = (addresses: readonly string[]): { address: string }[] => addresses.map((address) => ({ address }));
