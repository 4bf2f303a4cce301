import { Injectable } from '@nestjs/common';
import type { EntityManager } from 'typeorm';
import { ulid } from 'ulid';
import { importUserOf } from '#libs/contracts';
import { DomainError, OwnerConflict } from '#libs/errors';
import type { ChangeResult } from '../../changes/changes.service.js';
import { KindServices } from '../../changes/kinds/kind-services.js';
import { CommandOutbox } from '../../fleet/commands/command-outbox.js';
import { assertSiteIsIdle, openImports } from '../../site-imports/model/open-imports.js';
import { type ReportingNode, Reports } from '../../fleet/node-reports/reports.js';
import { SitesService } from '../../sites/core/sites.service.js';
import { StoreEntity } from '../../storage/model/store.entity.js';
import type { Actor } from '../../platform/actor/actor.js';
import { lockUntilCommit } from '../../platform/database/advisory-locks.js';
import { rowsOf } from '../../platform/database/rows-of.js';
import { invalidInput } from '../../platform/http/problems/validation.pipe.js';
import { SecretCipher } from '../../platform/secrets/secret-cipher.js';
import { OperationsService } from '../../records/operations/operations.service.js';
import { assertDatabaseIsIdle } from '../objects/database-transfers.js';
import { type Database, Databases } from '../objects/databases.service.js';
import { readClaims } from '../model/claims.js';
import { deriveToolPassword, nameToolLogin } from '../model/tool-logins.js';
import { describeTransfer, nameTransfer } from '../objects/transfer-operation.js';
import { ServiceConditions } from '../status/service-conditions.js';
import type { CreateSiteDump } from './site-dump.dto.js';
import { restartPhpAfter } from '../../sites/model/cache-times.js';

const BEGINS_WITHIN_MS = 15 * 60_000;

/** Has an app server write or load a dump in the directory of a database's site, with the rights of that site. */
@Injectable()
export class SiteDumps {
  constructor(
    private readonly databases: Databases,
    private readonly sites: SitesService,
    private readonly reports: Reports,
    private readonly conditions: ServiceConditions,
    private readonly operations: OperationsService,
    private readonly outbox: CommandOutbox,
    private readonly services: KindServices,
    private readonly cipher: SecretCipher,
  ) {}

  /** Imports `file`, or writes a dump if it is null. */
  async begin(actor: Actor, id: string, login: CreateSiteDump, file: string | null): Promise<ChangeResult<Database>> {
    const database = await this.databases.get(id);
    const { name, siteId, spec } = database;
    const user = login.user ?? nameToolLogin('adminer', siteId);
    const secret = login.user === undefined ? await deriveToolPassword(this.cipher, user) : login.password;
    const nodes = await this.reports.readAll();
    const writer = (await this.conditions.read()).get(spec.service)?.writer?.node;
    const password = await this.services.encryptSecret(secret ?? '');
    const until = new Date(this.services.clock.now().getTime() + BEGINS_WITHIN_MS).toISOString();
    const result = await this.services.changes.store({
      actor,
      ...nameTransfer(file),
      dryRun: false,
      work: async (tx) => {
        await lockUntilCommit(tx, 'hosting');
        const site = await this.sites.get(siteId, tx);
        if (site.state !== 'active') throw new OwnerConflict(`The site ${site.name} is ${site.state}.`);
        if (login.user !== undefined) await assertIsWritingUser(tx, siteId, user);
        await assertSiteIsIdle(tx, site);
        await assertDatabaseIsIdle(tx, database);
        const store = await tx.findOneByOrFail(StoreEntity, { id: site.storeId });
        const node = await chooseAppServer(tx, nodes, store.id);
        const guard = file === null ? null : await planGuard(tx, database, writer);
        const transfer = describeTransfer(actor, site.name, database, file);
        const { subject, title } = transfer;
        const operation = await this.operations.create(tx, transfer);
        const place = { site: site.name, store: store.name, serviceId: spec.service, database: name };
        // The guard is first, so that its reason is reported if it stops the import.
        if (guard !== null && file !== null) {
          await this.outbox.add(tx, {
            machineId: guard.node.id,
            machineName: guard.node.name,
            operationId: operation.id,
            step: { name: `guard:${name}`, title: `Keep the present contents of ${name} on ${guard.node.name}` },
            type: 'database.guard-import',
            payload: { serviceId: spec.service, database: name, user, password, file, guardId: guard.id },
          });
        }
        await this.outbox.add(tx, {
          machineId: node.id,
          machineName: node.name,
          operationId: operation.id,
          step: { name: `transfer:${name}`, title: `${title} on ${node.name}` },
          type: 'database.site-dump',
          payload: {
            ...place,
            user,
            password,
            file,
            until,
            ...(guard && { guard: { id: guard.id, importUser: guard.importUser } }),
          },
        });
        if (file !== null) await restartPhpAfter(tx, operation.id, siteId);
        return { subject, before: null, after: { node: node.name, user, file }, object: operation };
      },
    });
    return { ...result, object: database, operation: result.object };
  }
}

/** The database's node undoes a failed import. */
async function planGuard(
  tx: EntityManager,
  { id, name, siteId }: Database,
  writer: ReportingNode | undefined,
): Promise<{ readonly id: string; readonly importUser: string; readonly node: ReportingNode }> {
  if (writer === undefined) throw new DomainError('node-unreachable', `No node serves the database ${name}.`);
  const claim = (await readClaims(tx, 'database', [siteId])).find(({ objectId }) => objectId === id);
  if (claim === undefined) throw new OwnerConflict(`The data of the database ${name} was purged.`);
  return { id: ulid(), importUser: importUserOf(claim), node: writer };
}

/** A read-only user does not see the triggers, so its dump would be incomplete. */
async function assertIsWritingUser(tx: EntityManager, siteId: string, name: string): Promise<void> {
  const found = await rowsOf(
    tx,
    `SELECT FROM site_object WHERE kind = 'database-user' AND site_id = $1 AND name = $2 AND spec ->> 'access' = 'read-write'`,
    [siteId, name],
  );
  if (found.length === 0)
    throw invalidInput([{ pointer: '/user', message: 'is not a database user of this site that may write' }]);
}

async function chooseAppServer(
  tx: EntityManager,
  nodes: readonly ReportingNode[],
  storeId: string,
): Promise<ReportingNode> {
  const able = nodes.filter(
    (node) => node.report?.mounts?.some(({ id, state }) => id === storeId && state === 'mounted') === true,
  );
  if (able.length === 0) throw new DomainError('node-unreachable', "No app server can access the site's files now.");
  const open = await openImports(tx);
  const countWork = ({ id }: ReportingNode): number => open.filter(({ machineId }) => machineId === id).length;
  return able.reduce((best, node) => (countWork(node) < countWork(best) ? node : best));
}
