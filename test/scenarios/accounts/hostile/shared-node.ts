import { DATABASE_PORT } from '#libs/contracts';
import { eventually, expect, expectEqual, PATIENCE_MS } from '../../../../lab/src/checks/expect.js';
import { APP_SERVERS, DATABASE_ADDRESS } from '../../sites/hosting-cluster.js';
import type { Attempts, Customer, Stage } from './customer.js';

const [FIRST] = APP_SERVERS;
const PORTS = { admin: 6390, anna: 6391 };

const connects = async (customer: Customer, address: string, port: number): Promise<boolean> =>
  (await customer.runPhp(`var_export(@fsockopen('${address}', ${port}, timeout: 10) !== false);`)) === 'true';

async function checkKernel({ bert }: Stage): Promise<void> {
  const script = 'grep Seccomp: /proc/self/status; unshare --user true 2>/dev/null && echo namespace; true';
  for (const output of [await bert.runPhp(`passthru('${script}');`), await bert.runShell(script)])
    expectEqual(output.trim(), 'Seccomp:\t2', 'the filter of system calls, and a user namespace');
}

async function checkLocalPorts({ cluster, anna, bert }: Stage): Promise<void> {
  const listen = (port: number): string[] => [
    'timeout',
    '600',
    'socat',
    `TCP-LISTEN:${port},fork,reuseaddr`,
    'EXEC:true',
  ];
  await cluster.nodes.machine(FIRST).spawn(listen(PORTS.admin));
  await anna.runPhp(`exec('nohup ${listen(PORTS.anna).join(' ')} >/dev/null 2>&1 &');`);
  await eventually('Anna to reach her own server', PATIENCE_MS, () => connects(anna, '127.0.0.1', PORTS.anna));
  for (const [owner, port] of Object.entries(PORTS))
    for (const address of ['127.0.0.1', FIRST.ipv4])
      expect(!(await connects(bert, address, port)), `Bert reaches the server of ${owner} at ${address}`);
  await cluster.cli(
    'firewall',
    'rules',
    'add',
    'cache',
    '--ports',
    `tcp/${PORTS.admin}`,
    '--sources',
    'sites',
    '--wait',
  );
  expect(await connects(bert, '127.0.0.1', PORTS.admin), 'a rule does not open the port to sites');
}

/** The page holds as many silent connections as it can get, and asks for the neighbour's page meanwhile. */
async function checkDatabaseConnections({ cluster, anna, bert }: Stage): Promise<void> {
  await anna.runPhp(`echo $db->query('SELECT 1')->fetch_row()[0];`);
  const flood = bert.runPhp(`for ($end = time() + 15, $held = []; time() < $end; usleep(500)) {
    $held[] = @stream_socket_client('tcp://${DATABASE_ADDRESS}:${DATABASE_PORT}', timeout: 1, flags: STREAM_CLIENT_ASYNC_CONNECT);
    $held = array_slice($held, -900);
  }`);
  const state = { isOver: false };
  const ended = flood.finally(() => (state.isOver = true));
  try {
    while (!state.isOver)
      expectEqual(await anna.runPhp(`echo $db->query('SELECT 1')->fetch_row()[0];`), '1', 'the answer to Anna');
  } finally {
    await ended;
  }
  await cluster.untilDatabaseIsProtected();
}

export const SHARED_NODE: Attempts = {
  'a site has a filter of system calls, and no user namespaces': checkKernel,
  'a site reaches no server of the admin or of a neighbour': checkLocalPorts,
  'connections that never log in keep no neighbour from its database': checkDatabaseConnections,
};
