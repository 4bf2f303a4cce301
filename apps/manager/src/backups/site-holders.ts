import { Injectable } from '@nestjs/common';
import type { SiteParts } from '#libs/contracts';
import { ASK_PROVIDER } from '#libs/errors';
import { type Claim, readClaims } from '../databases/model/claims.js';
import { ServiceConditions } from '../databases/status/service-conditions.js';
import { type ReportingNode, Reports } from '../fleet/node-reports/reports.js';
import type { SiteEntity } from '../sites/model/site.entity.js';
import { hostNodeIdOf } from '../storage/model/replica.js';
import { StoreEntity } from '../storage/model/store.entity.js';
import type { Actor } from '../platform/actor/actor.js';
import { readEntities } from '../platform/database/prepared.js';
import { Transactor } from '../platform/database/transactor.js';
import { invalidInput } from '../platform/http/problems/validation.pipe.js';
import { isOwner } from './grant-limits.js';
import type { SitePartsChoice } from './site-backup.dto.js';
import { wordFor } from '../platform/actor/audience.js';

/** A node that backs up a site's files, its databases, or both. */
export interface Holder {
  readonly node: ReportingNode;
  /** The name of the site's store. Null if this node does not have the files. */
  readonly store: string | null;
  readonly databases: readonly Claim[];
}

export interface Holders {
  readonly holders: readonly Holder[];
  /** Why the files or the databases have no holder. */
  readonly warnings: readonly string[];
}

export const toSiteParts = (actor: Actor, { name }: SiteEntity, holder: Holder): SiteParts => ({
  site: name,
  store: holder.store,
  databaseIds: holder.databases.map(({ id }) => id),
  ...(isOwner(actor) && { hidesDestination: true }),
});

/** Finds the nodes that have the backups of a site. */
@Injectable()
export class SiteHolders {
  constructor(
    private readonly reports: Reports,
    private readonly services: ServiceConditions,
    private readonly transactor: Transactor,
  ) {}

  async find(site: SiteEntity, { files = true, databases: names }: SitePartsChoice): Promise<Holders> {
    const databases = await this.selectDatabases(site, names);
    const found: (Holder | string)[] = [];
    if (files) found.push(await this.findForFiles(site));
    if (databases.length > 0) found.push(await this.findForDatabases(databases));
    const holders = found.filter((one) => typeof one !== 'string');
    const [first, second] = holders;
    return {
      holders: first !== undefined && first.node.id === second?.node.id ? [{ ...first, databases }] : holders,
      warnings: found.filter((one) => typeof one === 'string'),
    };
  }

  private async selectDatabases(site: SiteEntity, names: readonly string[] | undefined): Promise<Claim[]> {
    const all = (await readClaims(this.transactor.reader, 'database', [site.id])).filter(({ spec }) => spec !== null);
    if (names === undefined) return all;
    const unknown = names.findIndex((name) => !all.some((database) => database.name === name));
    if (unknown !== -1)
      throw invalidInput([{ pointer: `/databases/${unknown}`, message: 'is not a database of this site' }]);
    return all.filter(({ name }) => names.includes(name));
  }

  private async findForFiles({ storeId }: SiteEntity): Promise<Holder | string> {
    const [store] = await readEntities(this.transactor.reader, StoreEntity, 'WHERE id = $1', [storeId]);
    if (store?.kind !== 'machine')
      return 'The files are on an external NFS server, which Directorate does not back up.';
    const node = (await this.reports.readAll()).find(({ id }) => id === hostNodeIdOf(store));
    const observed = node?.report?.stores?.find(({ id }) => id === storeId);
    if (node === undefined || observed === undefined)
      return wordFor(
        `No node serves the store ${store.name}. ${node?.silence ?? ''}`.trim(),
        describeUnreachable('files'),
      );
    if (observed.backup === undefined) return describeMissingDestination('files', node);
    return { node, store: store.name, databases: [] };
  }

  /** All databases of a site are on one service. */
  private async findForDatabases(databases: readonly Claim[]): Promise<Holder | string> {
    const { writer, reason = '' } = (await this.services.read()).get(databases[0]?.serviceId ?? '') ?? {};
    if (!writer) return wordFor(`No node serves the databases. ${reason}`.trim(), describeUnreachable('databases'));
    if (writer.server.backup === undefined) return describeMissingDestination('databases', writer.node);
    return { node: writer.node, store: null, databases };
  }
}

const describeMissingDestination = (parts: string, { name }: ReportingNode): string =>
  wordFor(
    `The ${parts} are not backed up, because ${name} has no destination. An admin can set one with "directorate backups enable".`,
    `The ${parts} are not backed up. ${ASK_PROVIDER}`,
  );

const describeUnreachable = (parts: string): string => `The ${parts} cannot be reached at the moment. ${ASK_PROVIDER}`;
