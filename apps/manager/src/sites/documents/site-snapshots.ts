import { Injectable, type OnApplicationBootstrap } from '@nestjs/common';
import type { ServedSite } from '#libs/contracts';
import type { EntityManager } from 'typeorm';
import { preparedRows, readEntities } from '../../platform/database/prepared.js';
import { Transactor } from '../../platform/database/transactor.js';
import { findTablesCalling } from '../../platform/database/triggers.js';
import { SiteEntity } from '../model/site.entity.js';
import type { DocumentSite } from './hosting-sections.js';

/** Objects that sites own, and that travel inside their site's entry of the section `sites`. */
export interface OwnedObjects {
  /** The table of the objects. It needs a column `site_id` and a row trigger that calls `stamp_owning_site()`. */
  readonly table: string;
  /** Returns further fields for the entries of these sites, by site id. They may depend only on the site and `table`. */
  read(tx: EntityManager, sites: readonly SiteEntity[]): Promise<ReadonlyMap<string, Partial<ServedSite>>>;
}

interface StampedSite {
  readonly stamp: string;
  readonly site: DocumentSite;
}

/** The sites whose ids end with the same letter, and the sum of their stamps. */
interface Bucket {
  readonly sum: bigint;
  readonly sites: readonly StampedSite[];
}

interface Snapshot {
  readonly buckets: ReadonlyMap<string, Bucket>;
  /** Ordered by id. */
  readonly sites: readonly DocumentSite[];
}

/**
 * Keeps the sites in memory, and reads only those that have changed. Triggers give a site a new random stamp whenever
 * its row or an object that it owns is written. Every read compares the stamps that its own transaction sees, so a
 * rollback, a dry run or an edit with psql cannot leave an outdated site behind.
 */
@Injectable()
export class SiteSnapshots implements OnApplicationBootstrap {
  private readonly owned: OwnedObjects[] = [];
  private last: Snapshot = { buckets: new Map(), sites: [] };

  constructor(private readonly transactor: Transactor) {}

  /** Feature modules call this at startup. */
  contribute(objects: OwnedObjects): void {
    this.owned.push(objects);
  }

  async onApplicationBootstrap(): Promise<void> {
    if (this.owned.length === 0) return;
    const stamping = await findTablesCalling(this.transactor.reader, 'stamp_owning_site');
    const lacking = this.owned.find(({ table }) => !stamping.has(table));
    if (lacking !== undefined)
      throw new Error(`The table ${lacking.table} has no trigger that calls stamp_owning_site()`);
  }

  /** Returns all sites, ordered by id. An unchanged site is the same object as before, so callers must not modify it. */
  async read(tx: EntityManager): Promise<readonly DocumentSite[]> {
    const { last } = this;
    const sums = await preparedRows<{ key: string; sum: string }>(
      tx,
      'SELECT right(site_id, 1) AS key, sum(stamp) AS sum FROM site_stamp GROUP BY 1',
    );
    const buckets = new Map<string, Bucket>();
    for (const { key, sum } of sums) {
      const bucket = last.buckets.get(key);
      if (bucket?.sum === BigInt(sum)) buckets.set(key, bucket);
    }
    const changedKeys = sums.map(({ key }) => key).filter((key) => !buckets.has(key));
    if (changedKeys.length === 0 && buckets.size === last.buckets.size) return last.sites;
    const known = changedKeys.flatMap((key) => last.buckets.get(key)?.sites ?? []);
    const stamped = await this.readBuckets(tx, changedKeys, known);
    for (const [key, sites] of Map.groupBy(stamped, ({ site }) => site.id.slice(-1))) {
      buckets.set(key, { sum: sites.reduce((sum, { stamp }) => sum + BigInt(stamp), 0n), sites });
    }
    const sites = [...buckets.values()].flatMap((bucket) => bucket.sites.map(({ site }) => site));
    sites.sort((one, other) => (one.id < other.id ? -1 : 1));
    this.last = { buckets, sites };
    return sites;
  }

  /** Reads the stamps before the rows. If another change commits in between, the next read finds a newer stamp. */
  private async readBuckets(
    tx: EntityManager,
    keys: readonly string[],
    known: readonly StampedSite[],
  ): Promise<StampedSite[]> {
    const stamps = await preparedRows<{ id: string; stamp: string }>(
      tx,
      'SELECT site_id AS id, stamp FROM site_stamp WHERE right(site_id, 1) = ANY ($1)',
      [keys],
    );
    const kept = new Map(known.map((one) => [one.site.id, one]));
    const changed = stamps.filter(({ id, stamp }) => kept.get(id)?.stamp !== stamp);
    const read = await this.readSites(
      tx,
      changed.map(({ id }) => id),
    );
    return stamps.flatMap(({ id, stamp }) => {
      const site = kept.get(id)?.stamp === stamp ? kept.get(id)?.site : read.get(id);
      return site === undefined ? [] : { stamp, site };
    });
  }

  private async readSites(tx: EntityManager, ids: readonly string[]): Promise<Map<string, DocumentSite>> {
    if (ids.length === 0) return new Map();
    const sites: DocumentSite[] = await readEntities(tx, SiteEntity, 'WHERE id = ANY ($1)', [ids]);
    for (const objects of this.owned) {
      const fields = await objects.read(tx, sites);
      for (const site of sites) site.ownedFields = { ...site.ownedFields, ...fields.get(site.id) };
    }
    return new Map(sites.map((site) => [site.id, site]));
  }
}
