import { Injectable } from '@nestjs/common';
import { importAnswer, messagesVersionOf, ZIP_ENCODINGS_SINCE, type ZipEncoding } from '#libs/contracts';
import { DomainError, ENCODING_ADVICE, messageOf } from '#libs/errors';
import type { EntityManager } from 'typeorm';
import { type ChangeResult, ChangesService } from '../../changes/changes.service.js';
import { CommandOutbox } from '../../fleet/commands/command-outbox.js';
import { MachineQuestions, QuestionFailed } from '../../fleet/commands/machine-questions.js';
import { type Actor, recordedActor } from '../../platform/actor/actor.js';
import { lockUntilCommit } from '../../platform/database/advisory-locks.js';
import { readEntities } from '../../platform/database/prepared.js';
import { Transactor } from '../../platform/database/transactor.js';
import { OperationsService } from '../../records/operations/operations.service.js';
import { type ReportingNode, Reports } from '../../fleet/node-reports/reports.js';
import type { SiteEntity } from '../../sites/model/site.entity.js';
import { titleOf } from '../../sites/core/site-views.js';
import { SitesService } from '../../sites/core/sites.service.js';
import { conditionOf } from '../../storage/stores/store-status.js';
import { StoreEntity } from '../../storage/model/store.entity.js';
import { StoreUsage } from '../../storage/stores/store-usage.js';
import { importingMachine } from './importing-machine.js';
import { assertImportable, assertPlanWorks } from './import-obstacles.js';
import type { ExamineImport, ImportExaminationView, ImportSite } from './site-import.dto.js';
import { restartPhpAfter } from '../../sites/model/cache-times.js';

/** How long to wait for an agent to inspect a source. The agent itself stops after 45 seconds. */
const PATIENCE_MS = 55_000;
/** The share of a store's free space that an import must leave free. */
const SPARE = 0.02;

interface Place {
  readonly machine: ReportingNode;
  readonly store: StoreEntity;
  readonly roomBytes: number | null;
}

/** Imports pages into a site, from files that an admin has copied to the node of its store. */
@Injectable()
export class SiteImports {
  constructor(
    private readonly sites: SitesService,
    private readonly reports: Reports,
    private readonly usage: StoreUsage,
    private readonly questions: MachineQuestions,
    private readonly changes: ChangesService,
    private readonly operations: OperationsService,
    private readonly outbox: CommandOutbox,
    private readonly transactor: Transactor,
  ) {}

  /** Lists the available sources and shows what would be imported from one of them. Changes nothing. */
  async examine(
    actor: Actor,
    siteId: string,
    { source, from, encoding, isStrict = false }: ExamineImport,
  ): Promise<ImportExaminationView> {
    const site = await this.sites.getUnarchived(siteId);
    const { machine, roomBytes } = await this.placeOf(site, this.transactor.reader);
    const { id: machineId, name: machineName } = machine;
    const names = encodingFor(machine, encoding);
    if (isStrict) await assertImportable(this.transactor.reader, site, from);
    const examination = await this.questions
      .queryNode(actor, {
        machineId,
        machineName,
        type: 'import.examine',
        kind: 'site.examine-import',
        patienceMs: PATIENCE_MS,
        payload: { domains: [...site.domains], source: source ?? null, from: from ?? null, ...names },
        title:
          source === undefined ? `List the import sources on ${machineName}` : `Inspect ${source} on ${machineName}`,
        step: 'Read the import directory',
      })
      .then((answer) => ({ node: machineName, roomBytes, ...importAnswer.parse(answer) }))
      .catch((error: unknown) => {
        throw refusalOf(error, isStrict);
      });
    if (isStrict) assertPlanWorks(site, examination);
    return examination;
  }

  /** Starts an import. The site serves its previous pages until the new ones are complete. */
  async begin(actor: Actor, siteId: string, input: ImportSite): Promise<ChangeResult<SiteEntity>> {
    const { source, from, encoding } = input;
    const result = await this.changes.store({
      actor,
      action: 'site.import',
      title: 'Import pages',
      dryRun: false,
      work: async (tx) => {
        await lockUntilCommit(tx, 'hosting');
        const site = await this.sites.getUnarchived(siteId);
        const { machine, store, roomBytes } = await this.placeOf(site, tx);
        await assertImportable(tx, site, from);
        const { id: machineId, name: machineName } = machine;
        const subject = { type: 'site', id: site.id, name: site.name };
        const operation = await this.operations.create(tx, {
          kind: 'site.import',
          title: `Import ${source} into ${titleOf(site)}`,
          steps: [],
          subject,
          actor: recordedActor(actor),
        });
        await this.outbox.add(tx, {
          machineId,
          machineName,
          type: 'site.import',
          operationId: operation.id,
          payload: {
            site: site.name,
            store: store.name,
            domains: [...site.domains],
            source,
            from: from ?? null,
            ...encodingFor(machine, encoding),
            roomBytes,
          },
          step: { name: `import:${site.name}`, title: `Import the pages on ${machineName}` },
        });
        await restartPhpAfter(tx, operation.id, site.id);
        return { subject, before: null, after: { source, from: from ?? null, encoding }, object: { site, operation } };
      },
    });
    const { site, operation } = result.object;
    return { ...result, object: site, operation };
  }

  private async placeOf(site: SiteEntity, tx: EntityManager): Promise<Place> {
    const [store] = await readEntities(tx, StoreEntity, 'WHERE id = $1', [site.storeId]);
    if (store === undefined) throw new DomainError('not-found', `There is no store with the files of ${site.name}.`);
    const machines = await this.reports.readAll();
    const used = this.usage.readBySite(store.id).get(site.name)?.usedBytes ?? 0;
    const free = conditionOf(store, machines).room?.freeBytes ?? null;
    const limits = [
      ...(site.quotaBytes === 0 ? [] : [Math.max(0, site.quotaBytes - used)]),
      ...(free === null ? [] : [Math.floor(free * (1 - SPARE))]),
    ];
    const roomBytes = limits.length === 0 ? null : Math.min(...limits);
    return { machine: importingMachine(store, machines), store, roomBytes };
  }
}

/** Returns the field for a command to this node. */
function encodingFor({ name, report }: ReportingNode, encoding: ZipEncoding | undefined): { encoding?: ZipEncoding } {
  if (encoding === undefined) return {};
  if (messagesVersionOf(report?.agentVersion) >= ZIP_ENCODINGS_SINCE) return { encoding };
  throw new DomainError('conflict', `The agent on ${name} is too old to accept an encoding: update it.`);
}

function refusalOf(error: unknown, isStrict: boolean): DomainError {
  if (isStrict && error instanceof QuestionFailed && error.failureCode === 'command-timeout')
    return new DomainError('command-timeout', error.message, { cause: error });
  if (error instanceof QuestionFailed && error.failureCode === 'encoding-required')
    return new DomainError('encoding-required', error.message, { ...ENCODING_ADVICE, cause: error });
  return new DomainError('conflict', messageOf(error), { cause: error });
}
