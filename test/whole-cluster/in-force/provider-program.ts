/** A simulated hosting provider that routes one floating IP, and the program with which the nodes move that IP. */
import { once } from 'node:events';
import { createServer, type Server } from 'node:net';
import { SWITCH_ADDRESS } from '../../../lab/src/install/machine.js';
import type { WholeCluster } from '../cluster/cluster.js';
import { ofCluster, type Probe } from './probes.js';

export const PROVIDER_PROGRAM = 'move-ip';
const DIRECTORY = '/etc/directorate/address-providers';
const PORT = 2529;
/**
 * The agent calls `move-ip assign ADDRESS NODE` or `move-ip holder ADDRESS`. The script sends NODE, or an empty line, to
 * the provider, and prints its answer, which is the node that has the address.
 */
const SCRIPT = `#!/bin/bash
exec 3<>/dev/tcp/${SWITCH_ADDRESS}/${PORT} && echo "$3" >&3 && cat <&3`;

let provider: Server | undefined;
let routedTo = '';

function startProvider(): Server {
  const server = createServer((socket) => {
    socket.on('error', () => socket.destroy());
    socket.once('data', (line) => {
      routedTo = line.toString().trim() || routedTo;
      socket.end(routedTo);
    });
  });
  return server.listen(PORT, SWITCH_ADDRESS).unref();
}

export async function installProviderProgram({ servers }: WholeCluster): Promise<void> {
  routedTo = '';
  provider ??= startProvider();
  if (!provider.listening) await once(provider, 'listening');
  const file = `${DIRECTORY}/${PROVIDER_PROGRAM}`;
  for (const server of servers)
    await server.run(`mkdir -p ${DIRECTORY} && echo '${SCRIPT}' > ${file} && chmod 755 ${file}`);
}

/** Hands the role to the other server, and says whether the provider's route has followed it. */
export const routeAfterHandover = (role: string): Probe =>
  ofCluster(async (cluster) => {
    const successor = cluster.otherServer(await cluster.findHolder(role));
    await cluster.cli(`redundancy handover ${role} ${successor.name} --wait`);
    return routedTo === successor.name ? 'The route follows the role.' : `The route leads to "${routedTo}".`;
  });
