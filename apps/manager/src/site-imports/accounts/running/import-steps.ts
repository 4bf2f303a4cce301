import { Injectable } from '@nestjs/common';
import { accountFilesResult, stagedNameOf } from '#libs/contracts';
import { DomainError } from '#libs/errors';
import { z } from 'zod';
import type { Command } from '../../../fleet/commands/command.js';
import { Reports } from '../../../fleet/node-reports/reports.js';
import { Transactor } from '../../../platform/database/transactor.js';
import { SiteViews } from '../../../sites/core/site-views.js';
import { SiteEntity } from '../../../sites/model/site.entity.js';
import { MailImports } from '../../mail/mail-imports.service.js';
import type { ImportStep, PlannedSite } from '../../model/account-import.js';
import { ImportCommands } from './import-commands.js';
import { ImportObjects } from './import-objects.js';
import type { Begun, ImportRun } from './import-run.js';

/** Begins the steps of an import. A `DomainError` says why a step cannot begin. */
@Injectable()
export class ImportSteps {
  constructor(
    private readonly transactor: Transactor,
    private readonly commands: ImportCommands,
    private readonly objects: ImportObjects,
    private readonly mail: MailImports,
    private readonly views: SiteViews,
    private readonly reports: Reports,
  ) {}

  async begin(run: ImportRun, { goal, title }: ImportStep): Promise<Begun> {
    if (!('site' in goal)) {
      if (goal.kind === 'check') return this.check(run);
      await this.objects.createSites(run);
      return this.objects.addLogin(run);
    }
    const planned = run.plan.sites.find(({ name }) => name === goal.site);
    if (planned === undefined) throw new Error(`The plan has no site ${goal.site}`);
    const site = await this.requireSite(planned);
    switch (goal.kind) {
      case 'send':
        return this.commands.sendPart(run, goal.part, site, title);
      case 'copy':
        return this.commands.copyFiles(run, planned, site, title);
      case 'settings':
        return this.objects.addSettings(run, planned, site);
      case 'databases':
        return this.commands.loadDatabases(run, planned, site, title);
      case 'publish':
        return this.commands.publish(run, site, title);
      case 'mail': {
        const source = stagedNameOf(run.id, 'mail');
        // The plan has named the mailboxes of the format mdbox, and how to get their messages.
        const { operation, warnings } = await this.mail.begin(run.actor, site.id, source, { allowsMdbox: true });
        return { tasks: [...warnings], ...(operation === null ? {} : { operationId: operation.id }) };
      }
    }
  }

  private async requireSite({ name }: PlannedSite): Promise<SiteEntity> {
    const site = await this.transactor.reader.findOneBy(SiteEntity, { name });
    if (site !== null && site.state !== 'archived') return site;
    throw new DomainError('conflict', `The site ${name} has been deleted.`, {
      hint: 'Restore it, and resume the import.',
    });
  }

  /** Waits until visitors would get the sites. One that only some nodes serve becomes a task. */
  private async check({ plan }: ImportRun): Promise<Begun> {
    const views = await this.views.views(await Promise.all(plan.sites.map((planned) => this.requireSite(planned))));
    const nodes = await this.reports.readAll();
    const lacking = nodes
      .filter(({ report }) => report?.missingPackages?.includes('apache2-bin') === true)
      .map(({ name }) => name);
    if (lacking.length > 0 && plan.sites.some(({ usesApache }) => usesApache))
      throw new DomainError(
        'conflict',
        `The sites need Apache for their .htaccess files, which is not installed on ${lacking.join(', ')}.`,
        {
          hint: 'Install the missing packages of these nodes, and resume the import.',
        },
      );
    const active = views.filter(({ spec }) => spec.state === 'active');
    // A site can also be down for a reason that is no fault of the import, such as its address.
    const unserved = active.find(({ status }) => !status.nodes.some(({ state }) => state === 'serving'));
    if (unserved !== undefined)
      throw new DomainError('node-unreachable', `${unserved.title} is not served. ${unserved.status.reason}`);
    return {
      tasks: active
        .filter(({ status }) => status.state !== 'up')
        .map(({ title, status }) => `${title}: ${status.reason}`),
    };
  }
}

/** Reads what the owner should know from the command that did the work of a step. */
export function summarizeStep({ goal }: ImportStep, command: Command | undefined): Pick<ImportStep, 'tasks' | 'notes'> {
  const result = command?.outcome?.result;
  const ofSite = (text: string): string => `${'site' in goal ? goal.site : ''}: ${text}`;
  if (goal.kind === 'copy') {
    const { tasks, notes } = accountFilesResult.parse(result);
    return { tasks: tasks.map(ofSite), notes: notes.map(ofSite) };
  }
  if (goal.kind === 'databases') return z.object({ notes: z.array(z.string()) }).safeParse(result).data ?? {};
  const former: unknown = goal.kind === 'publish' ? Reflect.get(Object(result), 'former') : null;
  return typeof former === 'string' ? { notes: [ofSite(`The previous files were kept in ${former}.`)] } : {};
}
