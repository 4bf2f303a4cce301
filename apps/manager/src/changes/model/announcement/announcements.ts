import { Injectable } from '@nestjs/common';
import type { EntityManager } from 'typeorm';
import { rowsOf } from '../../../platform/database/rows-of.js';
import { Transactor } from '../../../platform/database/transactor.js';
import { BackgroundLoop } from '../../../platform/common/background-loop.js';
import type { EventSubject } from '../../../records/events/event.js';
import { EventsService } from '../../../records/events/events.service.js';
import { labelOf } from '../revision.js';
import type { ObjectChange } from './object-changes.js';

const CHECK_MS = 1000;
const BATCH = 200;

interface ChangeRow {
  readonly position: string;
  readonly at: Date;
  readonly change: ObjectChange['change'];
  readonly subject_type: ObjectChange['type'];
  readonly subject_id: string;
  readonly subject_name: string;
  readonly cause: string;
}

/**
 * Turns configuration changes into events in the background. A transaction that writes an event holds a lock until it
 * commits. If a slow change wrote its own events, it would therefore block all other events.
 */
@Injectable()
export class Announcements extends BackgroundLoop {
  constructor(
    private readonly events: EventsService,
    private readonly transactor: Transactor,
  ) {
    super(CHECK_MS);
  }

  protected async work(): Promise<void> {
    const [waiting] = await rowsOf(this.transactor.reader, 'SELECT 1 AS one FROM configuration_change LIMIT 1');
    if (waiting === undefined) {
      this.sleepUntilChanged(['configuration_change']);
      return;
    }
    while ((await this.transactor.run((tx) => this.announceBatch(tx))) === BATCH);
  }

  private async announceBatch(tx: EntityManager): Promise<number> {
    const rows = await rowsOf<ChangeRow>(
      tx,
      `WITH announced AS (DELETE FROM configuration_change WHERE position IN
         (SELECT position FROM configuration_change ORDER BY position LIMIT $1 FOR UPDATE) RETURNING *)
       SELECT * FROM announced ORDER BY position`,
      [BATCH],
    );
    for (const { at, change, cause, ...row } of rows) {
      const subject: EventSubject = { type: row.subject_type, id: row.subject_id, name: row.subject_name };
      const message = `The ${labelOf({ type: row.subject_type, name: row.subject_name })} was ${change}. ${cause}`;
      await this.events.record(tx, { type: `configuration-${change}`, severity: 'info', subject, message, at });
    }
    return rows.length;
  }
}
