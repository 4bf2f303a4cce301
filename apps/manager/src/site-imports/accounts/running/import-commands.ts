import { Injectable } from '@nestjs/common';
import type { EntityManager } from 'typeorm';
import { type CommandPayload, type CommandType, type ImportPart, stagedNameOf } from '#libs/contracts';
import { DomainError } from '#libs/errors';
import { readClaims } from '../../../databases/model/claims.js';
import { ServiceConditions } from '../../../databases/status/service-conditions.js';
import { CommandOutbox } from '../../../fleet/commands/command-outbox.js';
import { MachineRepository } from '../../../fleet/machines/machine.repository.js';
import { type ReportingNode, Reports } from '../../../fleet/node-reports/reports.js';
import { MailConditions } from '../../../mail/status/mail-conditions.js';
import { type Actor, recordedActor } from '../../../platform/actor/actor.js';
import { lockUntilCommit } from '../../../platform/database/advisory-locks.js';
import { rowsOf } from '../../../platform/database/rows-of.js';
import { Transactor } from '../../../platform/database/transactor.js';
import { OperationsService } from '../../../records/operations/operations.service.js';
import { restartPhpAfter } from '../../../sites/model/cache-times.js';
import type { SiteEntity } from '../../../sites/model/site.entity.js';
import { StoreEntity } from '../../../storage/model/store.entity.js';
import { importingMachine } from '../../files/importing-machine.js';
import type { AccountImportEntity, PlannedSite } from '../../model/account-import.js';
import { assertSiteIsIdle } from '../../model/open-imports.js';
import { actorOf, type Begun, type ImportRun } from './import-run.js';

interface Order<T extends CommandType> {
  readonly node: Pick<ReportingNode, 'id' | 'name'>;
  readonly type: T;
  readonly payload: CommandPayload<T>;
  readonly title: string;
}

interface Subject {
  readonly id: string;
  readonly name: string;
  readonly actor: Actor;
}

/** Sends the commands of an import to the nodes, each in an operation of its own. */
@Injectable()
export class ImportCommands {
  constructor(
    private readonly transactor: Transactor,
    private readonly operations: OperationsService,
    private readonly outbox: CommandOutbox,
    private readonly reports: Reports,
    private readonly machines: MachineRepository,
    private readonly databases: ServiceConditions,
    private readonly mail: MailConditions,
  ) {}

  read(entity: AccountImportEntity): Promise<Begun> {
    const { source, node, token, choices, reading } = entity.details;
    const corrections = choices.corrections ?? [];
    const common = {
      importId: entity.id,
      token,
      roots: corrections.flatMap(({ domain, root }) => (root === undefined ? [] : { domain, root })),
      paths: [...new Set(corrections.flatMap(({ paths = [] }) => paths))],
    };
    const [subject, { title }] = [{ id: entity.id, name: entity.name, actor: actorOf(entity) }, reading];
    return this.transactor.run((tx) =>
      'backup' in source
        ? this.send(tx, subject, { node, title, type: 'account.unpack', payload: { ...common, source: source.backup } })
        : this.send(tx, subject, { node, title, type: 'account.fetch', payload: { ...common, ...source.server } }),
    );
  }

  /** Has the node that needs a part fetch it, unless that node has read the account itself. */
  async sendPart(run: ImportRun, part: ImportPart, site: SiteEntity, title: string): Promise<Begun> {
    const node = await this.findNodeFor(part, site);
    if (node.id === run.node.id) return {};
    const sender = (await this.machines.list()).find(({ id }) => id === run.node.id);
    if (sender === undefined)
      throw new DomainError('not-found', `${run.node.name} has left the cluster.`, { hint: 'Repeat the import.' });
    const addresses = sender.addresses.map(({ address }) => address).filter((address) => !/^fe[89ab].:/i.test(address));
    const from = { machineId: sender.id, addresses: addresses.slice(0, 16), port: sender.agentPort };
    const payload = { importId: run.id, token: run.token, part, from };
    const begun = await this.transactor.run((tx) =>
      this.send(tx, run, { node, title, type: 'account.fetch-part', payload }),
    );
    return { ...begun, receiverId: node.id };
  }

  async copyFiles(run: ImportRun, planned: PlannedSite, site: SiteEntity, title: string): Promise<Begun> {
    const { node, store } = await this.findStoreNode(site);
    const { root, documentRoot, includes, excludes, hostSettings, usesApache } = planned;
    const files = { homes: run.survey.homes, root, documentRoot, includes, excludes, hostSettings, usesApache };
    const payload = { importId: run.id, site: site.name, store, ...files };
    return this.whenIdle(site, (tx) => this.send(tx, run, { node, title, type: 'account.copy-files', payload }));
  }

  async loadDatabases(run: ImportRun, planned: PlannedSite, site: SiteEntity, title: string): Promise<Begun> {
    const { node, serviceId } = await this.findWriter(site);
    const payload = {
      serviceId,
      source: stagedNameOf(run.id, 'databases'),
      databases: planned.databases.map(({ name }) => name),
    };
    return this.whenIdle(site, (tx) => this.send(tx, run, { node, title, type: 'cpanel.import', payload }));
  }

  async publish(run: ImportRun, site: SiteEntity, title: string): Promise<Begun> {
    const { node, store } = await this.findStoreNode(site);
    const payload = { importId: run.id, site: site.name, store };
    return this.whenIdle(site, async (tx) => {
      const begun = await this.send(tx, run, { node, title, type: 'account.publish', payload });
      await restartPhpAfter(tx, begun.operationId, site.id);
      return begun;
    });
  }

  /** A cancelled import's last command can still be reading the copy, which must not change under it. */
  async assertCopyIsUnused(tx: EntityManager, { name, details }: AccountImportEntity): Promise<void> {
    const { operationId = null } = details.run?.steps.find(({ isDone }) => isDone !== true) ?? {};
    const open = await rowsOf<{ id: string }>(
      tx,
      'SELECT machine_id AS id FROM command WHERE operation_id = $1 AND finished_at IS NULL',
      [operationId],
    );
    const busy = (await this.reports.readAll()).find(
      (node) => node.report !== null && open.some(({ id }) => id === node.id),
    );
    if (busy !== undefined)
      throw new DomainError('node-busy', `${busy.name} is still finishing a step of the import of ${name}.`, {
        hint: 'Wait for it.',
      });
  }

  /** Has the nodes delete their copies of the account. A node that is down does so when it returns. */
  async discard(tx: EntityManager, entity: AccountImportEntity, actor: Actor): Promise<void> {
    const { node: reader, receiverIds, run } = entity.details;
    const sites = await rowsOf<{ site: string; store: string }>(
      tx,
      'SELECT site.name AS site, store.name AS store FROM site JOIN store ON store.id = store_id WHERE site.name = ANY ($1)',
      [entity.state === 'succeeded' ? [] : (run?.plan.sites.map(({ name }) => name) ?? [])],
    );
    const nodes = (await this.reports.readAll()).filter(({ id }) => id === reader.id || receiverIds.includes(id));
    for (const node of nodes) {
      const title = `Delete the copy of ${entity.name} on ${node.name}`;
      await this.send(
        tx,
        { id: entity.id, name: entity.name, actor },
        { node, title, type: 'account.discard', payload: { importId: entity.id, sites } },
      );
    }
  }

  private async findNodeFor(part: ImportPart, site: SiteEntity): Promise<ReportingNode> {
    if (part === 'mail') return this.mail.requireHolder();
    return (await (part === 'files' ? this.findStoreNode(site) : this.findWriter(site))).node;
  }

  private async findStoreNode({
    storeId,
  }: SiteEntity): Promise<{ readonly node: ReportingNode; readonly store: string }> {
    const store = await this.transactor.reader.findOneByOrFail(StoreEntity, { id: storeId });
    return { node: importingMachine(store, await this.reports.readAll()), store: store.name };
  }

  private async findWriter(site: SiteEntity): Promise<{ readonly node: ReportingNode; readonly serviceId: string }> {
    const [claim] = await readClaims(this.transactor.reader, 'database', [site.id]);
    const serviceId = claim?.serviceId ?? '';
    const { writer, reason = '' } = (await this.databases.read()).get(serviceId) ?? {};
    if (!writer) throw new DomainError('node-unreachable', `No node serves the databases. ${reason}`.trim());
    return { node: writer.node, serviceId };
  }

  /** Other work on the site is a reason to wait, and not to fail. */
  private whenIdle(site: SiteEntity, send: (tx: EntityManager) => Promise<Begun>): Promise<Begun> {
    return this.transactor.run(async (tx) => {
      await lockUntilCommit(tx, 'hosting');
      await assertSiteIsIdle(tx, site).catch((cause: unknown) => {
        throw cause instanceof DomainError ? new DomainError('node-busy', cause.message, { cause }) : cause;
      });
      return send(tx);
    });
  }

  private async send<T extends CommandType>(
    tx: EntityManager,
    { id, name, actor }: Subject,
    { node, type, payload, title }: Order<T>,
  ): Promise<{ readonly operationId: string }> {
    const subject = { type: 'account-import', id, name };
    const operation = await this.operations.create(tx, {
      kind: 'account.import',
      title,
      steps: [],
      subject,
      actor: recordedActor(actor),
    });
    const step = { name: `import:${node.name}`, title: `Run on ${node.name}` };
    await this.outbox.add(tx, {
      machineId: node.id,
      machineName: node.name,
      operationId: operation.id,
      step,
      type,
      payload,
    });
    return { operationId: operation.id };
  }
}
