import { isDeepStrictEqual } from 'node:util';
import type { EntityManager } from 'typeorm';
import { type DocumentSections, type ServedProxy, TRUSTED_PROXIES_MAX } from '#libs/contracts';
import type { SectionContext } from '../../fleet/machine-documents/cluster-view.js';
import type { SectionSteps } from '../../fleet/machine-documents/section-steps.js';
import { preparedRows } from '../../platform/database/prepared.js';
import type { RoleSources } from '../../redundancy/sources/role-sources.js';
import { isInAnyNetwork, toCidr } from '../model/proxy-networks.js';
import { listNetworks, readProxyLists, readTrustedProxies, type TrustedProxySpec } from '../model/trusted-proxy.js';

/** Reads the section `trustedProxies` of the app servers. */
export async function readProxySections(
  tx: EntityManager,
  context: SectionContext,
  roleSources: RoleSources,
): Promise<ReadonlyMap<string, DocumentSections>> {
  // An undo can exceed the limit.
  const specs = (await readTrustedProxies(tx)).slice(0, TRUSTED_PROXIES_MAX).map(({ spec }) => spec);
  if (specs.length === 0) return new Map();
  const lists = await readProxyLists(tx);
  const sites = await preparedRows<{ id: string; name: string }>(
    tx,
    'SELECT id, name FROM site WHERE id = ANY ($1) ORDER BY name',
    [specs.flatMap((spec) => spec.sites)],
  );
  const appServers = context.machines.filter(({ roles }) => roles.includes('app-server'));
  const holders = [...context.machines, ...(await roleSources.read(tx, context))];
  const own = holders.flatMap(({ addresses }) => addresses).concat(context.virtualIps, context.quorumIp ?? []);
  const ownAddresses = [...new Set(own.map(({ address }) => address))].sort();
  const trustedProxies = specs.map((spec): ServedProxy => {
    const networks = listNetworks(spec, lists.get(spec.listUrl));
    return {
      networks,
      excludedAddresses: ownAddresses.filter((one) => !networks.includes(toCidr(one)) && isInAnyNetwork(one, networks)),
      headers: chooseHeaders(spec),
      users: spec.sites.length === 0 ? null : sites.filter(({ id }) => spec.sites.includes(id)).map(({ name }) => name),
    };
  });
  return new Map(appServers.map(({ id }) => [id, { trustedProxies }]));
}

function chooseHeaders({ type, addressHeader, schemeHeader }: TrustedProxySpec): ServedProxy['headers'] {
  if (type === 'proxy-protocol') return null;
  return {
    // A Cloudflare Worker of any customer can write X-Forwarded-For.
    address: addressHeader || (type === 'cloudflare' ? 'CF-Connecting-IP' : 'X-Forwarded-For'),
    scheme: schemeHeader.toLowerCase() === 'none' ? null : schemeHeader,
  };
}

export const PROXY_STEPS: SectionSteps = {
  trustedProxies: (before, after) =>
    isDeepStrictEqual(before, after) ? [] : [{ command: 'reload nginx', reason: 'the trusted proxies have changed' }],
};
