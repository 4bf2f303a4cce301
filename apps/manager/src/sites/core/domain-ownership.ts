import { Injectable } from '@nestjs/common';
import type { EntityManager } from 'typeorm';
import { DomainError, OwnerConflict } from '#libs/errors';
import { readDomain, shownDomain } from '#libs/sites';
import type { Change, ChangeTerms } from '../../changes/change.js';
import type { Actor } from '../../platform/actor/actor.js';
import { lockUntilCommit } from '../../platform/database/advisory-locks.js';
import { invalidInput } from '../../platform/http/problems/validation.pipe.js';
import { hasProof, isForeign } from './domain-claim.js';
import { assertNotStoppedByOperator } from './granted-change.js';
import {
  isAtOrBelow,
  keepOrigins,
  listDomains,
  overlaps,
  readHeldDomains,
  takeDomains,
  withoutWildcard,
} from './held-domains.js';
import { describeProof, PublicRecords } from './public-records.js';
import { type AdvisedSite, SitesService } from './sites.service.js';

export interface ReleasedDomain {
  readonly revision: number;
  readonly advice: readonly string[];
}

/** Builds the changes that settle whose a domain is. */
@Injectable()
export class DomainOwnership {
  constructor(private readonly sites: SitesService) {}

  /** Marks a domain of a site as proven, with the site's names below it. Only an operator needs no TXT record. */
  proof(actor: Actor, siteId: string, text: string, terms: ChangeTerms): Change<AdvisedSite> {
    const domain = requireDomain(text);
    const name = withoutWildcard(domain);
    const work: Change<AdvisedSite>['work'] = async (tx) => {
      const holder = { siteId, accountId: (await this.sites.get(siteId, tx)).accountId };
      if (!actor.scopes.has('sites:write') && !(await hasProof(new PublicRecords(), holder, domain)))
        throw new OwnerConflict(`Public DNS does not show that ${shownDomain(name)} is yours.`, {
          hint: `At the domain's DNS provider, ${describeProof(holder, name)}. An operator needs no record.`,
        });
      await lockUntilCommit(tx, 'hosting');
      const site = await this.sites.get(siteId, tx);
      assertNotStoppedByOperator(actor, site, 'prove its domains');
      if (!site.domains.includes(domain))
        throw invalidInput([{ pointer: '/domain', message: `is not a domain of the site ${site.name}` }]);
      const before = { unprovenDomains: Object.keys(site.unprovenDomains) };
      const rest = before.unprovenDomains.filter((one) => !isAtOrBelow(withoutWildcard(one), name));
      site.unprovenDomains = keepOrigins(site, rest);
      const saved = await tx.save(site);
      const held = await readHeldDomains(tx, [domain]);
      const others = held.filter((one) => one.state !== 'archived' && isForeign(one, holder) && overlaps(one, domain));
      const advice = others.length === 0 ? [] : [`Other sites keep these names in the domain: ${listDomains(others)}.`];
      const subject = { type: 'site', id: siteId, name: site.name };
      const object = { revision: saved.revision, site: saved, advice };
      return { subject, before, after: { unprovenDomains: rest }, object };
    };
    return { actor, ...terms, action: 'site.prove-domain', title: `Prove the domain ${shownDomain(domain)}`, work };
  }

  /** Takes a domain and all names in it from the sites that have them. */
  release(actor: Actor, text: string, terms: ChangeTerms): Change<ReleasedDomain> {
    const domain = requireDomain(text);
    const work: Change<ReleasedDomain>['work'] = async (tx) => {
      const { domains, advice } = await releaseDomain(tx, domain);
      if (domains.length === 0) throw new DomainError('conflict', `No site has a name in ${shownDomain(domain)}.`);
      const subject = { type: 'site', id: '', name: shownDomain(domain) };
      return { subject, before: { domains }, after: { domains: [] }, object: { revision: 1, advice } };
    };
    return { actor, ...terms, action: 'site.release-domain', title: `Release the domain ${shownDomain(domain)}`, work };
  }
}

export async function releaseDomain(
  tx: EntityManager,
  domain: string,
): Promise<{ readonly domains: string[]; readonly advice: string[] }> {
  await lockUntilCommit(tx, 'hosting');
  const taken = (await readHeldDomains(tx, [domain])).filter((one) => overlaps(one, domain));
  await takeDomains(tx, taken);
  const advice =
    taken.length === 0 ? [] : [`Sites lose these names, with their zones and mail: ${listDomains(taken)}.`];
  return { domains: taken.map((one) => one.domain), advice };
}

export function requireDomain(text: string): string {
  const read = readDomain(text);
  if ('refusal' in read) throw invalidInput([{ pointer: '/domain', message: read.refusal }]);
  return read.domain;
}
