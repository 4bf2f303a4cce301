import { Injectable } from '@nestjs/common';
import type { ClientAvailabilityView } from '../../fleet/availability/availability.dto.js';
import { RoleSpares } from '../../fleet/availability/role-spares.js';
import type { ReportingNode } from '../../fleet/node-reports/reports.js';
import { APPLY_PATIENCE_MS } from '../../fleet/observations/patience.js';
import { readAddressBook } from '../../load-balancing/addresses/address-book.js';
import { Clock } from '../../platform/config/clock.js';
import { preparedRows, readEntities } from '../../platform/database/prepared.js';
import { Transactor } from '../../platform/database/transactor.js';
import { StoreEntity } from '../../storage/model/store.entity.js';
import { judgeStoreAvailability } from '../../storage/stores/store-availability.js';
import { conditionOf } from '../../storage/stores/store-status.js';
import type { SiteEntity } from '../model/site.entity.js';
import { Entrances } from './entrances.js';
import type { SiteAvailabilityView } from './site-availability.dto.js';
import { judgeSiteAvailability } from './site-availability.js';
import { ServedSites } from './site-status.js';
import { TimeSlice } from '../../platform/common/time-slice.js';

type Site = Pick<SiteEntity, 'id' | 'name' | 'state' | 'storeId' | 'virtualIp' | 'updatedAt'>;
/** Returns an entry for each of these sites that has a database. */
type DatabaseReader = (
  siteIds: readonly string[],
) => Promise<ReadonlyMap<string, Pick<ClientAvailabilityView, 'state' | 'spare'>>>;

export interface JudgedSite {
  readonly id: string;
  readonly domain: string;
  readonly availability: SiteAvailabilityView;
}

const SITES = `SELECT id, name, state, store_id AS "storeId", virtual_ip AS "virtualIp", updated_at AS "updatedAt",
  coalesce(domains[1], name) AS domain FROM site WHERE state <> 'archived' ORDER BY name`;
const HTTP_PORT = 80;
const REMOVED = { state: 'down', spare: 'none' } as const;

/** Finds out what the visitors of sites get. Each address, store and database service is judged once for all its sites. */
@Injectable()
export class SiteAvailabilities {
  private readDatabases: DatabaseReader = () => Promise.resolve(new Map());

  constructor(
    private readonly entrances: Entrances,
    private readonly roles: RoleSpares,
    private readonly transactor: Transactor,
    private readonly clock: Clock,
  ) {}

  /** The module of the databases calls this at startup. */
  registerDatabases(reader: DatabaseReader): void {
    this.readDatabases = reader;
  }

  /** Judges all sites that are not archived. */
  async readAll(nodes: readonly ReportingNode[]): Promise<JudgedSite[]> {
    const sites = await preparedRows<Site & { domain: string }>(this.transactor.reader, SITES);
    if (sites.length === 0) return [];
    const judge = await this.prepare(sites, nodes);
    const slice = new TimeSlice();
    const judged: JudgedSite[] = [];
    for (const site of sites) {
      judged.push({ id: site.id, domain: site.domain, availability: judge(site) });
      if (slice.isOver) await slice.yieldToEventLoop();
    }
    return judged;
  }

  /** Returns a function that judges any of these sites without a further query. */
  async prepare(
    sites: readonly Site[],
    nodes: readonly ReportingNode[],
  ): Promise<(site: Site) => SiteAvailabilityView> {
    const { reader } = this.transactor;
    const [now, roles, served] = [this.clock.now(), this.roles.read(), new ServedSites(nodes)];
    const book = await readAddressBook(reader);
    const pairs = new Map(
      [...new Set(sites.map(({ virtualIp }) => virtualIp))].map((one) => [one, book.listPair(one)]),
    );
    const entrances = await this.entrances.read([...pairs.values()].flat(), HTTP_PORT, nodes);
    const stores = new Map(
      (await readEntities(reader, StoreEntity, 'ORDER BY id')).map((store) => [
        store.id,
        judgeStoreAvailability(store, conditionOf(store, nodes), nodes, roles, now),
      ]),
    );
    const databases = await this.readDatabases(sites.map(({ id }) => id));
    return (site) =>
      judgeSiteAvailability({
        state: site.state,
        isJustChanged: now.getTime() - site.updatedAt.getTime() < APPLY_PATIENCE_MS,
        nodes: served.readCondition(site).nodes,
        entrances: (pairs.get(site.virtualIp) ?? []).flatMap((address) => entrances.get(address) ?? []),
        store: stores.get(site.storeId) ?? REMOVED,
        database: databases.get(site.id) ?? null,
      });
  }
}
