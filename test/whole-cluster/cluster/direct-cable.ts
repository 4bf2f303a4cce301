/** A cable between the second network cards of the two servers. Its ends keep their link while a server is off. */
import { LocalPrograms, mustRun, Runner } from '../../../lab/src/index.js';
import type { Machine } from '../../../lab/src/install/machine.js';
import type { BootMethod } from '../../../lab/src/install/own-kernel.js';
import { USER_MODE_LINUX } from '../../../lab/src/install/user-mode-boot.js';

export const CABLE_NETWORK = '10.9.0.0/24';
const BRIDGE = 'cable';
const SETTINGS = '/etc/network/interfaces.d/cable';

const host = new Runner(new LocalPrograms());
const ip = (line: string): Promise<string> => mustRun(host, ['ip', ...line.split(' ')]);
const numberOf = ({ address }: Pick<Machine, 'address'>): string => address.split('.').at(-1) ?? '';
const tapOf = (server: Pick<Machine, 'address'>): string => `cable-${numberOf(server)}`;

export const cableAddressOf = (server: Machine): string => `10.9.0.${numberOf(server)}`;

/** Boots a server with a second network card, which stays down until `plugCableIn`. */
export const SERVER_WITH_TWO_CARDS: BootMethod = {
  ...USER_MODE_LINUX,
  renderCommand: async (machine, ...rest) => [
    ...(await USER_MODE_LINUX.renderCommand(machine, ...rest)),
    `vec1:transport=tap,ifname=${tapOf(machine)},depth=128,gro=1,mac=02:00:00:00:02:${numberOf(machine)}`,
  ],
};

export async function plugCableIn(servers: readonly Machine[]): Promise<void> {
  await ip(`link add ${BRIDGE} up type bridge`);
  for (const server of servers) {
    await ip(`tuntap add ${tapOf(server)} mode tap`);
    await ip(`link set ${tapOf(server)} master ${BRIDGE} up`);
    const stdin = `auto vec1\niface vec1 inet static\n  address ${cableAddressOf(server)}/24\n`;
    await server.run(`cat >${SETTINGS} && ifup vec1`, { stdin });
  }
}

export async function removeCable(servers: readonly Machine[]): Promise<void> {
  for (const server of servers) {
    await server.run(`ifdown vec1 && rm ${SETTINGS}`);
    await ip(`link delete ${tapOf(server)}`);
  }
  await ip(`link delete ${BRIDGE}`);
}

export async function breakCableDuring(wait: () => Promise<unknown>): Promise<void> {
  await ip(`link set ${BRIDGE} down`);
  await wait().finally(() => ip(`link set ${BRIDGE} up`));
}
