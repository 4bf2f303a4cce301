import { type ApiClient, unwrap } from '#libs/api-client';
import { finish, joinOwnHost, poll } from './api-steps.js';
import type { PrintLine } from './print-line.js';
import type { HostingPlan } from './hosting-plan.js';
import { provideSiteAddresses } from './site-addresses.js';

const ROLES = ['director', 'storage', 'app-server'] as const;
const NAME = 'main';
const MIB = 1024 ** 2;

/** Makes the manager's host a node that can host sites with databases. Whatever already exists is kept. */
export async function setUpFirstServer(
  api: ApiClient,
  joinKey: string,
  plan: HostingPlan,
  print: PrintLine,
): Promise<void> {
  const node = await joinOwnHost(api, joinKey, ROLES, print);
  print(`Node          ${node.name}: ${node.spec.roles.join(', ')}`);
  await provideSiteAddresses(api, node, plan, print);
  await provideAuthority(api, plan, print);

  print('Packages      installing what is missing of nginx, PHP, MariaDB, ProFTPD and NFS');
  const params = { path: { id: node.id }, query: { hosting: true } };
  await finish(api, unwrap(await api.POST('/api/v1/nodes/{id}/install-packages', { params })).body);

  const readStores = async () => unwrap(await api.GET('/api/v1/stores')).body.items;
  if ((await readStores()).length === 0) {
    // A store can grow but not shrink, and the databases need the same disk.
    const sizeBytes = plan.storeBytes ?? Math.floor((node.status.resources?.diskFreeBytes ?? 0) / 3 / MIB) * MIB;
    unwrap(await api.POST('/api/v1/stores', { body: { name: NAME, spec: { nodeId: node.id, sizeBytes } } }));
  }
  await waitForState('Store        ', 'ready', readStores, print);

  const readDatabases = async () => unwrap(await api.GET('/api/v1/database-services')).body.items;
  if ((await readDatabases()).length === 0)
    unwrap(await api.POST('/api/v1/database-services', { body: { name: NAME, spec: { nodeId: node.id } } }));
  await waitForState('Databases    ', 'up', readDatabases, print);
}

async function provideAuthority(api: ApiClient, { authority }: HostingPlan, print: PrintLine): Promise<void> {
  const { items } = unwrap(await api.GET('/api/v1/certificate-authorities')).body;
  if (authority === null) {
    if (items.length === 0)
      print('HTTPS         for automatic certificates, run this command again with --acme letsencrypt');
    return;
  }
  const { name, ...spec } = authority;
  if (!items.some((one) => one.spec.directoryUrl === spec.directoryUrl))
    unwrap(await api.POST('/api/v1/certificate-authorities', { body: { name, spec } }));
  print(`HTTPS         sites get their certificates from ${new URL(spec.directoryUrl).host}`);
}

/** Prints each new state of the first object until it has the wanted one. Its agent retries after a failure. */
async function waitForState(
  label: string,
  wanted: string,
  list: () => Promise<readonly { name: string; status: { state: string; reason: string } }[]>,
  print: PrintLine,
): Promise<void> {
  let printedState = '';
  await poll(`${label.trim()}: not ${wanted}`, async () => {
    const [object] = await list();
    if (object === undefined) return null;
    const { state, reason } = object.status;
    if (state !== printedState) print(`${label} ${object.name}: ${state}${state === wanted ? '' : `. ${reason}`}`);
    printedState = state;
    return state === wanted ? object : null;
  });
}
