import { setTimeout } from 'node:timers/promises';
import { Injectable } from '@nestjs/common';
import type { EntityManager } from 'typeorm';
import { adviceOf, DomainError } from '#libs/errors';
import { shownDomain } from '#libs/sites';
import type { Change, Changed } from '../../changes/change.js';
import type { Actor } from '../../platform/actor/actor.js';
import { objectName } from '../../platform/actor/granted-object.js';
import type { Scope } from '../../platform/actor/scopes.js';
import { newId } from '../../platform/common/new-id.js';
import { Clock } from '../../platform/config/clock.js';
import { lockUntilCommit } from '../../platform/database/advisory-locks.js';
import { invalidInput } from '../../platform/http/problems/validation.pipe.js';
import { DomainClaim } from '../../sites/core/domain-claim.js';
import { releaseDomain, requireDomain } from '../../sites/core/domain-ownership.js';
import type { SiteView } from '../../sites/core/site.dto.js';
import { SiteViews } from '../../sites/core/site-views.js';
import { SitesService } from '../../sites/core/sites.service.js';
import { SiteEntity } from '../../sites/model/site.entity.js';
import { Accounts } from '../accounts.service.js';
import { AccountLogins } from '../logins/account-logins.js';
import { AccountEntity } from '../model/account.js';
import type { AccountOrder } from './order.dto.js';

const POLL_MS = 250;

interface FilledOrder {
  readonly revision: number;
  readonly account: AccountEntity;
  readonly siteId: string;
  readonly advice: readonly string[];
}

/** Turns an order into an account with a login and a site, all of them or none. */
@Injectable()
export class AccountOrders {
  constructor(
    private readonly accounts: Accounts,
    private readonly logins: AccountLogins,
    private readonly sites: SitesService,
    private readonly siteViews: SiteViews,
    private readonly clock: Clock,
  ) {}

  /** Builds the change. If the order was filled before, the change leaves everything as it is now. */
  async filling(actor: Actor, order: AccountOrder, dryRun: boolean): Promise<Change<FilledOrder>> {
    const { name, plan = '', email = '', externalId = '', login = name, password } = order;
    const domain = requireDomain(order.domain);
    if (order.takesOverDomain === true && !actor.scopes.has('sites:write'))
      throw new DomainError('forbidden', 'Only an operator can take a domain from other customers.', {
        hint: 'Send the order with a token that also has the scope sites:write.',
      });
    const id = newId(this.clock.now());
    const account = this.accounts.creation(actor, { name, spec: { plan, email, externalId } }, { dryRun }, id);
    const user = await this.logins.saving(
      actor,
      id,
      { name: login, ...(password === undefined ? {} : { password }) },
      dryRun,
    );
    // The customer chose the domain. Without `sites:write`, it must therefore pass the rules for customers' domains.
    const owner = { ...actor, grants: new Map([[objectName('account', id), new Set<Scope>(['sites:write'])]]) };
    const input = { spec: { domains: [domain], account: id } };
    const work = async (tx: EntityManager): Promise<Changed<FilledOrder>> => {
      const claim = await DomainClaim.examine(tx, { kind: 'sale', accountId: id, siteId: null }, [domain]);
      const site = this.sites.creation(owner, input, { dryRun }, undefined, claim);
      await lockUntilCommit(tx, 'hosting');
      const present = await tx.findOneBy(AccountEntity, { name });
      if (present !== null) return findFilled(tx, present, externalId, domain);
      const released = order.takesOverDomain === true ? (await releaseDomain(tx, domain)).advice : [];
      const { subject, after, object } = await pointAtOrder(account.work(tx), (at) => at.replace('/spec', ''));
      const addedUser = await pointAtOrder(user.work(tx), () => (order.login === undefined ? '/name' : '/login'));
      const addedSite = await pointAtOrder(site.work(tx), () => '/domain');
      const [first, advice] = [addedSite.object.site, [...released, ...addedSite.object.advice]];
      return {
        subject,
        before: null,
        after: { ...after, login: addedUser.after, site: addedSite.after },
        object: { revision: object.revision, account: object, siteId: first.id, advice },
      };
    };
    return { actor, dryRun, action: 'account.order', title: `Create the account ${name} with its site`, work };
  }

  /** Waits until visitors get the site. Returns null if they do, and otherwise the reason why they do not. */
  async waitUntilServed(siteId: string, deadlineMs: number): Promise<string | null> {
    for (;;) {
      const site = await this.siteViews.view(await this.sites.get(siteId));
      if (site.spec.state !== 'active') return `The site ${site.title} is ${site.spec.state}.`;
      if (isServed(site)) return null;
      if (performance.now() >= deadlineMs) return `The site ${site.title} is not served yet. ${site.status.reason}`;
      await setTimeout(POLL_MS);
    }
  }
}

/** A node that is down gets no visitors, so it must not hold up every order. */
function isServed({ status: { state, nodes } }: SiteView): boolean {
  const reporting = nodes.filter((node) => node.state !== 'unknown');
  const lacksOnlySilentNodes = reporting.length < nodes.length && reporting.every((node) => node.state === 'serving');
  return state === 'up' || (state === 'degraded' && lacksOnlySilentNodes);
}

/** An order for the name of another customer's account must fail, or its sender would get sign-in links for that one. */
async function findFilled(
  tx: EntityManager,
  account: AccountEntity,
  externalId: string,
  domain: string,
): Promise<Changed<FilledOrder>> {
  const { id, name, spec, revision } = account;
  const site = (await tx.findBy(SiteEntity, { accountId: id })).find(({ domains }) => domains.includes(domain));
  if (spec.externalId !== externalId || site === undefined) {
    const differs = spec.externalId === externalId ? `no site with ${shownDomain(domain)}` : 'another external ID';
    throw new DomainError('name-taken', `An account named ${name} already exists, and it has ${differs}.`, {
      faults: [{ pointer: '/name', message: 'is taken' }],
      hint: 'Choose another name for a new account.',
    });
  }
  if (spec.state === 'terminated' || site.state === 'archived')
    throw new DomainError(
      'conflict',
      `This order was filled before, and its site ${site.name} has been deleted since.`,
      {
        hint: 'Resume the account and restore the site, or purge the site and delete the account.',
      },
    );
  const object = { revision, account, siteId: site.id, advice: [] };
  return { subject: { type: 'account', id, name }, before: { name }, after: { name }, object };
}

/** Makes the faults of a part of the order point to the fields of the order. */
async function pointAtOrder<T>(work: Promise<T>, move: (pointer: string) => string): Promise<T> {
  try {
    return await work;
  } catch (error) {
    if (!(error instanceof DomainError) || error.faults.length === 0) throw error;
    const faults = error.faults.map((fault) => ({ ...fault, pointer: move(fault.pointer) }));
    // A cluster without a virtual IP is not a fault of the order.
    if (error.faults.some(({ pointer }) => pointer === '/spec/virtualIp'))
      throw new DomainError('conflict', 'The cluster has no virtual IP for sites yet.', { cause: error });
    if (error.code === 'invalid-input') throw invalidInput(faults);
    throw new DomainError(error.code, error.message, {
      faults,
      ...adviceOf(error),
    });
  }
}
