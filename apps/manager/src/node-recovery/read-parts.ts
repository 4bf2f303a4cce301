import type { EntityManager } from 'typeorm';
import { decodeTime } from 'ulid';
import { MAIL_QUEUE_OWNER } from '#libs/contracts';
import { readClaims } from '../databases/model/claims.js';
import { nodeIdsOf, readDatabaseServices } from '../databases/model/database-service.entity.js';
import { readWebmailDatabase } from '../databases/model/tool-logins.js';
import type { ReportingNode } from '../fleet/node-reports/reports.js';
import { readLeftOutIds } from '../fleet/rehearsal/left-out.js';
import { readMailService } from '../mail/model/mail-service.entity.js';
import { readEntities } from '../platform/database/prepared.js';
import { rowsOf } from '../platform/database/rows-of.js';
import { isOn } from '../storage/model/replica.js';
import { StoreEntity } from '../storage/model/store.entity.js';
import type { Part, PendingItem, Recovery } from './model/recovery.js';
import type { PlacedPart } from './select-parts.js';

/** Reads the stores and services of the cluster, with the nodes that still have them. */
export async function readParts(
  tx: EntityManager,
  members: readonly ReportingNode[],
  recoveries: readonly Recovery[],
): Promise<PlacedPart[]> {
  const place = (
    kind: Part['kind'],
    { id, name }: Omit<Part, 'kind'>,
    has: (node: ReportingNode) => boolean,
  ): PlacedPart => ({
    id,
    kind,
    name,
    nodes: members.filter(has),
    isUnfinished: recoveries.some((one) => one.id === id),
  });
  const stores = await readEntities(tx, StoreEntity, `WHERE kind = 'machine' ORDER BY id`);
  const [services, mail] = [await readDatabaseServices(tx), await readMailService(tx)];
  const leftOutIds = await readLeftOutIds(tx);
  return [
    ...stores.map((store) => place('store', store, ({ id }) => isOn(store, id))),
    ...services.map((service) => place('database-service', service, ({ id }) => nodeIdsOf(service.spec).includes(id))),
    ...(mail === undefined ? [] : [place('mail-service', mail, ({ roles }) => roles.includes('mail'))]),
  ].filter(({ id }) => !leftOutIds.has(id));
}

const createdAtOf = (id: string): string => new Date(decodeTime(id)).toISOString();

/** Lists the directories of a store, or the databases of a service. */
export async function readItems(tx: EntityManager, { id, kind }: Part): Promise<PendingItem[]> {
  if (kind === 'mail-service') return [];
  if (kind === 'database-service') {
    const claims = (await readClaims(tx, 'database')).filter(
      ({ serviceId, spec }) => serviceId === id && spec !== null,
    );
    const webmail = await readWebmailDatabase(tx);
    return [...claims, ...(webmail?.siteId === id ? [webmail] : [])].map((claim) => ({
      name: claim.name,
      siteId: claim.siteId,
      createdAt: createdAtOf(claim.id),
    }));
  }
  const sites = await rowsOf<{ siteId: string; name: string; formerStore: string | null }>(
    tx,
    `SELECT id AS "siteId", name, (SELECT store.name FROM site_move m JOIN store ON store.id = m.from_store
       WHERE m.site_id = site.id AND m.phase = 'moved' ORDER BY m.ended_at DESC LIMIT 1) AS "formerStore"
     FROM site WHERE store_id = $1 ORDER BY id`,
    [id],
  );
  const mail = await readMailService(tx);
  return [
    ...(mail?.spec.store === id ? [{ name: MAIL_QUEUE_OWNER, siteId: null, createdAt: createdAtOf(mail.id) }] : []),
    ...sites.map(({ formerStore, ...site }) => ({
      ...site,
      createdAt: createdAtOf(site.siteId),
      ...(formerStore === null ? {} : { formerStore }),
    })),
  ];
}
