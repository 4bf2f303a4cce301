import { Injectable, Logger } from '@nestjs/common';
import { type BackupPartStatus, backupStatusPage } from '#libs/contracts';
import { messageOf } from '#libs/errors';
import { MachineQuestions } from '../../fleet/commands/machine-questions.js';
import type { ReportingNode } from '../../fleet/node-reports/reports.js';
import { SYSTEM_ACTOR } from '../../platform/actor/system-actor.js';
import { Clock } from '../../platform/config/clock.js';
import { Transactor } from '../../platform/database/transactor.js';
import type { BackupSubject } from '../destination/backup-coverage.js';
import { titleOf } from './verification-alarms.js';
import {
  deleteRepositoryRow,
  readRepositoryRows,
  type RepositoryRow,
  saveParts,
  saveRepositoryRow,
} from './verification-rows.js';

const PATIENCE_MS = 20_000;
const RETRY_MS = 300_000;
/** Enough for the largest database service. */
const MAX_PAGES = 250;

/** Copies the backup times of sites from a node, whenever its report shows that they have changed. */
@Injectable()
export class PartCollector {
  private readonly logger = new Logger(PartCollector.name);
  private readonly retryAtMs = new Map<string, number>();

  constructor(
    private readonly questions: MachineQuestions,
    private readonly transactor: Transactor,
    private readonly clock: Clock,
  ) {}

  async collect(subjects: readonly BackupSubject[]): Promise<void> {
    const rows = new Map((await readRepositoryRows(this.transactor.reader)).map((row) => [row.subjectId, row]));
    for (const subjectId of rows.keys())
      if (!subjects.some(({ id }) => id === subjectId))
        await this.transactor.run((tx) => deleteRepositoryRow(tx, subjectId));
    for (const subject of subjects) {
      if ((this.retryAtMs.get(subject.id) ?? 0) > this.clock.now().getTime()) continue;
      await this.collectSubject(subject, rows.get(subject.id)).catch((error: unknown) => {
        this.retryAtMs.set(subject.id, this.clock.now().getTime() + RETRY_MS);
        this.logger.warn(`The backup times of the ${titleOf(subject)} were not read: ${messageOf(error)}`);
      });
    }
  }

  private async collectSubject(subject: BackupSubject, row: RepositoryRow | undefined): Promise<void> {
    const { id: subjectId, node, backup } = subject;
    if (node === undefined || backup?.verification === undefined || backup.state === 'waiting') return;
    const { revision, checkedAt } = backup.verification;
    const now = this.clock.now();
    if (row === undefined || new Date(checkedAt ?? 0) > (row.checkedAt ?? new Date(0)))
      await this.transactor.run((tx) => saveRepositoryRow(tx, subjectId, checkedAt, now));
    if (revision === null || revision === row?.revision) return;
    const parts = await this.queryParts(subject, node);
    await this.transactor.run((tx) =>
      saveParts(tx, { subjectId, revision, parts, isCurrent: backup.state === 'done' }, now),
    );
  }

  private async queryParts(subject: BackupSubject, node: ReportingNode): Promise<BackupPartStatus[]> {
    const parts: BackupPartStatus[] = [];
    for (let pages = 0; pages < MAX_PAGES; pages += 1) {
      const answer = await this.questions.queryNode(SYSTEM_ACTOR, {
        machineId: node.id,
        machineName: node.name,
        type: 'backup.status',
        kind: 'backup.read-times',
        patienceMs: PATIENCE_MS,
        payload: { subjectId: subject.id, offset: parts.length },
        title: `Read the backup times of the ${titleOf(subject)}`,
        step: 'Ask the node',
      });
      const page = backupStatusPage.parse(answer);
      parts.push(...page.parts);
      if (page.isLast) return parts;
    }
    throw new Error(`${node.name} lists too many sites.`);
  }
}
