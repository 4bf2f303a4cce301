import type { Machine } from '../../../lab/src/install/machine.js';
import type { WholeCluster } from './cluster.js';
import { OUTAGE_TOLERANCE_SECONDS, ROLE_ADDRESSES, VRRP_ADVERT_MS } from './layout.js';

/** Runs a command that prints the machine's join key, and returns the key. */
export async function readJoinKey(machine: Machine, command = 'directorate-agent setup'): Promise<string> {
  const [key = ''] = /dk1\.[^\s']+/.exec(await machine.run(command)) ?? [];
  return key;
}

/** The drill is left out, because the trial `switchover` moves the same roles while all clients watch. */
export async function makeHighlyAvailable(cluster: WholeCluster): Promise<void> {
  const hosts = `${await readJoinKey(cluster.servers[1])} --witness ${await readJoinKey(cluster.witness)}`;
  const addresses = [ROLE_ADDRESSES.manager, ROLE_ADDRESSES['store-main'], ROLE_ADDRESSES['database-main']].join(',');
  const times = `--outage-tolerance ${OUTAGE_TOLERANCE_SECONDS}s --failover-advert ${VRRP_ADVERT_MS}`;
  await cluster.cli(`ha enable ${hosts} --addresses ${addresses} ${times} --accept-warnings --skip-drill --wait`);
  cluster.managerAddress = ROLE_ADDRESSES.manager;
}
