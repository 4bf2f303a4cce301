import type { EntityManager } from 'typeorm';
import { FLAPPING, isFinal, type News, type StoredAlarm } from '#libs/notify';
import { rowsOf } from '../../platform/database/rows-of.js';

const WATCHED = `SELECT id, code, alarm.severity, subject_name AS subject, subject_id AS "subjectId", message, hint,
    CASE WHEN alarm_id IS NOT NULL THEN 0 ELSE (SELECT count(*)::int FROM alarm AS earlier
      WHERE earlier.code = alarm.code AND earlier.subject_id = alarm.subject_id
        AND earlier.created_at BETWEEN alarm.created_at - interval '${FLAPPING.minutes} minutes' AND alarm.created_at)
    END AS "recentRaises", created_at AS "raisedAt",
    cleared_at AS "clearedAt", acknowledged_at IS NOT NULL AS "isAcknowledged",
    code NOT IN ('maintenance-overdue', 'copied-machine', 'hostile-script')
      AND subject_id IN (SELECT id::text FROM machine WHERE is_in_maintenance) AS "isInMaintenance",
    CASE WHEN alarm_id IS NOT NULL THEN json_build_object('severity', sent.severity, 'isEscalated', is_escalated,
      'isFlapping', is_flapping, 'isUnsent', is_unsent,
      'firstAtMs', extract(epoch FROM first_at) * 1000, 'lastAtMs', extract(epoch FROM sent.last_at) * 1000) END AS "notified"
  FROM alarm LEFT JOIN alarm_told AS sent ON alarm_id = id WHERE is_over IS NOT TRUE ORDER BY id`;
const INSERT =
  'INSERT INTO alarm_told (alarm_id, severity, first_at, last_at, is_escalated, is_over, is_flapping, is_unsent)';
const OR_UPDATE = `ON CONFLICT (alarm_id) DO UPDATE SET severity = excluded.severity, first_at = excluded.first_at,
  last_at = excluded.last_at, is_escalated = excluded.is_escalated, is_over = excluded.is_over,
  is_flapping = excluded.is_flapping`;

/** Returns the alarms that may still need a notification. */
export const watchedAlarms = (tx: EntityManager): Promise<StoredAlarm[]> => rowsOf<StoredAlarm>(tx, WATCHED);

export async function markNotified(tx: EntityManager, news: News): Promise<void> {
  const { alarm, notified } = news;
  await tx.query(`${INSERT} VALUES ($1, $2, $3, $4, $5, $6, $7, false) ${OR_UPDATE}, is_unsent = false`, [
    alarm.id,
    notified.severity,
    new Date(notified.firstAtMs),
    new Date(notified.lastAtMs),
    notified.isEscalated,
    isFinal(news),
    notified.isFlapping === true,
  ]);
}

export async function markAllNotified(tx: EntityManager, now: Date): Promise<void> {
  await tx.query(
    `${INSERT} SELECT id, severity, $1, $1, false, cleared_at IS NOT NULL, false, true FROM alarm ${OR_UPDATE}`,
    [now],
  );
}
