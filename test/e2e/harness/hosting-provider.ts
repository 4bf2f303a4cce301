import { KNOWN_SECTIONS } from '#libs/contracts';
import type { ApiClient } from './api-client.js';
import { type ClusterOptions, TestCluster } from './cluster.js';

export const NODE = {
  id: '01J00000000000000000000001',
  name: 'node-1',
  role: 'app-server',
  address: '10.77.0.11',
} as const;
const ONE_TIME = 'good for one login';

export interface OwnedSite {
  readonly id: string;
  readonly path: string;
  readonly userId: string;
  /** A customer with a grant on the site. */
  readonly owner: ApiClient;
}

/** Throws unless the change was accepted. Returns the id of its object. */
export async function requireAccepted(request: PromiseLike<{ status: number; text: string; body: unknown }>) {
  const { status, text, body } = await request;
  if (status >= 300) throw new Error(text);
  const answer = body as { id?: string; object?: { id: string } };
  return answer.object?.id ?? answer.id ?? '';
}

/** Starts a cluster with a store, databases, DNS and mail. Its node has no agent. */
export async function startProvider(options: ClusterOptions = {}): Promise<TestCluster> {
  const cluster = await TestCluster.startWithNodes([NODE], options);
  const { admin, database } = cluster;
  await database.rows(
    `UPDATE machine SET facts = $1, roles = '{app-server,dns,mail}', hostname = 'web1.nodes.example'`,
    [JSON.stringify({ agentVersion: '0.4.0', sections: KNOWN_SECTIONS })],
  );
  const add = (path: string, spec: object) => requireAccepted(admin.post(path, { name: 'main', spec }));
  await add('/stores', { kind: 'external', servers: ['10.77.0.40'], path: '/www' });
  await add('/database-services', { nodeId: NODE.id });
  await admin.post('/addresses', { spec: { address: '192.0.2.53' } });
  const nameServers = ['ns1.names.example'];
  await add('/dns-services', { addresses: ['192.0.2.53'], nameServers, contact: 'hostmaster@hosting.example' });
  await add('/mail-services', { hostName: 'mail.hosting.example', address: '10.77.0.25', store: 'main' });
  return cluster;
}

/** Adds the site `NAME.example` with its mail domain, and a customer who owns it. */
export async function addOwnedSite({ admin, manager }: TestCluster, name: string, spec = {}): Promise<OwnedSite> {
  const domain = `${name}.example`;
  const id = await requireAccepted(admin.post('/sites', { name, spec: { domains: [domain], ...spec } }));
  await requireAccepted(admin.post('/mail-domains', { site: name, name: domain, spec: {} }));
  const userId = await requireAccepted(admin.post('/users', { name, password: ONE_TIME, spec: { role: 'customer' } }));
  await admin.put(`/users/${userId}/grants`, { items: [{ resource: 'site', id, scopes: ['sites:write'] }] });
  return {
    id,
    path: `/sites/${id}`,
    userId,
    owner: await manager.firstLogIn(name, ONE_TIME, 'a password of their own'),
  };
}
