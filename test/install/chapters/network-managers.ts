import { writeFile } from 'node:fs/promises';
import type { Schemas } from '#libs/api-client';
import {
  eventually,
  expectEqual,
  type Measure,
  PATIENCE_MS,
  sleep,
  waitUnless,
} from '../../../lab/src/checks/expect.js';
import { mustRun } from '../../../lab/src/index.js';
import type { Chapter, Installation } from '../../../lab/src/install/installation.js';
import { type Machine, SWITCH_ADDRESS, visitor } from '../../../lab/src/install/machine.js';
import { untilSucceeds } from '../../../lab/src/install/until-succeeds.js';
import { HetznerModel } from '../../shared/servers/hetzner/hetzner-model.js';
import { addWitnessAndGateway, found, QUORUM_IP, untilPair } from './manager-pair.js';

const SHARED_IP = '10.77.0.82';
const ROUTED_IP = '198.51.100.7';
const MOVING_ADDRESSES = [QUORUM_IP, SHARED_IP, ROUTED_IP];
const PROVIDER = { socket: '/run/provider.sock', port: 8080 };
const LEASE_SECONDS = 60;
/** The commands return before their daemon has finished. */
const SETTLE_MS = 4000;
const REPAIR_MS = 20_000;
/** Lists what the agent has set up and what stays on this node, wherever the moving addresses are. */
const LIST_FIXED = `ip rule; ip -o route show table all | grep -E 'table [0-9]+';
  ip -o address show scope global | awk '$2 != "eth0" { print $2, $4 }'`;

/**
 * A container has no udev. netplan fails without it, and systemd-networkd starts in another order, in which it overlooks
 * foreign addresses. It expects udev if /sys is writable. That is only a tmpfs here, and the host's files stay read-only.
 */
const AS_WITH_UDEV = `ln -sf /bin/true /usr/local/sbin/udevadm && mount -o remount,rw /sys && mkdir -p /run/udev/data &&
  for index in $(cat /sys/class/net/*/ifindex); do echo I:1 >/run/udev/data/n$index; done`;

interface Disturbance {
  readonly line: string;
  /** The beginning of the event that must name the loss. Absent if the command need not remove an address. */
  readonly event?: RegExp;
}

const BY_NETWORKD = /systemd-networkd removed/;
const BY_NETWORK_MANAGER = /(NetworkManager|A reset of the interface) removed/;
const DISTURBANCES: Readonly<Record<string, readonly Disturbance[]>> = {
  networkd: [
    { line: 'netplan apply', event: BY_NETWORKD },
    { line: 'systemctl restart systemd-networkd', event: BY_NETWORKD },
  ],
  NetworkManager: [
    { line: 'netplan apply', event: BY_NETWORK_MANAGER },
    { line: 'systemctl restart NetworkManager' },
    { line: 'nmcli connection up netplan-eth0', event: BY_NETWORK_MANAGER },
    { line: 'nmcli device reapply eth0' },
  ],
};

/** Returns a function that counts the leases and renewals so far. */
async function serveDhcp({ address }: Machine): Promise<() => number> {
  const settings = `interface br0
start ${address}
end ${address}
lease_file /run/udhcpd.leases
option subnet 255.255.255.0
option router ${SWITCH_ADDRESS}
option lease ${LEASE_SECONDS}
`;
  await writeFile('/run/udhcpd.conf', settings);
  let count = 0;
  const onLine = (line: string): void => void (count += Number(line.includes('sending ACK')));
  // With -a 0, the server does not check that the address is unused.
  await visitor.spawn(['sh', '-c', 'exec busybox udhcpd -f -a 0 /run/udhcpd.conf 2>&1'], { onLine });
  return () => count;
}

async function addProvider({ manager, nodes }: Installation): Promise<void> {
  const model = await new HetznerModel({
    servers: nodes.map(({ name, address }) => ({ name, ipv4: address })),
    addresses: [ROUTED_IP],
    onRoute: (address, server) => server && mustRun(visitor, ['ip', 'route', 'replace', address, 'via', server.ipv4]),
  }).listen({ path: PROVIDER.socket });
  await visitor.spawn(['socat', `TCP-LISTEN:${PROVIDER.port},fork,reuseaddr`, `UNIX:${PROVIDER.socket}`], {});
  const flags = `--addresses ${ROUTED_IP} --endpoint http://${SWITCH_ADDRESS}:${PROVIDER.port}/v1 --secret`;
  await manager.run(`directorate address-providers add model --type hetzner-cloud ${flags}`, {
    stdin: `${model.secret}\n`,
  });
}

async function addDirectors({ manager, nodes }: Installation): Promise<void> {
  const [holder, other] = nodes;
  await manager.run('directorate redundancy update --outage-tolerance 30s');
  await holder.run('apt install --no-install-recommends dbus netplan.io');
  await holder.run(`systemctl start dbus && ${AS_WITH_UDEV}`);
  for (const machine of [manager, ...nodes]) {
    await machine.run('apt install --no-install-recommends wireguard-tools wireguard-go');
    await machine.run(`ip route replace default via ${SWITCH_ADDRESS}`);
  }
  await manager.run('directorate overlay enable --wait');
  await manager.run(`directorate nodes update ${holder.name} --roles director,app-server`);
  await manager.run(`directorate nodes update ${other.name} --roles director,app-server,witness`);
  await manager.run('directorate director-settings update --failover on');
}

/** Gives the first node the active manager, and both virtual IPs also as a real server. */
async function addAddresses({ manager, nodes: [holder] }: Installation): Promise<void> {
  await manager.run(
    `directorate addresses add ${SHARED_IP} --prefix-length 24 && directorate addresses add ${ROUTED_IP}`,
  );
  for (const [name, address] of Object.entries({ segment: SHARED_IP, routed: ROUTED_IP })) {
    await manager.run(
      `directorate services add ${name} tcp/${address}:80 && directorate servers add ${name} --node ${holder.name}`,
    );
  }
  await untilSucceeds(holder, `ip address show dev lo | grep ${ROUTED_IP} && ip rule | grep fwmark`);
  await manager.run(`directorate redundancy handover manager ${holder.name}`);
  await untilPair('protected', holder);
}

async function listHolders({ manager, nodes }: Installation, address: string): Promise<string[]> {
  const machines = [manager, ...nodes];
  const listings = await Promise.all(machines.map((one) => one.run(`ip -o address show dev eth0 to ${address}`)));
  return machines.filter((_, index) => listings[index] !== '').map(({ name }) => name);
}

async function gatherVirtualIps(installation: Installation): Promise<void> {
  const [holder, other] = installation.nodes;
  const isGathered = async (): Promise<boolean> => {
    const holders = [...(await listHolders(installation, SHARED_IP)), ...(await listHolders(installation, ROUTED_IP))];
    // A handover is refused where the containers' kernel has no IPVS.
    if (holders.includes(other.name)) await other.unplugFor(3000);
    return holders.join() === [holder.name, holder.name].join();
  };
  await eventually(`${holder.name} has the virtual IPs`, PATIENCE_MS, isGathered, 7000);
}

async function untilIntact(installation: Installation, fixed: readonly string[]): Promise<void> {
  const [holder] = installation.nodes;
  await eventually('the network is as before', REPAIR_MS, async () => {
    const present = await holder.run(LIST_FIXED);
    waitUnless(
      fixed.every((line) => present.includes(line)),
      `before:\n${fixed.join('\n')}\nnow:\n${present}`,
    );
    for (const address of MOVING_ADDRESSES) {
      const holders = await listHolders(installation, address);
      waitUnless(holders.length === 1, `${address} is on [${holders.join(', ')}]`);
      await mustRun(visitor, ['ping', '-c1', '-W1', address]);
    }
    // Otherwise the node's own connections would come from an address that can move away.
    await holder.run(`ip route get ${SWITCH_ADDRESS} | grep 'src ${holder.address} '`);
    const [, overlayAddress = ''] = /^dnet0 ([\d.]+)/m.exec(present) ?? [];
    return installation.manager.run(`ping -c1 -W1 ${overlayAddress}`);
  });
}

/** Pings an address until the returned function is called, which describes the longest silence. */
async function measureGap(address: string): Promise<() => Promise<string>> {
  let [lastMs, gapMs] = [performance.now(), 0];
  const onLine = (line: string): void => {
    if (!line.includes('bytes from')) return;
    gapMs = Math.max(gapMs, performance.now() - lastMs);
    lastMs = performance.now();
  };
  const ping = await visitor.spawn(['ping', '-n', '-i', '0.1', address], { onLine });
  return () => ping.kill('SIGKILL').then(() => `${address} ${(gapMs / 1000).toFixed(1)} s`);
}

async function listItems<Item>(machine: Machine, command: string): Promise<Item[]> {
  return (JSON.parse(await machine.run(`directorate ${command} -o json`)) as { items: Item[] }).items;
}

/** Does something to the holder of all addresses, checks the outcome, and describes the gaps that a visitor saw. */
async function disturb(installation: Installation, act: () => Promise<unknown>, event?: RegExp): Promise<string> {
  const [holder] = installation.nodes;
  await gatherVirtualIps(installation);
  const fixed = (await holder.run(LIST_FIXED)).split('\n');
  const since = new Date().toISOString();
  const gaps = await Promise.all([holder.address, ...MOVING_ADDRESSES].map(measureGap));
  await act();
  await sleep(SETTLE_MS);
  await untilIntact(installation, fixed);
  const isReported = async (): Promise<boolean> =>
    (await listItems<Schemas['EventView']>(holder, 'events list')).some(
      ({ at, message }) => at >= since && event?.test(message),
    );
  if (event !== undefined) await eventually(`the event ${event.source}`, PATIENCE_MS, isReported, 2000);
  return (await Promise.all(gaps.map((end) => end()))).join(', ');
}

async function configure(holder: Machine, renderer: string, usesDhcp: boolean): Promise<void> {
  const fixed = { addresses: [`${holder.address}/24`], routes: [{ to: 'default', via: SWITCH_ADDRESS }] };
  const eth0 = usesDhcp ? { dhcp4: true } : fixed;
  const stdin = JSON.stringify({ network: { version: 2, renderer, ethernets: { eth0 } } });
  await holder.run('(umask 077 && cat >/etc/netplan/50-server.yaml) && netplan apply', { stdin });
  await sleep(SETTLE_MS);
}

async function tryRenderer(
  installation: Installation,
  renderer: string,
  countLeases: () => number,
  measure: Measure,
): Promise<void> {
  const [holder] = installation.nodes;
  for (const usesDhcp of [false, true]) {
    await configure(holder, renderer, usesDhcp);
    for (const { line, event } of DISTURBANCES[renderer] ?? []) {
      const gaps = await disturb(installation, () => holder.run(line), event);
      measure(`${renderer}, ${usesDhcp ? 'DHCP' : 'static'}, ${line}: ${gaps}`);
    }
  }
  const awaitRenewal = (): Promise<unknown> => {
    const before = countLeases();
    return eventually('a DHCP renewal', PATIENCE_MS, () => Promise.resolve(countLeases() > before));
  };
  measure(`${renderer}, a DHCP renewal: ${await disturb(installation, awaitRenewal)}`);
}

export const networkManagers: Chapter = {
  name: 'network-managers',
  about: "the cluster's addresses, rules and overlay outlast netplan, systemd-networkd, NetworkManager and DHCP",
  isByName: true,
  async run(installation, measure) {
    const [holder] = installation.nodes;
    for (const step of [found, addWitnessAndGateway, addDirectors, addProvider, addAddresses]) await step(installation);
    const countLeases = await serveDhcp(holder);
    const readEpochs = async (): Promise<number[]> =>
      (await listItems<Schemas['WriterRoleView']>(holder, 'redundancy roles')).map(({ epoch }) => epoch);
    const epochs = await readEpochs();
    await tryRenderer(installation, 'networkd', countLeases, measure);
    await holder.run('apt install --no-install-recommends network-manager');
    await tryRenderer(installation, 'NetworkManager', countLeases, measure);
    // A second writer would need a new epoch.
    expectEqual(await readEpochs(), epochs, 'the epochs of the writer roles');
    // A network manager that had adopted the role's address would put it back on the former holder.
    await holder.run(`directorate redundancy handover manager ${installation.manager.name}`);
    await untilPair('protected', installation.manager);
    await disturb(installation, () => holder.run('systemctl restart NetworkManager'));
  },
};
