import type { EntityManager } from 'typeorm';
import { preparedRows } from '../../platform/database/prepared.js';
import { rowsOf } from '../../platform/database/rows-of.js';
import type { Page } from '../../platform/http/lists/paginate.js';
import { Timeline } from '../../platform/http/lists/timeline.js';
import type { RoleSwitchesQuery, RoleSwitchView } from './role-records.dto.js';

const KEPT_PER_ROLE = 1000;
const MOVED_AT = `(certificate->>'at')::timestamptz`;
const TIMELINE = new Timeline('role-switches', 'at:desc');

/** Fields that are the same in every failover report of a writer role. Older stored reports lack them. */
export const OF_A_ROLE = { kind: 'writer-role', connectionsKept: null, connectionsLost: null } as const;

/**
 * Identifies a failover report by its epoch and its time. The epoch alone is not unique, because a new arbiter starts
 * counting epochs from the beginning.
 */
export const fingerprintOf = ({ epoch, at }: Pick<RoleSwitchView, 'epoch' | 'at'>): string => `${epoch} ${at}`;

/** Returns the ID under which the failover reports of a group of shared virtual IPs are stored. */
export const virtualIpsRoleId = (routerId: number): string => `VRRP${routerId}`.padStart(26, '0');

export interface FailoverCount {
  readonly roleId: string;
  readonly cause: RoleSwitchView['cause'];
  readonly count: number;
}

/** Returns how often each role has moved. Unlike the failover history, the counts are never trimmed. */
export const readFailoverCounts = (tx: EntityManager): Promise<FailoverCount[]> =>
  preparedRows<FailoverCount>(tx, 'SELECT role_id AS "roleId", cause, count FROM failover_count');

/** Returns false if the report was already stored. */
export async function insertSwitch(tx: EntityManager, report: RoleSwitchView): Promise<boolean> {
  const { id, roleId } = report;
  const rows = await rowsOf(
    tx,
    `INSERT INTO writer_role_switch (id, role_id, fingerprint, certificate) VALUES ($1, $2, $3, $4)
     ON CONFLICT DO NOTHING RETURNING id`,
    [id, roleId, fingerprintOf(report), report],
  );
  if (rows.length === 0) return false;
  await tx.query(
    `INSERT INTO failover_count (role_id, cause, count) VALUES ($1, $2, 1)
     ON CONFLICT (role_id, cause) DO UPDATE SET count = failover_count.count + 1`,
    [roleId, report.cause],
  );
  await tx.query(
    `DELETE FROM writer_role_switch
     WHERE id IN (SELECT id FROM writer_role_switch WHERE role_id = $1 ORDER BY id DESC OFFSET $2)`,
    [roleId, KEPT_PER_ROLE],
  );
  return true;
}

/** Lists the reports by the time of the move. They arrive in another order if a node or the manager was unreachable. */
export async function pageOfSwitches(tx: EntityManager, query: RoleSwitchesQuery): Promise<Page<RoleSwitchView>> {
  const rows = await rowsOf<{ certificate: RoleSwitchView }>(
    tx,
    `SELECT certificate FROM writer_role_switch
     WHERE ($1::bpchar IS NULL OR (${MOVED_AT}, id) < (SELECT ${MOVED_AT}, id FROM writer_role_switch WHERE id = $1))
       AND ($2::bpchar IS NULL OR role_id = $2)
     ORDER BY ${MOVED_AT} DESC, id DESC LIMIT $3`,
    [TIMELINE.start(query), query.roleId ?? null, query.limit + 1],
  );
  const found = rows.map(({ certificate }) => {
    const decidedBy = certificate.kind === 'virtual-ips' ? 'directors' : 'unknown';
    return Object.assign({ decidedBy, confirmedBy: null }, OF_A_ROLE, certificate);
  });
  return TIMELINE.page(found, query.limit, ({ id }) => id);
}

/** Returns, by role ID, the median length of the outage in the role's last five measured handovers. */
export async function usualGapsMs(tx: EntityManager, roleIds: readonly string[]): Promise<Map<string, number>> {
  const rows = await preparedRows<{ id: string; gap: number }>(
    tx,
    `SELECT role.id, percentile_disc(0.5) WITHIN GROUP (ORDER BY gap) AS gap FROM unnest($1::bpchar[]) role (id),
       LATERAL (SELECT (certificate->>'gapMs')::float8 AS gap FROM writer_role_switch switch
         WHERE role_id = role.id AND certificate->>'cause' = 'handover' AND certificate->>'gapMs' IS NOT NULL
         ORDER BY switch.id DESC LIMIT 5) recent
     GROUP BY role.id`,
    [roleIds],
  );
  return new Map(rows.map(({ id, gap }) => [id, gap]));
}

export interface RecentMoves {
  readonly roleId: string;
  /** The addresses, for display. */
  readonly name: string;
  readonly count: number;
}

/** Counts, for each group of shared virtual IPs, the moves in a period that nobody ordered. */
export const countUnplannedMoves = (tx: EntityManager, from: Date, to: Date): Promise<RecentMoves[]> =>
  preparedRows<RecentMoves>(
    tx,
    `SELECT role_id AS "roleId", max(certificate->>'roleName') AS name, count(*)::int AS count FROM writer_role_switch
     WHERE certificate->>'kind' = 'virtual-ips' AND certificate->>'cause' <> 'start'
       AND certificate->>'orderedBy' IS NULL AND ${MOVED_AT} BETWEEN $1 AND $2
     GROUP BY role_id`,
    [from, to],
  );
