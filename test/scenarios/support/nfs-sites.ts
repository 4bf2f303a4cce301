import type { Schemas } from '#libs/api-client';
import type { ScenarioCluster } from './cluster.js';
import { NODE_A, NODE_B } from './machines.js';
import { eventually, PATIENCE_MS, waitUnless } from '../../../lab/src/checks/expect.js';
import { SharedStorage } from './shared-storage.js';

/** Creates the site `NAME.example` on the common store, and waits until the two nodes that can mount NFS serve it. */
export async function createSite(
  cluster: ScenarioCluster,
  name: string,
  spec: { readonly virtualIp: string } & Record<string, unknown>,
): Promise<Schemas['SiteView']> {
  const { api } = cluster;
  const store = (await SharedStorage.ofKeeper(cluster)).name;
  const body = { name, spec: { domains: [`${name}.example`], store, ...spec } };
  const { id } = (await api.send<{ object: { id: string } }>('POST', '/sites', body)).body.object;
  const { value } = await eventually(`both nodes to serve ${name}`, PATIENCE_MS, async () => {
    const site = await api.get<Schemas['SiteView']>(`/sites/${id}`);
    const serving = site.status.nodes.filter(({ state }) => state === 'serving').map((node) => node.name);
    waitUnless(serving.includes(NODE_A.name) && serving.includes(NODE_B.name), JSON.stringify(site.status));
    return site;
  });
  return value;
}

/** Returns the text of a page, whatever its status. */
export async function fetchPage(cluster: ScenarioCluster, site: string, address: string, path = '/'): Promise<string> {
  const argv = ['curl', '-s', '-m', '100', '-H', `Host: ${site}.example`, `http://${address}${path}`];
  return (await cluster.client.exec(argv)).stdout.trim();
}
