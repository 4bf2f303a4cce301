import type { EntityManager } from 'typeorm';
import { shownDomain } from '#libs/sites';
import type { ServiceCondition } from '../../databases/status/service-conditions.js';
import type { Condition } from '../../fleet/observations/machine-condition.js';
import { APPLY_PATIENCE_MS } from '../../fleet/observations/patience.js';
import { combineConditions } from '../../fleet/node-reports/combine-conditions.js';
import { judgeNameServer } from '../../dns/name-servers.js';
import type { ReportingNode } from '../../fleet/node-reports/reports.js';
import type { SiteEntity } from '../../sites/model/site.entity.js';
import { ServedSites, type SiteCondition } from '../../sites/core/site-status.js';
import { StoreEntity } from '../../storage/model/store.entity.js';
import { conditionOf, type StoreCondition } from '../../storage/stores/store-status.js';
import { judgeUploadServers } from '../../sites/uploads/upload-condition.js';
import { preparedRows, readEntities } from '../../platform/database/prepared.js';
import { readSiteNodeAddresses } from '../../sites/core/site-addresses.js';
import type { JudgedSite } from '../../sites/core/site-availabilities.js';
import { groupSiteProblems } from './site-problems.js';
import type { MailCondition } from '../../mail/status/mail-conditions.js';

type Site = Pick<SiteEntity, 'id' | 'name' | 'state' | 'storeId' | 'createdAt' | 'virtualIp'> & {
  readonly domain: string | null;
};

const ACTIVE_SITES = `SELECT id, name, state, store_id AS "storeId", created_at AS "createdAt", domains[1] AS domain,
  virtual_ip AS "virtualIp" FROM site WHERE state = 'active' ORDER BY id`;

const isRecent = ({ createdAt }: { readonly createdAt: Date }, now: Date): boolean =>
  now.getTime() - createdAt.getTime() < APPLY_PATIENCE_MS;

/** Judges the stores that are not left out, and their active sites, by the nodes' current reports. */
export async function readHostingConditions(
  tx: EntityManager,
  nodes: readonly ReportingNode[],
  now: Date,
  leftOutIds: ReadonlySet<string>,
  judged: readonly JudgedSite[],
): Promise<{ storage: Condition[]; sites: Condition[] }> {
  const stores = (await readEntities(tx, StoreEntity, 'ORDER BY id')).filter(({ id }) => !leftOutIds.has(id));
  const sites = (await preparedRows<Site>(tx, ACTIVE_SITES)).filter(({ storeId }) => !leftOutIds.has(storeId));
  const served = new ServedSites(nodes, await readSiteNodeAddresses(tx));
  const conditions = sites.map((site) => ({ site, condition: served.readCondition(site) }));
  const servedIds = new Set(
    conditions.filter(({ condition }) => condition.state !== 'down').map(({ site }) => site.id),
  );
  return {
    storage: stores.flatMap((store) => judgeStore(store.name, conditionOf(store, nodes), isRecent(store, now)) ?? []),
    sites: [
      ...judgeSiteOutages(judged.filter(({ id }) => servedIds.has(id))),
      ...conditions.flatMap(
        ({ site, condition }) => judgeSite(shownDomain(site.domain ?? site.name), condition, isRecent(site, now)) ?? [],
      ),
    ],
  };
}

/** Names the sites that are down although app servers serve them. A site's own files are no outage of the cluster. */
function judgeSiteOutages(sites: readonly JudgedSite[]): Condition[] {
  return groupSiteProblems(sites)
    .filter(({ state }) => state === 'down')
    .map(({ cause, count, text, sites: named }) => {
      const more = count > named.length ? ` and ${count - named.length} more` : '';
      const titles = named.map(({ title }) => title).join(', ');
      return { state: cause === 'files' ? 'degraded' : 'down', reason: `Of the sites, ${text}: ${titles}${more}.` };
    });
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

/** A service that starts again counts as down, because no site can use it. Returns null in a new service's first minute. */
export function judgeDatabaseService(
  { service, state, reason }: ServiceCondition,
  now: Date,
  isFirstStart = false,
): Condition | null {
  if (state === 'starting' && isRecent(service, now)) return null;
  if (isFirstStart) return { state: 'degraded', reason: `The database service ${service.name} is starting: ${reason}` };
  return {
    state: state === 'starting' ? 'down' : state,
    reason: `The database service ${service.name} is ${state}: ${reason}`,
  };
}

/** The first start is no outage, because nobody depends on the service yet. */
export function judgeMail({ service: { name }, state, reason }: MailCondition, isFirstStart: boolean): Condition {
  if (isFirstStart) return { state: 'degraded', reason: `The mail service ${name} is starting: ${reason}` };
  return { state, reason: `The mail service ${name} is ${state}: ${reason}` };
}

/** Judges each upload protocol that is in use. A silent app server is left out, because it is a problem of its own. */
export function judgeUploads(nodes: readonly ReportingNode[]): Condition[] {
  const servers = nodes.filter(({ roles, report }) => roles.includes('app-server') && report !== null);
  const protocols = new Set(servers.flatMap(({ report }) => report?.uploadServers ?? []).map((one) => one.protocol));
  return [...protocols].map((protocol) => judgeUploadServers(servers, [protocol]));
}

/** Judges the name servers, if any node runs one. A silent node is left out, because it is a problem of its own. */
export function judgeDns(nodes: readonly ReportingNode[]): Condition[] {
  const servers = nodes.filter(({ report }) => report?.nameServer !== undefined);
  if (servers.length === 0) return [];
  const condition = combineConditions(servers.map(judgeNameServer), 'Every name server answers.');
  const failing = servers.find(({ report }) => report?.nameServer?.failedZones.length !== 0);
  if (condition.state !== 'up' || failing === undefined) return [condition];
  return [{ state: 'degraded', reason: `The name server on ${failing.name} cannot load all zones.` }];
}
