import type { Grounds } from '../../../lab/src/install/grounds.js';
import type { Machine } from '../../../lab/src/install/machine.js';
import { WholeCluster } from '../cluster/cluster.js';
import { installServer, installWitness, removeLastRun, saveCredentials } from '../cluster/install.js';
import { SERVERS } from '../cluster/layout.js';
import { ROUTED_SERVER, routeContainer } from './provider-network.js';

export async function rentServer(
  grounds: Grounds,
  host: Pick<Machine, 'name' | 'address'>,
  setup: string,
): Promise<Machine> {
  const server = await installServer(grounds, host);
  await routeContainer(server);
  await server.run(`apt install ethtool && directorate-setup ${setup} && sync`);
  await server.installKernel(ROUTED_SERVER);
  return server;
}

export async function rentCluster(grounds: Grounds): Promise<WholeCluster> {
  await removeLastRun();
  const [witness, first, second] = await Promise.all([
    installWitness(grounds),
    rentServer(grounds, SERVERS[0], `--name main --topology one-nic --quorum-ip ${SERVERS[0].address} --yes`),
    rentServer(grounds, SERVERS[1], '--standby'),
  ]);
  // The witness is a container, and the host's kernel may lack WireGuard.
  await witness.run('apt install --no-install-recommends wireguard-go');
  await saveCredentials(first);
  return new WholeCluster(grounds, [first, second], witness);
}
