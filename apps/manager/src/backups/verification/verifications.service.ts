import { Injectable } from '@nestjs/common';
import { DomainError } from '#libs/errors';
import { type ChangeResult, ChangesService } from '../../changes/changes.service.js';
import { readClaims } from '../../databases/model/claims.js';
import { readCluster } from '../../fleet/cluster/read-cluster.js';
import { CommandOutbox } from '../../fleet/commands/command-outbox.js';
import type { ReportingNode } from '../../fleet/node-reports/reports.js';
import type { Actor } from '../../platform/actor/actor.js';
import { rowsOf } from '../../platform/database/rows-of.js';
import { Transactor } from '../../platform/database/transactor.js';
import { SitesService } from '../../sites/core/sites.service.js';
import { BackupCoverage, type BackupSubject } from '../destination/backup-coverage.js';
import type { BackupDestinationView } from '../destination/backup-destination.dto.js';
import { subjectOf } from '../destination/describe-destination.js';
import { titleOf } from './verification-alarms.js';
import type { VerifyBackups } from './verify-backups.dto.js';

const RUNNING = `SELECT 1 FROM command WHERE type = 'backup.verify' AND finished_at IS NULL AND machine_id = ANY($1)`;

/** Verifies backups outside the schedule. */
@Injectable()
export class BackupVerifications {
  constructor(
    private readonly coverage: BackupCoverage,
    private readonly sites: SitesService,
    private readonly changes: ChangesService,
    private readonly outbox: CommandOutbox,
    private readonly transactor: Transactor,
  ) {}

  async start(
    actor: Actor,
    { siteId, readAll = false, discardDamaged = false }: VerifyBackups,
  ): Promise<ChangeResult<BackupDestinationView>> {
    if (discardDamaged && !actor.scopes.has('backups:write'))
      throw new DomainError('forbidden', 'Discarding backups needs the scope backups:write.');
    const { subjects, keys } = await this.select(siteId);
    if (subjects.length === 0)
      throw new DomainError('conflict', 'There are no backups to verify.', {
        hint: 'Enable them with "directorate backups enable".',
      });
    const nodes = new Map(subjects.map(requireNode).map(({ id, name }) => [id, name]));
    const view = await this.coverage.view();
    const after = { siteId: siteId ?? null, readAll, discardDamaged };
    return this.changes.apply({
      actor,
      action: 'backup.verify',
      title: 'Verify the backups',
      dryRun: false,
      work: async (tx) => {
        if ((await rowsOf(tx, RUNNING, [[...nodes.keys()]])).length > 0)
          throw new DomainError('conflict', 'A verification is already running.');
        return { subject: subjectOf(await readCluster(tx)), before: null, after, object: view };
      },
      announce: async (tx, operationId) => {
        for (const [machineId, machineName] of nodes) {
          const served = subjects
            .filter(({ node }) => node?.id === machineId)
            .map((one) => ({ id: one.id, title: titleOf(one) }));
          const payload = { subjects: served, keys, readsAll: readAll, discardsDamaged: discardDamaged };
          const step = { name: `verify:${machineName}`, title: `Verify the backups of ${machineName}` };
          await this.outbox.add(tx, { machineId, machineName, operationId, step, type: 'backup.verify', payload });
        }
        return nodes.size;
      },
    });
  }

  private async select(siteId: string | undefined): Promise<{ subjects: BackupSubject[]; keys: string[] | null }> {
    const subjects = (await this.coverage.listSubjects()).filter(
      ({ isExternalStore, node, backup }) => !isExternalStore && (node === undefined || backup !== undefined),
    );
    if (siteId === undefined) return { subjects, keys: null };
    const site = await this.sites.getUnarchived(siteId);
    const databases = await readClaims(this.transactor.reader, 'database', [siteId]);
    const subjectIds = [site.storeId, ...databases.map(({ serviceId }) => serviceId)];
    return {
      subjects: subjects.filter(({ id }) => subjectIds.includes(id)),
      keys: [site.name, ...databases.map(({ id }) => id)],
    };
  }
}

function requireNode(subject: BackupSubject): ReportingNode {
  const { node, backup } = subject;
  if (node !== undefined && backup?.verification !== undefined) return node;
  const reason = node === undefined ? 'No node serves it.' : `${node.name} has no backup destination.`;
  throw new DomainError('conflict', `The backups of the ${titleOf(subject)} cannot be verified. ${reason}`);
}
