/** An address provider whose only route is a file on the shared store. */
import type { WholeCluster } from '../cluster/cluster.js';
import { ofCluster, type Probe } from './probes.js';

export const PROVIDER_PROGRAM = 'move-ip';
const DIRECTORY = '/etc/directorate/address-providers';
const ROUTE_FILE = '/srv/stores/main/.routed-to';
const SCRIPT = `#!/bin/sh
if [ "$1" = assign ]; then echo "$3" > ${ROUTE_FILE}; else cat ${ROUTE_FILE}; fi`;

export async function installProviderProgram({ servers }: WholeCluster): Promise<void> {
  const file = `${DIRECTORY}/${PROVIDER_PROGRAM}`;
  for (const server of servers)
    await server.run(`mkdir -p ${DIRECTORY} && echo '${SCRIPT}' > ${file} && chmod 755 ${file} && : > ${ROUTE_FILE}`);
}

/** Hands the role to the other server, and says whether the provider's route has followed it. */
export const routeAfterHandover = (role: string): Probe =>
  ofCluster(async (cluster) => {
    const successor = cluster.otherServer(await cluster.findHolder(role));
    await cluster.cli(`redundancy handover ${role} ${successor.name} --wait`);
    const destination = (await successor.run(`cat ${ROUTE_FILE}`)).trim();
    return destination === successor.name ? 'The route follows the role.' : `The route leads to "${destination}".`;
  });
