import { Injectable } from '@nestjs/common';
import { DomainError } from '#libs/errors';
import { type ChangeResult, ChangesService } from '../../changes/changes.service.js';
import { readCluster } from '../../fleet/cluster/read-cluster.js';
import { CommandOutbox } from '../../fleet/commands/command-outbox.js';
import type { ReportingNode } from '../../fleet/node-reports/reports.js';
import type { Actor } from '../../platform/actor/actor.js';
import { Clock } from '../../platform/config/clock.js';
import { rowsOf } from '../../platform/database/rows-of.js';
import { ManagerBackups } from '../manager/manager-backups.js';
import { BackupCoverage, type BackupSubject } from './backup-coverage.js';
import type { BackupDestinationView, RunBackups } from './backup-destination.dto.js';
import { subjectOf } from './describe-destination.js';

const RUNNING = `SELECT 1 FROM command WHERE type = 'backup.run' AND finished_at IS NULL AND machine_id = ANY($1)`;

/** Backs up the whole cluster outside the schedule. */
@Injectable()
export class BackupRuns {
  constructor(
    private readonly coverage: BackupCoverage,
    private readonly changes: ChangesService,
    private readonly outbox: CommandOutbox,
    private readonly clock: Clock,
    private readonly managerBackups: ManagerBackups,
  ) {}

  async start(actor: Actor, input: RunBackups): Promise<ChangeResult<BackupDestinationView>> {
    const view = await this.coverage.view();
    const subjects = (await this.coverage.listSubjects()).filter(({ isExternalStore }) => !isExternalStore);
    if (!view.isEnabled && (subjects.length === 0 || subjects.some(({ backup }) => backup === undefined)))
      throw new DomainError('conflict', 'Backups are disabled.', {
        hint: 'Enable them with "directorate backups enable".',
      });
    const nodes = new Map(subjects.map(requireNode).map(({ id, name }) => [id, name]));
    const requestedAt = this.clock.now().toISOString();
    const result = await this.changes.apply({
      actor,
      action: 'backup.run',
      title: 'Back up all stores and database services',
      dryRun: false,
      work: async (tx) => {
        // A node runs only a few commands at a time, so waiting backups would hold up its configuration.
        if ((await rowsOf(tx, RUNNING, [[...nodes.keys()]])).length > 0)
          throw new DomainError('conflict', 'A backup of the cluster is already running.');
        const after = { nodes: [...nodes.values()], manager: input.manager !== false };
        return { subject: subjectOf(await readCluster(tx)), before: null, after, object: view };
      },
      announce: async (tx, operationId) => {
        for (const [machineId, machineName] of nodes) {
          const served = subjects.filter(({ node }) => node?.id === machineId);
          const payload = { requestedAt, subjects: served.map(({ id, name }) => ({ id, name })) };
          const step = { name: `backup:${machineName}`, title: `Back up ${machineName}` };
          await this.outbox.add(tx, { machineId, machineName, operationId, step, type: 'backup.run', payload });
        }
        return nodes.size;
      },
    });
    if (view.isEnabled && input.manager !== false) await this.managerBackups.request();
    return result;
  }
}

/** A run that left something out would still end as a success, so it is refused. */
function requireNode({ kind, name, node }: BackupSubject): ReportingNode {
  if (node !== undefined) return node;
  throw new DomainError(
    'conflict',
    `The ${kind.replace('-', ' ')} ${name} cannot be backed up, because no node serves it.`,
    {
      hint: 'To back up a single node, run "directorate-agent backup" there.',
    },
  );
}
