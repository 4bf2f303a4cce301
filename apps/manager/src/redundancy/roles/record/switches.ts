import type { EntityManager } from 'typeorm';
import { preparedRows } from '../../../platform/database/prepared.js';
import { rowsOf } from '../../../platform/database/rows-of.js';
import type { Page } from '../../../platform/http/lists/paginate.js';
import { Timeline } from '../../../platform/http/lists/timeline.js';
import type { RoleSwitchesQuery, RoleSwitchView } from '../api/writer-role.dto.js';

const KEPT_PER_ROLE = 1000;
const TIMELINE = new Timeline('role-switches', 'id:desc');

/** What holds for every switch of a writer role; older certificates lack it. */
export const OF_A_ROLE = { kind: 'writer-role', connectionsKept: null, connectionsLost: null } as const;

/** An epoch alone does not name a switch: a new arbiter counts from the beginning. */
export const fingerprintOf = ({ epoch, at }: Pick<RoleSwitchView, 'epoch' | 'at'>): string => `${epoch} ${at}`;

/** False: it was known. */
export async function insertSwitch(tx: EntityManager, certificate: RoleSwitchView): Promise<boolean> {
  const { id, roleId } = certificate;
  const rows = await rowsOf(
    tx,
    `INSERT INTO writer_role_switch (id, role_id, fingerprint, certificate) VALUES ($1, $2, $3, $4)
     ON CONFLICT DO NOTHING RETURNING id`,
    [id, roleId, fingerprintOf(certificate), certificate],
  );
  await tx.query(
    `DELETE FROM writer_role_switch
     WHERE id IN (SELECT id FROM writer_role_switch WHERE role_id = $1 ORDER BY id DESC OFFSET $2)`,
    [roleId, KEPT_PER_ROLE],
  );
  return rows.length > 0;
}

export async function pageOfSwitches(tx: EntityManager, query: RoleSwitchesQuery): Promise<Page<RoleSwitchView>> {
  const rows = await rowsOf<{ certificate: RoleSwitchView }>(
    tx,
    `SELECT certificate FROM writer_role_switch
     WHERE ($1::bpchar IS NULL OR id < $1) AND ($2::bpchar IS NULL OR role_id = $2) ORDER BY id DESC LIMIT $3`,
    [TIMELINE.start(query), query.roleId ?? null, query.limit + 1],
  );
  const found = rows.map(({ certificate }) => {
    const decidedBy = certificate.kind === 'virtual-ips' ? 'directors' : 'unknown';
    return Object.assign({ decidedBy, confirmedBy: null }, OF_A_ROLE, certificate);
  });
  return TIMELINE.page(found, query.limit, ({ id }) => id);
}

/** By role: the median gap of its last five handovers that were measured. */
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
