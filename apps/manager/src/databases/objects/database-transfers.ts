import { Injectable } from '@nestjs/common';
import type { EntityManager } from 'typeorm';
import { DomainError, OwnerConflict } from '#libs/errors';
import { type ChangeResult, ChangesService } from '../../changes/changes.service.js';
import { CommandOutbox } from '../../fleet/commands/command-outbox.js';
import { readOwningSites } from '../../sites/objects/owning-site.js';
import type { Actor } from '../../platform/actor/actor.js';
import { lockUntilCommit } from '../../platform/database/advisory-locks.js';
import { rowsOf } from '../../platform/database/rows-of.js';
import { OperationsService } from '../../records/operations/operations.service.js';
import { readClaims } from '../model/claims.js';
import { ServiceConditions } from '../status/service-conditions.js';
import { type Database, Databases } from './databases.service.js';
import { describeTransfer, nameTransfer } from './transfer-operation.js';
import { assertSitesAreRecovered } from '../../node-recovery/model/recovery.js';
import { restartPhpAfter } from '../../sites/model/cache-times.js';

/** Starts dumps and imports on the node that serves a database. */
@Injectable()
export class DatabaseTransfers {
  constructor(
    private readonly databases: Databases,
    private readonly conditions: ServiceConditions,
    private readonly changes: ChangesService,
    private readonly operations: OperationsService,
    private readonly outbox: CommandOutbox,
  ) {}

  /** Imports `file`, or writes a dump if it is null. */
  async begin(actor: Actor, id: string, file: string | null): Promise<ChangeResult<Database>> {
    const services = await this.conditions.read();
    const result = await this.changes.store({
      actor,
      ...nameTransfer(file),
      dryRun: false,
      work: async (tx) => {
        await lockUntilCommit(tx, 'hosting');
        const database = await this.databases.get(id, tx);
        const { name, siteId, spec } = database;
        if (!(await readClaims(tx, 'database', [siteId])).some(({ objectId }) => objectId === id))
          throw new OwnerConflict(`The data of the database ${name} was purged.`);
        const { writer, reason = '' } = services.get(spec.service) ?? {};
        if (!writer) throw new DomainError('node-unreachable', `No node serves the database ${name}. ${reason}`.trim());
        const { id: machineId, name: machineName } = writer.node;
        await assertDatabaseIsIdle(tx, database);
        const site = (await readOwningSites(tx, [database]))(database);
        await assertSitesAreRecovered(tx, [site]);
        const transfer = describeTransfer(actor, site.name, database, file);
        const { subject, title } = transfer;
        const operation = await this.operations.create(tx, transfer);
        const step = { name: `transfer:${name}`, title: `${title} on ${machineName}` };
        const command = { machineId, machineName, operationId: operation.id, step };
        const payload = { serviceId: spec.service, database: name };
        if (file === null) await this.outbox.add(tx, { ...command, type: 'database.dump', payload });
        else await this.outbox.add(tx, { ...command, type: 'database.import', payload: { ...payload, file } });
        if (file !== null) await restartPhpAfter(tx, operation.id, siteId);
        return { subject, before: null, after: { node: machineName, file }, object: { database, operation } };
      },
    });
    return { ...result, object: result.object.database, operation: result.object.operation };
  }
}

/** A customer's dump runs on an app server, and the other transfers on the database's node, so they could overlap. */
export async function assertDatabaseIsIdle(
  tx: EntityManager,
  {
    id,
    name,
    siteId,
    spec,
  }: Pick<Database, 'id' | 'name' | 'siteId'> & { readonly spec: Pick<Database['spec'], 'service'> },
): Promise<void> {
  const open = await rowsOf(
    tx,
    `SELECT FROM command WHERE state IN ('pending', 'sent')
       AND type IN ('database.dump', 'database.import', 'database.site-dump', 'database.guard-import',
         'backup.create', 'backup.restore')
       AND (payload ->> 'serviceId' = $1 AND payload ->> 'database' = $2 OR (payload -> 'databaseIds')::jsonb ? $3)
     UNION ALL SELECT FROM site_restore WHERE is_open AND site_id = $4`,
    [spec.service, name, id, siteId],
  );
  if (open.length === 0) return;
  const hint = 'Wait until that has finished.';
  throw new OwnerConflict(`The database ${name} is being dumped, imported or restored.`, { hint });
}
