import { Entity, type EntityManager } from 'typeorm';
import type { KindOf, SpecOf } from '#libs/kinds';
import { SpecEntity } from '../../changes/kinds/spec.entity.js';
import { preparedRows, readEntities } from '../../platform/database/prepared.js';
import { CLOUDFLARE_NETWORKS, toCidr } from './proxy-networks.js';

export type TrustedProxySpec = SpecOf<KindOf<'trusted-proxy'>>;

@Entity('trusted_proxy')
export class TrustedProxyEntity extends SpecEntity {
  declare spec: TrustedProxySpec;
}

/** A published list. `networks` are those of the last successful download, and `fault` is that of the last attempt. */
export interface ProxyList {
  readonly url: string;
  readonly networks: readonly string[] | null;
  readonly downloadedAt: Date | null;
  readonly attemptedAt: Date;
  readonly fault: string | null;
}

export const readTrustedProxies = (tx: EntityManager): Promise<TrustedProxyEntity[]> =>
  readEntities(tx, TrustedProxyEntity, 'ORDER BY id');

/** Reads the lists by their URLs. */
export async function readProxyLists(tx: EntityManager): Promise<Map<string, ProxyList>> {
  const lists = await preparedRows<ProxyList>(
    tx,
    'SELECT url, networks, downloaded_at AS "downloadedAt", attempted_at AS "attemptedAt", fault FROM proxy_list',
  );
  return new Map(lists.map((list) => [list.url, list]));
}

/** A downloaded list replaces the built-in one, so that a network which Cloudflare gives up is no longer trusted. */
export function listNetworks({ type, networks }: TrustedProxySpec, list: ProxyList | undefined): string[] {
  const published = list?.networks ?? (type === 'cloudflare' ? CLOUDFLARE_NETWORKS : []);
  return [...new Set([...networks.map(toCidr), ...published])];
}

/** Reads the networks of all trusted proxies. */
export async function readProxyNetworks(tx: EntityManager): Promise<string[]> {
  const lists = await readProxyLists(tx);
  return (await readTrustedProxies(tx)).flatMap(({ spec }) => listNetworks(spec, lists.get(spec.listUrl)));
}
