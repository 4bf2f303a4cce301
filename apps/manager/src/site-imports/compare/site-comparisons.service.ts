import { Injectable, type OnModuleDestroy } from '@nestjs/common';
import { canonicalAddress } from '#libs/domain';
import { DomainError } from '#libs/errors';
import { ReachRules } from '../../changes/reach/reach-rules.js';
import { MachineDirectory } from '../../fleet/machines/machine-directory.js';
import { readAddressBook } from '../../load-balancing/addresses/address-book.js';
import type { Actor } from '../../platform/actor/actor.js';
import { Rehearsal } from '../../platform/database/rehearsal.js';
import { rowsOf } from '../../platform/database/rows-of.js';
import { Transactor } from '../../platform/database/transactor.js';
import { SitesService } from '../../sites/core/sites.service.js';
import { type ComparedSite, compareSite } from './compare-site.js';
import { ComparisonNetwork } from './comparison-network.js';
import type { CompareSite, SiteComparisonView } from './site-comparison.dto.js';

const DEFAULTS = { pages: 50, seconds: 240 };
/** The sites of one move are usually on the same old server. */
const RUNNING_MAX = 2;
const NODE_ADDRESSES_MAX = 4;

/** Has the manager compare a site on its old server with the site on the cluster. */
@Injectable()
export class SiteComparisons implements OnModuleDestroy {
  private readonly running = new Set<AbortController>();

  constructor(
    private readonly sites: SitesService,
    private readonly machines: MachineDirectory,
    private readonly network: ComparisonNetwork,
    private readonly transactor: Transactor,
    private readonly rehearsal: Rehearsal,
    private readonly reach: ReachRules,
  ) {}

  onModuleDestroy(): void {
    for (const comparison of this.running) comparison.abort();
  }

  /** The caller aborts `stop` when nobody waits for the result any longer. */
  async compare(actor: Actor, id: string, input: CompareSite, stop: AbortController): Promise<SiteComparisonView> {
    this.rehearsal.refuse('compare sites, because the original cluster answers at their virtual IPs');
    const { name, state, domains, virtualIp } = await this.sites.get(id);
    if (state !== 'active') {
      throw new DomainError('conflict', `The site ${name} is ${state}, so its pages are not served.`, {
        hint: state === 'archived' ? 'Restore it first.' : 'Resume it first.',
      });
    }
    const { oldAddress = null, paths = [], pages = DEFAULTS.pages, seconds = DEFAULTS.seconds } = input;
    if (oldAddress !== null)
      await this.reach.assertMayConnect(this.transactor.reader, actor, [{ host: oldAddress, port: 0 }]);
    const site = { domains, oldAddress, paths, pagesMax: pages, ...(await this.listAddresses(virtualIp)) };
    if (this.running.size >= RUNNING_MAX) {
      throw new DomainError('conflict', `${RUNNING_MAX} comparisons are already running.`, {
        hint: 'Wait until one has ended.',
      });
    }
    this.running.add(stop);
    const timer = setTimeout(() => stop.abort(), seconds * 1000);
    try {
      return { name, ...(await compareSite(this.network, site, stop.signal)) };
    } finally {
      clearTimeout(timer);
      this.running.delete(stop);
    }
  }

  /** Any virtual IP of a site serves all sites. Other virtual IPs may lead to old servers, and are not the cluster's own. */
  private async listAddresses(virtualIp: string): Promise<Pick<ComparedSite, 'clusterAddresses' | 'ownAddresses'>> {
    const { reader } = this.transactor;
    const book = await readAddressBook(reader);
    const used = await rowsOf<{ address: string }>(reader, 'SELECT DISTINCT virtual_ip AS address FROM site');
    const virtualIps = used.flatMap(({ address }) => book.listPair(address));
    const nodes = (await this.machines.list(reader)).filter(({ roles }) => roles.includes('app-server'));
    const ofNodes = nodes.flatMap(({ addresses }) => addresses).filter((address) => !virtualIps.includes(address));
    const own = [...virtualIps, ...ofNodes].flatMap((address) => [address, book.toPublic(address)]);
    return {
      clusterAddresses: [virtualIp, ...ofNodes.slice(0, NODE_ADDRESSES_MAX)],
      ownAddresses: new Set(own.map(canonicalAddress)),
    };
  }
}
