import { Injectable } from '@nestjs/common';
import { htaccessAnswer } from '#libs/contracts';
import { DomainError, messageOf, OwnerConflict, ownerMessageOf } from '#libs/errors';
import { MachineQuestions } from '../../fleet/commands/machine-questions.js';
import type { Actor } from '../../platform/actor/actor.js';
import { Reports } from '../../fleet/node-reports/reports.js';
import { SitesService } from '../core/sites.service.js';
import type { HtaccessView } from './htaccess.dto.js';

/** The agent itself gives up earlier. */
const PATIENCE_MS = 30_000;

/** Asks an app server which lines of a site's `.htaccess` files it does not apply. */
@Injectable()
export class HtaccessChecks {
  constructor(
    private readonly sites: SitesService,
    private readonly reports: Reports,
    private readonly questions: MachineQuestions,
  ) {}

  async examine(actor: Actor, siteId: string): Promise<HtaccessView> {
    const { name, state, storeId } = await this.sites.get(siteId);
    if (state !== 'active') throw new OwnerConflict(`The site ${name} is ${state}.`);
    const servers = (await this.reports.readAll()).filter(({ roles }) => roles.includes('app-server'));
    const node = servers.find(({ report }) =>
      report?.mounts?.some((mount) => mount.id === storeId && mount.state === 'mounted'),
    );
    if (node === undefined) {
      const hint = "Check the site's status, which shows the cause.";
      throw new DomainError('node-unreachable', `No app server can read the files of ${name} right now.`, { hint });
    }
    try {
      const answer = await this.questions.queryNode(actor, {
        machineId: node.id,
        machineName: node.name,
        type: 'htaccess.examine',
        kind: 'site.examine-htaccess',
        patienceMs: PATIENCE_MS,
        payload: { siteId },
        title: `Check the .htaccess files of ${name}`,
        step: 'Read the files',
      });
      return { node: node.name, ...htaccessAnswer.parse(answer) };
    } catch (error) {
      throw new DomainError('conflict', messageOf(error), { cause: error, forOwner: ownerMessageOf(error) });
    }
  }
}
