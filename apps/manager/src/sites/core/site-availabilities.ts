import { Injectable } from '@nestjs/common';
import { RoleSpares } from '../../fleet/availability/role-spares.js';
import type { ReportingNode } from '../../fleet/node-reports/reports.js';
import { APPLY_PATIENCE_MS } from '../../fleet/observations/patience.js';
import { readAddressBook } from '../../load-balancing/addresses/address-book.js';
import { Clock } from '../../platform/config/clock.js';
import { preparedRows, readEntities } from '../../platform/database/prepared.js';
import { Rehearsal } from '../../platform/database/rehearsal.js';
import { Transactor } from '../../platform/database/transactor.js';
import { hostNodeIdOf, livingReplica } from '../../storage/model/replica.js';
import { StoreEntity } from '../../storage/model/store.entity.js';
import { judgeStoreAvailability } from '../../storage/stores/store-availability.js';
import { conditionOf } from '../../storage/stores/store-status.js';
import type { SiteEntity } from '../model/site.entity.js';
import { Entrances } from './entrances.js';
import type { SiteAvailabilityView } from './site-availability.dto.js';
import { judgeSiteAvailability, listCulpritIds, type SitePart, type SiteParts } from './site-availability.js';
import { ServedSites } from './site-status.js';
import { TimeSlice } from '../../platform/common/time-slice.js';

type Site = Pick<SiteEntity, 'id' | 'name' | 'state' | 'storeId' | 'virtualIp' | 'updatedAt'>;
/** Returns an entry for each of these sites that has a database. */
type DatabaseReader = (siteIds: readonly string[]) => Promise<ReadonlyMap<string, SitePart>>;

export interface JudgedSite {
  readonly id: string;
  readonly name: string;
  readonly domain: string;
  readonly availability: SiteAvailabilityView;
  /** The ids of the objects and nodes that keep it from working. */
  readonly culpritIds: readonly string[];
}

const SITES = `SELECT id, name, state, store_id AS "storeId", virtual_ip AS "virtualIp", updated_at AS "updatedAt",
  coalesce(domains[1], name) AS domain FROM site WHERE state <> 'archived' ORDER BY name`;
const HTTP_PORT = 80;
const REMOVED = { state: 'down', spare: 'none' } as const;
/** A rehearsal has no virtual IPs. Its sites are visited at the addresses of its nodes. */
const REHEARSED = { state: 'working', spare: 'none', nodeIds: null, isDirect: true } as const;

/** Finds out what the visitors of sites get. Each address, store and database service is judged once for all its sites. */
@Injectable()
export class SiteAvailabilities {
  private readDatabases: DatabaseReader = () => Promise.resolve(new Map());

  constructor(
    private readonly entrances: Entrances,
    private readonly roles: RoleSpares,
    private readonly transactor: Transactor,
    private readonly clock: Clock,
    private readonly rehearsal: Rehearsal,
  ) {}

  /** The module of the databases calls this at startup. */
  registerDatabases(reader: DatabaseReader): void {
    this.readDatabases = reader;
  }

  /** Judges all sites that are not archived. */
  async readAll(nodes: readonly ReportingNode[]): Promise<JudgedSite[]> {
    const sites = await preparedRows<Site & { domain: string }>(this.transactor.reader, SITES);
    if (sites.length === 0) return [];
    const findParts = await this.prepareParts(sites, nodes);
    const slice = new TimeSlice();
    const judged: JudgedSite[] = [];
    for (const site of sites) {
      const [{ id, name, domain }, parts] = [site, findParts(site)];
      const availability = judgeSiteAvailability(parts);
      judged.push({
        id,
        name,
        domain,
        availability,
        culpritIds: availability.cause === null ? [] : listCulpritIds(parts),
      });
      if (slice.isOver) await slice.yieldToEventLoop();
    }
    return judged;
  }

  /** Returns a function that judges any of these sites without a further query. */
  async prepare(
    sites: readonly Site[],
    nodes: readonly ReportingNode[],
  ): Promise<(site: Site) => SiteAvailabilityView> {
    const findParts = await this.prepareParts(sites, nodes);
    return (site) => judgeSiteAvailability(findParts(site));
  }

  private async prepareParts(
    sites: readonly Site[],
    nodes: readonly ReportingNode[],
  ): Promise<(site: Site) => SiteParts> {
    const { reader } = this.transactor;
    const [now, roles, served] = [this.clock.now(), this.roles.read(), new ServedSites(nodes)];
    const book = await readAddressBook(reader);
    const pairs = new Map(
      [...new Set(sites.map(({ virtualIp }) => virtualIp))].map((one) => [one, book.listPair(one)]),
    );
    const entrances = await this.entrances.read([...pairs.values()].flat(), HTTP_PORT, nodes);
    const stores = new Map(
      (await readEntities(reader, StoreEntity, 'ORDER BY id')).map((store) => {
        const { state, spare } = judgeStoreAvailability(store, conditionOf(store, nodes), nodes, roles, now);
        const ids = [store.id, hostNodeIdOf(store) ?? '', livingReplica(store)?.id ?? ''];
        return [store.id, { state, spare, ids }];
      }),
    );
    const databases = await this.readDatabases(sites.map(({ id }) => id));
    return (site) => ({
      state: site.state,
      isJustChanged: now.getTime() - site.updatedAt.getTime() < APPLY_PATIENCE_MS,
      nodes: served.readCondition(site).nodes,
      downNodeIds: served.downNodeIds,
      rootFault: served.findRootFault(site),
      entrances: this.rehearsal.isOn
        ? [REHEARSED]
        : (pairs.get(site.virtualIp) ?? []).flatMap((address) => entrances.get(address) ?? []),
      storeId: site.storeId,
      store: stores.get(site.storeId) ?? REMOVED,
      database: databases.get(site.id) ?? null,
    });
  }
}
