import { Injectable } from '@nestjs/common';
import type { EntityManager } from 'typeorm';
import type { ObservedState } from '#libs/domain';
import { Clock } from '../../platform/config/clock.js';
import { preparedRows } from '../../platform/database/prepared.js';
import { rowsOf } from '../../platform/database/rows-of.js';
import { Transactor } from '../../platform/database/transactor.js';
import {
  CONFIGURATION_EVENTS,
  type EventSeverity,
  type EventSubject,
  type EventType,
  type NewEvent,
  type RecordedEvent,
} from './event.js';
import { lockUntilCommit } from '../../platform/database/advisory-locks.js';
import { readEarlierState } from './earlier-state.js';

interface EventRow {
  readonly position: string;
  readonly at: Date;
  readonly type: EventType;
  readonly severity: EventSeverity;
  readonly subject_type: EventSubject['type'];
  readonly subject_id: string;
  readonly subject_name: string;
  readonly message: string;
  readonly state: ObservedState | null;
  readonly steps: string[];
}

export interface EventFilter {
  readonly types: readonly EventType[];
  readonly severities: readonly EventSeverity[];
  readonly subjectType: EventSubject['type'] | null;
  readonly subjectId: string | null;
  /** If `types` is empty, omit events that an alarm event also reports. */
  readonly isBrief: boolean;
  /** If `types` is empty, include configuration changes. */
  readonly configuration: boolean;
}

@Injectable()
export class EventRepository {
  constructor(
    private readonly transactor: Transactor,
    private readonly clock: Clock,
  ) {}

  /**
   * Writers hold a lock until they commit, so a reader that has reached a position cannot have missed an earlier event.
   */
  async insert(tx: EntityManager, event: NewEvent): Promise<string> {
    await lockUntilCommit(tx, 'event-order');
    const { type, severity, subject, message, state = null, steps = [], isEcho = false, at = this.clock.now() } = event;
    const [row] = await rowsOf<{ position: string }>(
      tx,
      `INSERT INTO event (at, type, severity, subject_type, subject_id, subject_name, message, steps, is_echo, state)
       VALUES ($1, $2, $3, $4, $5, $6, $7, $8, $9, $10) RETURNING position`,
      [at, type, severity, subject.type, subject.id, subject.name, message, JSON.stringify(steps), isEcho, state],
    );
    return row?.position ?? '';
  }

  /** Events after a position, oldest first. */
  after(position: string, limit: number, filter: EventFilter): Promise<RecordedEvent[]> {
    return this.read('position > $1', 'ASC', position, limit, filter);
  }

  /** Events before a position, newest first. */
  before(position: string, limit: number, filter: EventFilter): Promise<RecordedEvent[]> {
    return this.read('position < $1', 'DESC', position, limit, filter);
  }

  /** Returns the position of the last event before `at`. */
  async positionAt(at: Date): Promise<string> {
    const [row] = await rowsOf<{ position: string | null }>(
      this.transactor.reader,
      'SELECT max(position) AS position FROM event WHERE at < $1',
      [at],
    );
    return row?.position ?? '0';
  }

  async newest(): Promise<string> {
    const [row] = await rowsOf<{ position: string | null }>(
      this.transactor.reader,
      'SELECT max(position) AS position FROM event',
    );
    return row?.position ?? '0';
  }

  private async read(
    where: 'position > $1' | 'position < $1',
    order: 'ASC' | 'DESC',
    position: string,
    limit: number,
    { types, severities, subjectType, subjectId, configuration, isBrief }: EventFilter,
  ): Promise<RecordedEvent[]> {
    const rows = await preparedRows<EventRow>(
      this.transactor.reader,
      `SELECT * FROM event WHERE ${where}
         AND CASE WHEN cardinality($3::text[]) = 0 THEN type <> ALL ($8::text[]) ELSE type = ANY ($3) END
         AND (cardinality($4::text[]) = 0 OR severity = ANY ($4))
         AND ($5::text IS NULL OR subject_id = $5) AND ($6::text IS NULL OR subject_type = $6)
         AND NOT ($7 AND is_echo AND cardinality($3::text[]) = 0)
       ORDER BY position ${order} LIMIT $2`,
      [
        position,
        limit,
        [...types],
        [...severities],
        subjectId,
        subjectType,
        isBrief,
        configuration ? [] : CONFIGURATION_EVENTS,
      ],
    );
    return rows.map(toEvent);
  }
}

function toEvent(row: EventRow): RecordedEvent {
  const { position, at, type, severity, message, steps } = row;
  const subject = { type: row.subject_type, id: row.subject_id, name: row.subject_name };
  return { position, at, type, severity, subject, message, steps, state: row.state ?? readEarlierState(row) };
}
