import { Injectable } from '@nestjs/common';
import { DomainError, OwnerConflict, SERVER_UNAVAILABLE } from '#libs/errors';
import { visit, type Visit } from '#libs/sites';
import { MachineDirectory } from '../../fleet/machines/machine-directory.js';
import { CheckTrials } from '../../load-balancing/services/trials/check-trials.service.js';
import type { Actor } from '../../platform/actor/actor.js';
import { Transactor } from '../../platform/database/transactor.js';
import type { SiteEntity } from '../model/site.entity.js';
import { SitesService } from '../core/sites.service.js';
import { Rehearsal } from '../../platform/database/rehearsal.js';
import { readAddressBook } from '../../load-balancing/addresses/address-book.js';

const TIMEOUT_MS = 5000;

/** Has a director fetch a site from every node, as a visitor would. */
@Injectable()
export class SiteProofs {
  constructor(
    private readonly sites: SitesService,
    private readonly trials: CheckTrials,
    private readonly machines: MachineDirectory,
    private readonly transactor: Transactor,
    private readonly rehearsal: Rehearsal,
  ) {}

  /** Fetches the site through its virtual IP, and through the address that is paired with it. */
  async visit(id: string): Promise<Visit> {
    this.rehearsal.refuse('visit virtual IPs, at which the original cluster answers');
    const site = await this.sites.get(id);
    const pair = (await readAddressBook(this.transactor.reader)).listPair(site.virtualIp);
    const visits = await Promise.all(
      pair.map((virtualIp) => visit({ virtualIp, domain: hostOf(site), from: 'the manager' })),
    );
    const worst = (['down', 'unknown'] as const).find((state) => visits.some((one) => one.state === state));
    return { state: worst ?? 'up', reason: visits.map(({ reason }) => reason).join(' ') };
  }

  /** Starts the test as a health check trial, and returns the id of its operation. */
  async begin(actor: Actor, id: string): Promise<string> {
    this.rehearsal.refuse('verify sites, because the original cluster answers at their virtual IPs');
    const site = await this.sites.get(id);
    if (site.state !== 'active') {
      const hint = site.state === 'archived' ? 'Restore it first.' : 'Resume it first.';
      throw new OwnerConflict(`The site ${site.name} is ${site.state}, so its pages are not served.`, {
        hint,
      });
    }
    const machines = await this.machines.list(this.transactor.reader);
    const nodes = machines.filter(({ roles }) => roles.includes('app-server'));
    if (nodes.length === 0) {
      throw new DomainError('conflict', 'No node has the role app-server.', {
        hint: 'Add one first.',
        forOwner: SERVER_UNAVAILABLE,
      });
    }
    return this.trials.begin(actor, {
      spec: {
        protocol: 'tcp',
        address: site.virtualIp,
        port: 80,
        health: { checks: [checkOf(site)] },
      },
      realServers: nodes.map((node) => ({ spec: { nodeId: node.id } })),
    });
  }
}

const hostOf = ({ domains }: SiteEntity): string => (domains[0] ?? '').replace(/^\*\./, 'www.');

/**
 * Builds the health check that tests a site. A 4xx status, such as that for a missing page, passes because the site did
 * answer. A 5xx status fails.
 */
const checkOf = (site: SiteEntity) => ({
  kind: 'http',
  name: 'visit',
  target: '/',
  timeoutMs: TIMEOUT_MS,
  intervalMs: TIMEOUT_MS,
  host: hostOf(site),
  statuses: [{ from: 200, to: 499 }],
});
