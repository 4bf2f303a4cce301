import type { EntityManager } from 'typeorm';
import { readDirectAddresses, readNodeAddresses } from '../../load-balancing/addresses/read-addresses.js';
import { servicesAt } from './site-services.js';
import type { SiteNodeAddress } from './site-status.js';
import { balances } from '../../fleet/machine-documents/virtual-service-key.js';

/** Reads the node addresses, and how visitors get from each one to an app server. */
export async function readSiteNodeAddresses(tx: EntityManager): Promise<SiteNodeAddress[]> {
  const nodeAddresses = await readNodeAddresses(tx);
  if (nodeAddresses.length === 0) return [];
  const ofAppServers = await readDirectAddresses(tx, 'app-server');
  const ofDirectors = await readDirectAddresses(tx, 'director');
  const balanced = (await servicesAt(tx, [...ofDirectors.keys()]))
    .filter((service) => service.isEnabled && balances(service, 80))
    .flatMap(({ address, addresses }) => addresses ?? [address]);
  return nodeAddresses.map(({ address, nodeId }) => ({
    address,
    nodeId,
    isBalanced: balanced.includes(address),
    isAppServer: ofAppServers.has(address),
  }));
}
