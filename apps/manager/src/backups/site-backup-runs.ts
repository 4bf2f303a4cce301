import { Injectable } from '@nestjs/common';
import type { Actor } from '../platform/actor/actor.js';
import { Clock } from '../platform/config/clock.js';
import { rowsOf } from '../platform/database/rows-of.js';
import { Transactor } from '../platform/database/transactor.js';
import type { Operation } from '../records/operations/operation.js';
import { OperationsService } from '../records/operations/operations.service.js';
import { SitesService } from '../sites/core/sites.service.js';
import { isOwner } from './grant-limits.js';
import { findUndoableRestore } from './restores/site-restore.js';
import type { BackupRunsView, BackupRunView } from './site-backup.dto.js';
import { toFailureView } from '../records/operations/operation.dto.js';

const SHOWN_RUNS = 3;
const SHOWN_MS = 7 * 86_400_000;

/** The restores and extra backups that users have started for a site. */
@Injectable()
export class SiteBackupRuns {
  constructor(
    private readonly sites: SitesService,
    private readonly operations: OperationsService,
    private readonly transactor: Transactor,
    private readonly clock: Clock,
  ) {}

  /** An owner sees only their own runs, because those of an operator may describe the destination. */
  async list(actor: Actor, siteId: string): Promise<BackupRunsView> {
    const site = await this.sites.getUnarchived(siteId);
    const rows = await rowsOf<{ id: string }>(
      this.transactor.reader,
      `SELECT id FROM operation WHERE subject_type = 'site' AND subject_id = $1 AND created_at > $2
         AND kind IN ('backup.create', 'backup.restore') AND (NOT $3 OR actor ->> 'userId' = $4)
       ORDER BY id DESC LIMIT ${SHOWN_RUNS}`,
      [site.id, new Date(this.clock.now().getTime() - SHOWN_MS), isOwner(actor), actor.userId],
    );
    const runs = await Promise.all(rows.map(async ({ id }) => toRunView(await this.operations.get(id))));
    return { runs, canUndo: (await findUndoableRestore(this.transactor.reader, site.id)) !== null };
  }
}

function toRunView({ id, title, state, createdAt, log, error }: Operation): BackupRunView {
  const done = log.flatMap(({ note }) => note ?? []);
  return {
    operationId: id,
    title,
    state,
    createdAt,
    messages: error === null ? done : [...done, toFailureView(error).message],
  };
}
