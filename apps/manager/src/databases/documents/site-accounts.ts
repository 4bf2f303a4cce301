import { Injectable } from '@nestjs/common';
import type { EntityManager } from 'typeorm';
import { DEFAULT_USER_CONNECTIONS, type HostedDatabase, type HostedDatabaseUser } from '#libs/contracts';
import { SecretCipher } from '../../platform/secrets/secret-cipher.js';
import type { DocumentSite } from '../../sites/documents/hosting-sections.js';
import { SiteSnapshots } from '../../sites/documents/site-snapshots.js';
import { ALL_DEFAULT_LIMITS } from '../../sites/model/site-totals.js';
import { type DatabaseSpec, type DatabaseUserSpec, type HeldClaim, quotaBytesOf, readClaims } from '../model/claims.js';
import { describeToolUser } from './tool-accounts.js';

interface Accounts {
  readonly serviceId: string;
  readonly databases: HostedDatabase[];
  readonly users: HostedDatabaseUser[];
}

/**
 * Provides the databases and users of all sites, but reads only those of the sites that have changed. `SiteSnapshots`
 * returns a new object for a site whenever the site, one of its objects or one of its claims was written.
 */
@Injectable()
export class SiteAccounts {
  private readonly bySite = new WeakMap<DocumentSite, readonly Accounts[]>();
  private readonly bySiteList = new WeakMap<readonly DocumentSite[], ReadonlyMap<string, Accounts>>();

  constructor(
    private readonly snapshots: SiteSnapshots,
    private readonly cipher: SecretCipher,
  ) {}

  /** Returns the accounts by the id of their database service. Callers must not modify them. */
  async read(tx: EntityManager): Promise<ReadonlyMap<string, Accounts>> {
    const sites = await this.snapshots.read(tx);
    const known = this.bySiteList.get(sites);
    if (known !== undefined) return known;
    const changed = sites.filter((site) => !this.bySite.has(site));
    await this.load(tx, changed);
    const byService = new Map<string, Accounts>();
    for (const site of sites) {
      for (const { serviceId, databases, users } of this.bySite.get(site) ?? []) {
        const all = byService.get(serviceId) ?? { serviceId, databases: [], users: [] };
        all.databases.push(...databases);
        all.users.push(...users);
        byService.set(serviceId, all);
      }
    }
    this.bySiteList.set(sites, byService);
    return byService;
  }

  private async load(tx: EntityManager, sites: readonly DocumentSite[]): Promise<void> {
    const ids = sites.map(({ id }) => id);
    const databases = Map.groupBy(await readClaims(tx, 'database', ids), ({ siteId }) => siteId);
    const users = Map.groupBy(await readClaims(tx, 'database-user', ids), ({ siteId }) => siteId);
    for (const site of sites) {
      const byService = Map.groupBy(databases.get(site.id) ?? [], ({ serviceId }) => serviceId ?? '');
      const accounts = [...byService].map(([serviceId, own]) =>
        listAccounts(site, serviceId, own, users.get(site.id) ?? []),
      );
      const owner = { id: site.id, isLocked: site.state !== 'active' };
      // Adminer logs in as this user, and so do dumps and imports that are given no password.
      for (const own of accounts.filter((one) => one.databases.length > 0))
        own.users.push(await describeToolUser(this.cipher, 'adminer', owner, own.databases));
      this.bySite.set(site, accounts);
    }
  }
}

/** MariaDB limits only accounts, so the users get fixed shares. Adding a second user takes nothing from the first. */
function shareConnections({ limits }: DocumentSite, userCount: number): number {
  const total = limits.databaseConnections ?? ALL_DEFAULT_LIMITS.databaseConnections;
  return Math.max(1, Math.floor(total / Math.max(2, userCount)));
}

/** Lists what one site has on one service. The users of a site that is not active cannot log in. */
function listAccounts(
  site: DocumentSite,
  serviceId: string,
  databaseClaims: readonly HeldClaim<DatabaseSpec>[],
  userClaims: readonly HeldClaim<DatabaseUserSpec>[],
): Accounts {
  const maxConnections = shareConnections(site, userClaims.filter(({ spec }) => spec !== null).length);
  const share = maxConnections === DEFAULT_USER_CONNECTIONS ? {} : { maxConnections };
  return {
    serviceId,
    databases: databaseClaims.flatMap(({ id, siteId, name, spec }) =>
      spec === null ? [] : { id, siteId, name, quotaBytes: quotaBytesOf(spec) },
    ),
    users: userClaims.flatMap(({ id, siteId, name, siteState, spec }) => {
      if (spec === null) return [];
      const granted = databaseClaims.filter(({ objectId }) => spec.databases.includes(objectId ?? ''));
      const limits = { isLocked: siteState !== 'active', isReadOnly: spec.access === 'read-only', ...share };
      return { id, siteId, name, passwordHash: spec.password, ...limits, databases: granted.map((one) => one.name) };
    }),
  };
}
