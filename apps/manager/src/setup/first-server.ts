import { setTimeout as sleep } from 'node:timers/promises';
import { type ApiClient, type Schemas, unwrap } from '#libs/api-client';
import { isInNetwork } from '#libs/domain';
import { DomainError } from '#libs/errors';
import { parseJoinKey } from '#libs/join-key';
import type { HostingWish } from './answers.js';
import type { PrintLine } from './print-line.js';

type Node = Schemas['NodeView'];
type Operation = Schemas['OperationView'];

const ROLES = ['director', 'storage', 'app-server'] as const;
const NAME = 'main';
const POLL_MS = 1000;
/** As long as an agent waits for apt. */
const PATIENCE_MS = 1_800_000;
const MIB = 1024 ** 2;
const AGAIN = 'Run setup again with the same options; it continues from here.';

/** Makes the manager's host a node that can host sites with databases. Whatever already exists is kept. */
export async function setUpFirstServer(
  api: ApiClient,
  joinKey: string,
  wish: HostingWish,
  print: PrintLine,
): Promise<void> {
  const node = await join(api, joinKey, print);
  print(`Node          ${node.name}: ${node.spec.roles.join(', ')}`);
  await addVirtualIp(api, node, wish.virtualIp);
  print(`Virtual IP    ${wish.virtualIp}: point the domains of your sites to this address`);

  print('Packages      installing what is missing of nginx, PHP, MariaDB, ProFTPD and NFS');
  const params = { path: { id: node.id }, query: { hosting: true } };
  await finish(api, unwrap(await api.POST('/api/v1/nodes/{id}/install-packages', { params })).body);

  const readStores = async () => unwrap(await api.GET('/api/v1/stores')).body.items;
  if ((await readStores()).length === 0) {
    // A store can grow but not shrink, and the databases need the same disk.
    const sizeBytes = wish.storeBytes ?? Math.floor((node.status.resources?.diskFreeBytes ?? 0) / 3 / MIB) * MIB;
    unwrap(await api.POST('/api/v1/stores', { body: { name: NAME, spec: { nodeId: node.id, sizeBytes } } }));
  }
  await waitForState('Store        ', 'ready', readStores, print);

  const readDatabases = async () => unwrap(await api.GET('/api/v1/database-services')).body.items;
  if ((await readDatabases()).length === 0)
    unwrap(await api.POST('/api/v1/database-services', { body: { name: NAME, spec: { nodeId: node.id } } }));
  await waitForState('Databases    ', 'up', readDatabases, print);
}

async function join(api: ApiClient, joinKey: string, print: PrintLine): Promise<Node> {
  const path = { id: parseJoinKey(joinKey, new Date()).nodeId };
  const read = () => api.GET('/api/v1/nodes/{id}', { params: { path } });
  const { data: present } = await read();
  if (present?.status.membership !== 'member') {
    const body = { joinKey, roles: [...ROLES], acceptWarnings: true };
    const { log } = await finish(api, unwrap(await api.POST('/api/v1/nodes', { body })).body);
    for (const { line } of log.filter((one) => one.line.startsWith('warn: ')))
      print(line.replace('warn: ', 'Warning       '));
  } else if (!ROLES.every((role) => present.spec.roles.includes(role))) {
    const body = { spec: { roles: [...new Set([...present.spec.roles, ...ROLES])] } };
    unwrap(await api.PATCH('/api/v1/nodes/{id}', { params: { path, header: { 'If-Match': '*' } }, body }));
  }
  return poll('The agent has not reported', async () => {
    const node = unwrap(await read()).body;
    return node.status.fresh && node.status.resources !== null ? node : null;
  });
}

async function addVirtualIp(api: ApiClient, { spec }: Node, address: string): Promise<void> {
  const { items } = unwrap(
    await api.GET('/api/v1/addresses', { params: { query: { address, purpose: 'virtual-ip' } } }),
  ).body;
  if (items.length > 0) return;
  const network = spec.addresses.find((own) => isInNetwork(address, own.address, own.prefixLength));
  await finish(api, unwrap(await api.POST('/api/v1/addresses', { body: { spec: { ...network, address } } })).body);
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

async function finish(api: ApiClient, { operation }: { readonly operation: Operation | null }): Promise<Operation> {
  if (operation === null) throw new Error('The manager started no operation');
  const ended = await poll(`${operation.title}: not finished`, async () => {
    const { body } = unwrap(await api.GET('/api/v1/operations/{id}', { params: { path: { id: operation.id } } }));
    return body.state === 'running' ? null : body;
  });
  if (ended.error === null) return ended;
  throw new DomainError('command-failed', `${ended.title}: ${ended.error.message}`, {
    hint: `${ended.error.hint ?? ''} ${AGAIN}`.trim(),
  });
}

async function poll<T>(failure: string, probe: () => Promise<T | null>): Promise<T> {
  for (const deadline = Date.now() + PATIENCE_MS; Date.now() < deadline;) {
    const found = await probe();
    if (found !== null) return found;
    await sleep(POLL_MS);
  }
  throw new DomainError('command-timeout', `${failure} after ${PATIENCE_MS / 60_000} minutes.`, { hint: AGAIN });
}
