import { readFile, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { mustRun } from '../../../lab/src/index.js';
import { type Machine, SWITCH_ADDRESS } from '../../../lab/src/install/machine.js';
import type { BootMethod } from '../../../lab/src/install/own-kernel.js';
import { USER_MODE_LINUX } from '../../../lab/src/install/user-mode-boot.js';
import { HetznerModel } from '../../shared/servers/hetzner/hetzner-model.js';
import { outside } from '../cluster/cluster.js';
import { MAILBOX, REPLACEMENT, SERVERS, VIRTUAL_IP, WITNESS } from '../cluster/layout.js';

/** How long the provider takes to move an address. */
export const PROVIDER_DELAY_MS = 2000;
export const FLOATING_IPS = [VIRTUAL_IP, MAILBOX.server];
const API_PORT = 8080;
const HOSTS = [...SERVERS, WITNESS, REPLACEMENT];

const shell = (script: string): Promise<string> => mustRun(outside, ['sh', '-ec', script]);

/** A machine has one port while it is a container, and another with a kernel of its own. */
const renderSources = (name: string, address: string): string => `"${name}" . ${address}, "tap-${name}" . ${address}`;

/** No frame passes between hosts, and a host may send only from its own address and from those routed to it. */
const RULES = `table bridge provider {
  set own { type ifname . ipv4_addr; elements = { ${HOSTS.map(({ name, address }) => renderSources(name, address)).join(', ')} }; }
  set routed { type ifname . ipv4_addr; }
  chain forward { type filter hook forward priority 0; policy drop; }
  chain input { type filter hook input priority 0; iifname . ip saddr != @own iifname . ip saddr != @routed drop; }
}
table ip provider {
  counter plain {}
  chain forward {
    type filter hook forward priority 0;
    tcp dport { 2049, 7406, 7484 } counter name plain
    meta l4proto != { tcp, udp, icmp } drop
  }
}
`;

/** The driver of User-Mode Linux claims this feature, but sends garbage for the packets that a tunnel has merged. */
const NO_FRAGMENT_LISTS = 'ethtool --features vec0 tx-scatter-gather-fraglist off';

/** Boots a server with a /32 address. */
export const ROUTED_SERVER: BootMethod = {
  ...USER_MODE_LINUX,
  async prepareRoot(machine) {
    await USER_MODE_LINUX.prepareRoot(machine);
    const file = join(machine.root, 'etc/network/interfaces');
    await writeFile(
      file,
      (await readFile(file, 'utf8')).replace(
        '/24\n',
        `/32\n  gateway ${SWITCH_ADDRESS}\n  pre-up ${NO_FRAGMENT_LISTS}\n`,
      ),
    );
  },
};

/** Gives a container a /32 address. */
export async function routeContainer({ name, address }: Machine): Promise<void> {
  await shell(`ip -n ${name} -4 address flush dev eth0; ip -n ${name} address add ${address}/32 dev eth0
    ip -n ${name} route add default via ${SWITCH_ADDRESS} dev eth0 onlink`);
}

/** Turns the switch into a provider's router. Only the API changes its routes, so gratuitous ARP moves nothing. */
export async function startProvider(): Promise<HetznerModel> {
  await mustRun(outside, ['nft', '--file', '-'], { stdin: RULES });
  await shell('sysctl net.ipv4.ip_forward=1 net.ipv4.conf.all.send_redirects=0 net.ipv4.conf.br0.send_redirects=0');
  const sources = new Map<string, string>();
  const model = new HetznerModel({
    servers: HOSTS.map(({ name, address }) => ({ name, ipv4: address })),
    addresses: FLOATING_IPS,
    delayMs: PROVIDER_DELAY_MS,
    async onRoute(address, server) {
      sources.delete(address);
      if (server !== null) sources.set(address, renderSources(server.name, address));
      const elements = [...sources.values()].map((one) => `; add element bridge provider routed { ${one} }`);
      await shell(`nft 'flush set bridge provider routed${elements.join('')}'
        ip route replace ${server === null ? `blackhole ${address}` : `${address} via ${server.ipv4}`}`);
    },
  });
  for (const address of FLOATING_IPS) await model.route(address, null);
  return model.listen({ host: SWITCH_ADDRESS, port: API_PORT });
}

/** Counts the packets of NFS, MariaDB and DRBD that the provider could read. */
export async function countPlainPackets(): Promise<number> {
  return Number(/packets (\d+)/.exec(await shell('nft list counter ip provider plain'))?.[1]);
}
