import type { Condition } from '../../fleet/observations/machine-condition.js';
import type { ReportingNode } from '../../fleet/node-reports/reports.js';
import type { WriterRoleView } from '../../redundancy/roles/api/writer-role.dto.js';
import { HANDOVER_STEP_MS } from './handovers.js';

type Role = Pick<WriterRoleView, 'name' | 'kind' | 'state' | 'reason' | 'holder' | 'unprotectedReasons'>;

/** A role is down whenever no node serves it, even during a failover, and degraded while no node could take over. */
export function judgeRole(
  { name, kind, state, reason, holder, unprotectedReasons }: Role,
  isFirstStart = false,
): Condition {
  if (isFirstStart) return { state: 'degraded', reason: `${name} is starting.` };
  if (state === 'active') {
    if (unprotectedReasons.length === 0) return { state: 'up', reason };
    const why = unprotectedReasons.join(' ');
    return { state: 'degraded', reason: `${name} runs on ${holder?.name ?? ''}, but is not protected: ${why}` };
  }
  // The manager that answers this request is serving, even if the reports on its role are not up to date yet.
  if (kind === 'manager') return { state: 'degraded', reason };
  return { state: state === 'unknown' ? 'unknown' : 'down', reason };
}

/**
 * Returns a condition for each group of shared virtual IPs that no director reports holding. The services at these
 * addresses do not show the problem, because a standby director has a complete IPVS table too.
 */
export function findUnheldVirtualIps(nodes: readonly ReportingNode[]): Condition[] {
  const directors = nodes.filter(({ roles }) => roles.includes('director'));
  const groups = directors.flatMap(({ report }) =>
    (report?.failover?.groups ?? []).map((group) => ({
      ...group,
      stateAgeMs: Date.parse(report?.at ?? '') - Date.parse(group.since),
    })),
  );
  const unheld = new Set(groups.map(({ routerId }) => routerId));
  for (const { routerId, isCarried } of groups) if (isCarried) unheld.delete(routerId);
  // A director whose agent is silent may still hold the addresses.
  const isAnySilent = directors.some(({ report }) => report === null);
  return [...unheld].map((routerId): Condition => {
    const addresses = `the virtual IPs with the VRRP router ID ${routerId}`;
    // The director that gives them up can report that before the next one reports that it has them.
    const isMoving = groups.some((group) => group.routerId === routerId && group.stateAgeMs < HANDOVER_STEP_MS);
    if (isMoving && !isAnySilent) return { state: 'degraded', reason: `The directors are handing over ${addresses}.` };
    return { state: isAnySilent ? 'unknown' : 'down', reason: `No director reports that it holds ${addresses}.` };
  });
}
