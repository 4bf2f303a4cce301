import type { EntityManager } from 'typeorm';
import type { CommandType } from '#libs/contracts';
import type { Change } from '../../changes/change.js';
import type { ChangeResult, ChangesService } from '../../changes/changes.service.js';
import type { CommandOutbox } from '../../fleet/commands/command-outbox.js';
import type { NewCommand } from '../../fleet/commands/command.js';
import type { ReportingNode } from '../../fleet/node-reports/reports.js';
import type { SiteEntity } from '../../sites/model/site.entity.js';
import { lockUntilCommit } from '../../platform/database/advisory-locks.js';
import type { OperationsService } from '../../records/operations/operations.service.js';
import { restartPhpAfter } from '../../sites/model/cache-times.js';

interface ImportServices {
  readonly changes: ChangesService;
  readonly operations: OperationsService;
  readonly outbox: CommandOutbox;
}

/** One part of a cPanel account, such as its mail, that is ready to be imported into a site. */
interface PlannedImport<T extends CommandType> extends Pick<Change<unknown>, 'actor' | 'action' | 'title'> {
  readonly site: SiteEntity;
  /** The node that has the backup. */
  readonly node: ReportingNode;
  /** These create the objects that the site lacks. */
  readonly changes: readonly Change<unknown>[];
  /** Lines for the log of the operation. */
  readonly notes: readonly string[];
  /** What the audit entry says about the import. */
  readonly audited: object;
  /** Runs under the lock, before any change, and throws to refuse the import. */
  readonly check?: (tx: EntityManager) => Promise<void>;
  /** Has the node load the data. Null if there is none. */
  readonly command: (Pick<NewCommand<T>, 'type' | 'payload'> & { readonly title: string }) | null;
}

/** Creates the objects and queues the command, as one change. */
export async function applyImport<T extends CommandType>(
  { changes, operations, outbox }: ImportServices,
  plan: PlannedImport<T>,
): Promise<ChangeResult<SiteEntity>> {
  const { actor, action, title, site, node, command } = plan;
  const subject = { type: 'site', id: site.id, name: site.name };
  // A repeated import creates no object, but changes data, so it needs an audit entry of its own.
  const audit: Change<unknown>['work'] = () =>
    Promise.resolve({ subject, before: null, after: plan.audited, object: site });
  const result = await changes.applyAll({
    actor,
    action,
    title,
    dryRun: false,
    subject,
    prepare: async (tx) => {
      await lockUntilCommit(tx, 'hosting');
      await plan.check?.(tx);
    },
    changes: [...plan.changes, { action, work: audit }],
    announce: async (tx, operationId) => {
      for (const note of plan.notes) await operations.log(operationId, note, tx);
      if (command === null) return 0;
      const { type, payload } = command;
      const step = { name: `import:${node.name}`, title: command.title };
      await outbox.add(tx, { machineId: node.id, machineName: node.name, operationId, step, type, payload });
      if (type === 'cpanel.import') await restartPhpAfter(tx, operationId, site.id);
      return 1;
    },
  });
  return { ...result, object: site };
}
