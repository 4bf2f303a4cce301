import { Injectable } from '@nestjs/common';
import { CommandAnswers } from '../../fleet/commands/command-answers.js';
import { CommandRepository } from '../../fleet/commands/command.repository.js';
import { Reports } from '../../fleet/node-reports/reports.js';
import type { Actor } from '../../platform/actor/actor.js';
import { Clock } from '../../platform/config/clock.js';
import { rowsOf } from '../../platform/database/rows-of.js';
import { Transactor } from '../../platform/database/transactor.js';
import type { Operation } from '../../records/operations/operation.js';
import { OperationsService } from '../../records/operations/operations.service.js';
import { SitesService } from '../core/sites.service.js';
import type { SiteEntity } from '../model/site.entity.js';
import { isOwner } from './grant-limits.js';
import type { BackupRunsView, BackupRunView } from './site-backup.dto.js';
import { SiteHolders } from './site-holders.js';

const SHOWN_RUNS = 3;
const SHOWN_MS = 7 * 86_400_000;
/** A node's progress report, or what the manager has done with an address or a zone. */
const RESULT_LINE = /^(?:\S+: \d+ % |(?=Restore |Skip ))(.*)/s;

/** The restores and extra backups that users have started for a site. */
@Injectable()
export class SiteBackupRuns {
  constructor(
    private readonly sites: SitesService,
    private readonly holders: SiteHolders,
    private readonly reports: Reports,
    private readonly operations: OperationsService,
    private readonly commands: CommandRepository,
    private readonly answers: CommandAnswers,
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
    return { runs: await Promise.all(rows.map(async ({ id }) => toRunView(await this.operations.get(id)))) };
  }

  /** A node that lost power in a restore never answers. Once another has taken over, that must not block a new restore. */
  async endAbandoned(site: SiteEntity): Promise<void> {
    if ((await this.holders.find(site, {})).warnings.length > 0) return;
    const silentIds = (await this.reports.readAll()).filter(({ report }) => report === null).map(({ id }) => id);
    await this.transactor.run(async (tx) => {
      for (const machineId of silentIds) {
        for (const command of await this.commands.openOf(tx, machineId)) {
          if (command.type === 'backup.restore' && (command.payload as { site: string }).site === site.name)
            await this.answers.cancel(tx, command, `${command.machineName} is down, and another node has taken over.`);
        }
      }
    });
  }
}

function toRunView({ id, title, state, createdAt, log, error }: Operation): BackupRunView {
  const done = log.flatMap(({ line }) => RESULT_LINE.exec(line)?.[1] ?? []);
  return { operationId: id, title, state, createdAt, messages: error === null ? done : [...done, error.message] };
}
