import { Injectable } from '@nestjs/common';
import type { CommandType } from '#libs/contracts';
import { CommandAnswers } from '../fleet/commands/command-answers.js';
import { CommandRepository } from '../fleet/commands/command.repository.js';
import { Reports } from '../fleet/node-reports/reports.js';
import { ReportWatch } from '../fleet/observations/watch/report-watch.js';
import { rowsOf } from '../platform/database/rows-of.js';
import { Transactor } from '../platform/database/transactor.js';
import { RedisWatchdog } from '../platform/redis/redis-watchdog.js';
import { BackupCoverage } from './destination/backup-coverage.js';

const INTERVAL_MS = 2000;
/** Gives the nodes time to report after a start of the manager. */
const FIRST_AFTER_MS = 15_000;

/** Only the node that serves a store or a database service can carry these out. */
const TYPES: readonly CommandType[] = [
  'backup.create',
  'backup.restore',
  'backup.run',
  'backup.verify',
  'database.dump',
  'database.import',
  'database.guard-import',
  'cpanel.import',
];

const OPEN_TRANSFERS = `SELECT id, machine_id AS "machineId", ARRAY(
    SELECT store.id::text FROM store WHERE store.name = payload->>'store'
    UNION SELECT claim.service_id FROM database_claim claim WHERE payload->'databaseIds' ? claim.id
    UNION SELECT payload->>'serviceId' WHERE payload ? 'serviceId'
    UNION SELECT subject->>'id' FROM jsonb_array_elements(payload->'subjects') subject) AS "subjectIds"
  FROM command WHERE finished_at IS NULL AND type = ANY($1) ORDER BY id`;

interface OpenTransfer {
  readonly id: string;
  readonly machineId: string;
  /** The stores and database services that the command works on. */
  readonly subjectIds: readonly string[];
}

/**
 * Ends the backups, restores, dumps and imports of a silent node once other nodes have taken over their data. That node
 * may never answer, and an open command blocks the next transfer of the same site or database.
 */
@Injectable()
export class AbandonedTransfers extends ReportWatch {
  constructor(
    private readonly coverage: BackupCoverage,
    private readonly reports: Reports,
    private readonly commands: CommandRepository,
    private readonly answers: CommandAnswers,
    private readonly transactor: Transactor,
    queue: RedisWatchdog,
  ) {
    super(queue, INTERVAL_MS, FIRST_AFTER_MS);
  }

  async work(): Promise<void> {
    const open = await rowsOf<OpenTransfer>(this.transactor.reader, OPEN_TRANSFERS, [TYPES]);
    if (open.length === 0) {
      this.sleepUntilChanged(['command']);
      return;
    }
    const silentIds = (await this.reports.readAll()).filter(({ report }) => report === null).map(({ id }) => id);
    const waiting = open.filter(({ machineId }) => silentIds.includes(machineId));
    if (waiting.length === 0) return;
    const subjects = await this.coverage.listSubjects();
    for (const { id, machineId, subjectIds } of waiting) {
      const holders = subjects.filter((subject) => subjectIds.includes(subject.id)).map(({ node }) => node);
      if (holders.every((node) => node !== undefined && node.id !== machineId)) await this.cancel(id);
    }
  }

  private cancel(id: string): Promise<void> {
    return this.transactor.run(async (tx) => {
      const command = await this.commands.lock(tx, id);
      if (command?.finishedAt === null)
        await this.answers.cancel(tx, command, `${command.machineName} is down, and another node has taken over.`);
    });
  }
}
