import type { EntityManager } from 'typeorm';
import { shownDomain } from '#libs/sites';
import type { Condition } from '../../fleet/observations/machine-condition.js';
import { APPLY_PATIENCE_MS } from '../../fleet/observations/patience.js';
import type { ReportingNode } from '../../hosting/reports.js';
import type { SiteEntity } from '../../hosting/sites/site.entity.js';
import { ServedSites, type SiteCondition } from '../../hosting/sites/site-status.js';
import { StoreEntity } from '../../hosting/stores/store.entity.js';
import { conditionOf, type StoreCondition } from '../../hosting/stores/store-status.js';
import { preparedRows, readEntities } from '../../platform/database/prepared.js';

type Site = Pick<SiteEntity, 'id' | 'name' | 'state' | 'storeId' | 'createdAt'> & { readonly domain: string | null };

const ACTIVE_SITES = `SELECT id, name, state, store_id AS "storeId", created_at AS "createdAt", domains[1] AS domain
  FROM site WHERE state = 'active' ORDER BY id`;

/** Judges all stores and active sites by the nodes' current reports. */
export async function readHostingConditions(
  tx: EntityManager,
  nodes: readonly ReportingNode[],
  now: Date,
): Promise<{ storage: Condition[]; sites: Condition[] }> {
  const stores = await readEntities(tx, StoreEntity, 'ORDER BY id');
  const sites = await preparedRows<Site>(tx, ACTIVE_SITES);
  const served = new ServedSites(nodes);
  const isNew = ({ createdAt }: { createdAt: Date }): boolean =>
    now.getTime() - createdAt.getTime() < APPLY_PATIENCE_MS;
  return {
    storage: stores.flatMap((store) => judgeStore(store.name, conditionOf(store, nodes), isNew(store)) ?? []),
    sites: sites.flatMap(
      (site) => judgeSite(shownDomain(site.domain ?? site.name), served.readCondition(site), isNew(site)) ?? [],
    ),
  };
}

/**
 * Removes the role `app-server` from nodes in maintenance, because no visitor is sent to them. If all app servers are
 * in maintenance, the nodes are returned unchanged.
 */
export function ignoreAppServersInMaintenance(
  nodes: readonly ReportingNode[],
  maintenanceIds: ReadonlySet<string>,
): readonly ReportingNode[] {
  if (!nodes.some(({ id, roles }) => roles.includes('app-server') && !maintenanceIds.has(id))) return nodes;
  return nodes.map((node) =>
    maintenanceIds.has(node.id) ? { ...node, roles: node.roles.filter((role) => role !== 'app-server') } : node,
  );
}

/** Judges a store by whether the app servers can use it. Returns null while a new store is being set up. */
export function judgeStore(
  name: string,
  { state, reason, mounts, replica }: Pick<StoreCondition, 'state' | 'reason' | 'mounts' | 'replica'>,
  isNew: boolean,
): Condition | null {
  const judged = (verdict: Condition['state'], why: string): Condition => ({
    state: verdict,
    reason: `The store ${name} is ${verdict}: ${why}`,
  });
  if (state === 'failed') return judged('down', reason);
  // A silent app server says nothing about the store, and is a problem of its own.
  const reported = mounts.filter((mount) => mount.state !== 'unknown');
  const unusable = reported.filter((mount) => mount.state !== 'mounted');
  const isWaiting = state === 'preparing' || unusable.length > 0;
  if (isNew && isWaiting && unusable.every((mount) => mount.state === 'waiting')) return null;
  const why = `${unusable.map((mount) => mount.name).join(', ')} cannot use it: ${unusable[0]?.reason ?? ''}`;
  if (reported.length > 0 && unusable.length === reported.length) return judged('down', why);
  if (state !== 'ready') return judged('unknown', reason);
  if (unusable.length > 0) return judged('degraded', why);
  if (replica?.state === 'degraded' || replica?.state === 'syncing')
    return judged('degraded', `Its replica cannot take over. ${replica.reason}`);
  return judged('up', reason);
}

/** Returns null while a new site is being set up. */
export function judgeSite(domain: string, { state, reason, nodes }: SiteCondition, isNew: boolean): Condition | null {
  const has = (serving: string): boolean => nodes.some((node) => node.state === serving);
  if (isNew && has('waiting') && !has('failed')) return null;
  return { state, reason: `The site ${domain} is ${state}: ${reason}` };
}
