import { Injectable } from '@nestjs/common';
import type { FastifyRequest } from 'fastify';
import type { EntityManager } from 'typeorm';
import { ULID } from '#libs/domain';
import { readDomain } from '#libs/sites';
import { type GrantedThing, objectName } from '../../platform/actor/granted-object.js';
import { rowsOf } from '../../platform/database/rows-of.js';
import { Transactor } from '../../platform/database/transactor.js';
import { isName } from '../../platform/http/bodies/text.js';
import type { SiteState } from '../model/site.js';

const COLUMNS = 'id, name, state, stopped_by_grant AS "stoppedByGrant"';

export interface OwningSite {
  readonly id: string;
  readonly name: string;
  readonly state: SiteState;
  readonly stoppedByGrant: boolean;
}

/** Finds a site by its name, its id or one of its domains. `text` need not have been validated. */
export async function findSite(tx: EntityManager, text: string): Promise<OwningSite | null> {
  const read = readDomain(text);
  const [site] = await rowsOf<OwningSite>(
    tx,
    `SELECT ${COLUMNS} FROM site WHERE name = $1 OR id = $2
     UNION ALL SELECT ${COLUMNS} FROM site JOIN site_domain d ON d.site_id = id WHERE d.domain = $3`,
    [isName(text) ? text : null, ULID.test(text) ? text : null, 'domain' in read ? read.domain : null],
  );
  return site ?? null;
}

/** Returns a function that gives the site of each of these objects. */
export async function readOwningSites(
  tx: EntityManager,
  objects: readonly { readonly siteId: string }[],
): Promise<(object: { readonly siteId: string }) => OwningSite> {
  const ids = objects.map(({ siteId }) => siteId);
  const rows = await rowsOf<OwningSite>(tx, `SELECT ${COLUMNS} FROM site WHERE id = ANY ($1)`, [ids]);
  const sites = new Map(rows.map((site) => [site.id, site]));
  // The site can have been purged since the objects were read.
  return ({ siteId }) => sites.get(siteId) ?? { id: siteId, name: siteId, state: 'archived', stoppedByGrant: false };
}

/** Finds the site that a request about an owned object concerns, so that the user's grants on that site apply. */
@Injectable()
export class OwningSiteOfRequest implements GrantedThing {
  constructor(private readonly transactor: Transactor) {}

  async findObject(request: FastifyRequest): Promise<string | null> {
    const siteId = await this.findSiteId(request);
    return siteId === undefined ? null : objectName('site', siteId);
  }

  /** Looks only at the part of the request that the route will use, so that no other part can name another site. */
  private async findSiteId({ method, params, query, body }: FastifyRequest): Promise<string | undefined> {
    const { reader } = this.transactor;
    const id = textIn(params, 'id');
    if (id === null) {
      const site = textIn(method === 'POST' ? body : query, 'site');
      return site === null ? undefined : (await findSite(reader, site))?.id;
    }
    if (!ULID.test(id)) return undefined;
    const [object] = await rowsOf<{ site_id: string }>(reader, 'SELECT site_id FROM site_object WHERE id = $1', [id]);
    return object?.site_id;
  }
}

function textIn(input: unknown, name: string): string | null {
  const value: unknown = typeof input === 'object' && input !== null ? Reflect.get(input, name) : null;
  return typeof value === 'string' ? value : null;
}
