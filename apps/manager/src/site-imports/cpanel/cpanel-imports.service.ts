import { Injectable } from '@nestjs/common';
import { type CpanelAccount, cpanelAccount } from '#libs/contracts';
import { DomainError, messageOf } from '#libs/errors';
import { type ChangeResult, ChangesService } from '../../changes/changes.service.js';
import { CommandOutbox } from '../../fleet/commands/command-outbox.js';
import { MachineQuestions } from '../../fleet/commands/machine-questions.js';
import { type ReportingNode, Reports } from '../../fleet/node-reports/reports.js';
import type { SiteEntity } from '../../sites/model/site.entity.js';
import { SitesService } from '../../sites/core/sites.service.js';
import type { Actor } from '../../platform/actor/actor.js';
import { Transactor } from '../../platform/database/transactor.js';
import { invalidInput } from '../../platform/http/problems/validation.pipe.js';
import { OperationsService } from '../../records/operations/operations.service.js';
import { findOnlyService, noDatabaseService } from '../../databases/objects/databases.service.js';
import { readClaims } from '../../databases/model/claims.js';
import { ServiceConditions } from '../../databases/status/service-conditions.js';
import { StoreEntity } from '../../storage/model/store.entity.js';
import { importingMachine } from '../files/importing-machine.js';
import { applyImport } from './apply-import.js';
import type { ImportCpanelAccount } from './cpanel-import.dto.js';
import { CpanelObjects } from './cpanel-objects.js';

const PATIENCE_MS = 55_000;

/** Imports the databases, their users and the cron jobs of a cPanel account into a site, as one change. */
@Injectable()
export class CpanelImports {
  constructor(
    private readonly sites: SitesService,
    private readonly conditions: ServiceConditions,
    private readonly objects: CpanelObjects,
    private readonly questions: MachineQuestions,
    private readonly changes: ChangesService,
    private readonly operations: OperationsService,
    private readonly outbox: CommandOutbox,
    private readonly reports: Reports,
    private readonly transactor: Transactor,
  ) {}

  async begin(actor: Actor, siteId: string, input: ImportCpanelAccount): Promise<ChangeResult<SiteEntity>> {
    const { source } = input;
    const site = await this.sites.getUnarchived(siteId);
    const writer = await this.findWriter(siteId, input.service);
    const node = writer?.node ?? (await this.findStoreNode(site));
    const account = selectDatabases(await this.examine(actor, site, node, source), input.databases);
    if (writer === null && account.databases.length > 0) throw noDatabaseService();
    const serviceId = writer?.serviceId ?? '';
    const { changes, notes } = await this.objects.plan(actor, siteId, serviceId, account);
    const payload = { serviceId, source, databases: account.databases };
    const services = { changes: this.changes, operations: this.operations, outbox: this.outbox };
    return applyImport(services, {
      actor,
      action: 'site.import-cpanel',
      title: `Import the databases and cron jobs of ${source} into ${site.name}`,
      site,
      node,
      changes,
      notes,
      audited: payload,
      command: writer && { type: 'cpanel.import', payload, title: `Load the databases on ${node.name}` },
    });
  }

  /** Returns null if the cluster has no database service. */
  private async findWriter(
    siteId: string,
    name: string | undefined,
  ): Promise<{ serviceId: string; node: ReportingNode } | null> {
    const { reader } = this.transactor;
    const conditions = await this.conditions.read();
    const named = [...conditions.values()].find(({ service }) => service.name === name);
    if (name !== undefined && named === undefined)
      throw invalidInput([{ pointer: '/service', message: 'is not a database service' }]);
    if (conditions.size === 0) return null;
    const [claim] = await readClaims(reader, 'database', [siteId]);
    const serviceId = named?.service.id ?? claim?.serviceId ?? (await findOnlyService(reader, '/service'));
    const { writer, reason = '' } = conditions.get(serviceId) ?? {};
    if (!writer) throw new DomainError('node-unreachable', `No node serves the databases. ${reason}`.trim());
    return { serviceId, node: writer.node };
  }

  private async findStoreNode({ storeId }: SiteEntity): Promise<ReportingNode> {
    const store = await this.transactor.reader.findOneByOrFail(StoreEntity, { id: storeId });
    return importingMachine(store, await this.reports.readAll());
  }

  private async examine(actor: Actor, site: SiteEntity, node: ReportingNode, source: string): Promise<CpanelAccount> {
    try {
      const answer = await this.questions.queryNode(actor, {
        machineId: node.id,
        machineName: node.name,
        type: 'cpanel.examine',
        kind: 'site.examine-cpanel',
        patienceMs: PATIENCE_MS,
        payload: { site: site.name, domains: [...site.domains], source },
        title: `Inspect ${source} on ${node.name}`,
        step: 'Read the settings of the account',
      });
      return cpanelAccount.parse(answer);
    } catch (error) {
      const hint = `The backup must be in the import directory of ${node.name}. Unpack a large backup there first, and import the directory.`;
      throw new DomainError('conflict', messageOf(error), { hint, cause: error });
    }
  }
}

function selectDatabases(account: CpanelAccount, names: readonly string[] = account.databases): CpanelAccount {
  const unknown = names.findIndex((name) => !account.databases.includes(name));
  if (unknown !== -1) {
    const message = `is not in the backup, which has: ${account.databases.join(', ') || 'no database'}`;
    throw invalidInput([{ pointer: `/databases/${unknown}`, message }]);
  }
  const undumped = names.find((name) => account.dumpBytes?.[name] === 0);
  if (undumped !== undefined) {
    const hint = 'Make a new backup, or select the other databases.';
    throw new DomainError('conflict', `The dump of ${undumped} is empty or missing in the backup.`, { hint });
  }
  const select = (databases: readonly string[]): string[] => databases.filter((name) => names.includes(name));
  const users = account.users.map((user) => ({ ...user, databases: select(user.databases) }));
  return {
    ...account,
    databases: select(account.databases),
    users: users.filter(({ databases }) => databases.length > 0),
  };
}
