import { Injectable } from '@nestjs/common';
import type { EntityManager } from 'typeorm';
import { ulid } from 'ulid';
import { Clock } from '../../platform/config/clock.js';
import { preparedRows } from '../../platform/database/prepared.js';
import { rowsOf } from '../../platform/database/rows-of.js';
import { Transactor } from '../../platform/database/transactor.js';
import type { EventSubject } from '../events/event.js';
import type { OperationActor } from '../../platform/actor/actor.js';
import { isOutage, type Alarm, type AlarmCode, type NewAlarm } from './alarm.js';

interface AlarmRow {
  readonly id: string;
  readonly revision: number;
  readonly created_at: Date;
  readonly updated_at: Date;
  readonly code: AlarmCode;
  readonly severity: Alarm['severity'];
  readonly subject_type: EventSubject['type'];
  readonly subject_id: string;
  readonly subject_name: string;
  readonly message: string;
  readonly hint: string;
  readonly occurrences: number;
  readonly last_at: Date;
  readonly cleared_at: Date | null;
  readonly acknowledged_at: Date | null;
  readonly acknowledged_by: OperationActor | null;
}

export interface RaisedAlarm extends Alarm {
  readonly former: Alarm['severity'] | null;
}

@Injectable()
export class AlarmRepository {
  constructor(
    private readonly transactor: Transactor,
    private readonly clock: Clock,
  ) {}

  /**
   * Raises the alarm, or counts another occurrence if it is already raised. `former` in the result is the previous
   * severity, or null for a new alarm.
   */
  async raise(tx: EntityManager, alarm: NewAlarm): Promise<RaisedAlarm> {
    const now = this.clock.now();
    const { code, severity, subject, message, hint } = alarm;
    const [row] = await rowsOf<AlarmRow & { readonly former: Alarm['severity'] | null }>(
      tx,
      `INSERT INTO alarm (id, revision, created_at, updated_at, last_at, code, severity, subject_type, subject_id, subject_name,
                          message, hint)
       VALUES ($1, 1, $2, $2, $2, $3, $4, $5, $6, $7, $8, $9)
       ON CONFLICT (code, subject_id) WHERE cleared_at IS NULL DO UPDATE
         SET occurrences = alarm.occurrences + 1, revision = alarm.revision + 1, last_at = $2, updated_at = $2,
             severity = $4, message = $8, hint = $9
       RETURNING *, (SELECT severity FROM alarm WHERE code = $3 AND subject_id = $6 AND cleared_at IS NULL) AS former`,
      [ulid(now.getTime()), now, code, severity, subject.type, subject.id, subject.name, message, hint],
    );
    if (row === undefined) throw new Error('PostgreSQL did not return the alarm row');
    return { ...toAlarm(row), former: row.former };
  }

  /** Updates the text and severity of a raised alarm without counting another occurrence. */
  async restate(tx: EntityManager, { code, subject, severity, message, hint }: NewAlarm): Promise<void> {
    await tx.query(
      `UPDATE alarm SET severity = $3, message = $4, hint = $5, updated_at = $6, revision = revision + 1
       WHERE code = $1 AND subject_id = $2 AND cleared_at IS NULL AND (severity, message, hint) IS DISTINCT FROM ($3, $4, $5)`,
      [code, subject.id, severity, message, hint, this.clock.now()],
    );
  }

  async clear(tx: EntityManager, code: AlarmCode, subjectId: string): Promise<Alarm | null> {
    const [row] = await rowsOf<AlarmRow>(
      tx,
      `UPDATE alarm SET cleared_at = $3, updated_at = $3, revision = revision + 1
       WHERE code = $1 AND subject_id = $2 AND cleared_at IS NULL RETURNING *`,
      [code, subjectId, this.clock.now()],
    );
    return row === undefined ? null : toAlarm(row);
  }

  async acknowledge(tx: EntityManager, id: string, by: OperationActor): Promise<Alarm | null> {
    const [row] = await rowsOf<AlarmRow>(
      tx,
      `UPDATE alarm SET acknowledged_at = coalesce(acknowledged_at, $2), acknowledged_by = coalesce(acknowledged_by, $3),
                        updated_at = $2, revision = revision + 1
       WHERE id = $1 RETURNING *`,
      [id, this.clock.now(), JSON.stringify(by)],
    );
    return row === undefined ? null : toAlarm(row);
  }

  async find(id: string, manager: EntityManager = this.transactor.reader): Promise<Alarm | null> {
    const [row] = await rowsOf<AlarmRow>(manager, 'SELECT * FROM alarm WHERE id = $1', [id]);
    return row === undefined ? null : toAlarm(row);
  }

  async raised(code: AlarmCode): Promise<Map<string, Alarm>> {
    const rows = await rowsOf<AlarmRow>(
      this.transactor.reader,
      'SELECT * FROM alarm WHERE code = $1 AND cleared_at IS NULL',
      [code],
    );
    return new Map(rows.map((row) => [row.subject_id, toAlarm(row)]));
  }

  /**
   * Returns the oldest raised alarm of each code and severity, and counts the unacknowledged alarms and the outages.
   */
  async summary(): Promise<{ readonly oldest: Alarm[]; readonly open: number; readonly outages: number }> {
    const rows = await preparedRows<AlarmRow & { readonly open: number; readonly alike: number }>(
      this.transactor.reader,
      `SELECT DISTINCT ON (code, severity) *, (count(*) FILTER (WHERE acknowledged_at IS NULL) OVER ())::int AS open,
              (count(*) OVER (PARTITION BY code, severity))::int AS alike
       FROM alarm WHERE cleared_at IS NULL ORDER BY code, severity, id`,
    );
    const outages = rows.filter(isOutage).reduce((sum, { alike }) => sum + alike, 0);
    return { oldest: rows.map(toAlarm), open: rows[0]?.open ?? 0, outages };
  }

  /** Lists alarms older than the id `before`, newest first. The state `raised` excludes cleared alarms. */
  async list(before: string | null, limit: number, state: 'raised' | 'all'): Promise<Alarm[]> {
    const rows = await preparedRows<AlarmRow>(
      this.transactor.reader,
      `SELECT * FROM alarm WHERE ($1::text IS NULL OR id < $1) AND ($3 = 'all' OR cleared_at IS NULL)
       ORDER BY id DESC LIMIT $2`,
      [before, limit, state],
    );
    return rows.map(toAlarm);
  }
}

function toAlarm(row: AlarmRow): Alarm {
  const { id, revision, code, severity, message, hint, occurrences } = row;
  return {
    id,
    revision,
    code,
    severity,
    message,
    hint,
    occurrences,
    subject: { type: row.subject_type, id: row.subject_id, name: row.subject_name },
    raisedAt: row.created_at,
    updatedAt: row.updated_at,
    lastAt: row.last_at,
    clearedAt: row.cleared_at,
    acknowledgedAt: row.acknowledged_at,
    acknowledgedBy: row.acknowledged_by,
  };
}
