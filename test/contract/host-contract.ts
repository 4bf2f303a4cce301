/**
 * Tests this machine against the contracts of the `Host` interfaces, and prints the results as TAP. Never run it on a
 * live director, because the IPVS parts delete all services.
 *
 * `host-contract.js PART[,PART…] DEVICE` runs the contracts. The parts are network, tunnels, marking, storage, ipvs
 * (with the driver that the agent would choose), netlink and ipvsadm.
 *
 * `host-contract.js announce DEVICE ADDRESS` announces an address through a packet socket, and `announce-socat` does
 * the same through socat. `ask DEVICE ADDRESS` prints who has the address. `sign DEVICE ADDRESS` prints whether the
 * host with that address is up. `device-of DEVICE ADDRESS` prints the device and MAC that the agent finds for it.
 */
import {
  ipvsContract,
  markingContract,
  networkContract,
  readBackBy,
  runContract,
  storageContract,
  tunnelContract,
} from '#libs/testing';
import {
  createLinuxHost,
  createProbeTools,
  IpvsadmDriver,
  LinuxMarking,
  LinuxNetwork,
  openNetlinkDriver,
  ownAddresses,
  PacketSender,
  SocatSender,
  type CommandRunner,
  type HostCommand,
  type IpvsPort,
} from '#libs/host';

const [parts = '', device = 'eth0', address = ''] = process.argv.slice(2);
const { commands, network, marking, storeServer, mounts, ipvs } = createLinuxHost();
const ipvsadm: IpvsPort = new IpvsadmDriver(commands);
const tell = (line: string): void => {
  process.stdout.write(`${line}\n`);
};

const ADD_ADDRESS = { program: 'ip', args: ['addr', 'add', `${address}/32`, 'dev', device] };

/** Reads twice, runs `change`, and reads again. Returns how many programs the reader had started after each read. */
async function countRuns(createReader: (runner: CommandRunner) => () => unknown, change: HostCommand): Promise<string> {
  let runs = 0;
  const counting: typeof commands = {
    run: (command) => {
      runs += 1;
      return commands.run(command);
    },
  };
  const read = createReader(counting);
  const counts: number[] = [];
  const look = async (): Promise<void> => {
    await read();
    counts.push(runs);
  };
  await look();
  await look();
  await commands.run(change);
  await look();
  return counts.join(' ');
}

function readNetwork(runner: CommandRunner): () => unknown {
  const watched = new LinuxNetwork(runner);
  return () => watched.observe([]);
}

function readRoute(runner: CommandRunner): () => unknown {
  const watched = new LinuxNetwork(runner);
  return () => watched.routeTo('10.97.0.3');
}

function readMarks(runner: CommandRunner): () => unknown {
  const watched = new LinuxMarking(runner);
  return () => watched.observe();
}

async function run(what: string): Promise<number> {
  switch (what) {
    case 'network':
      return runContract(networkContract, { network, device }, tell);
    case 'tunnels':
      return runContract(tunnelContract, { network, device }, tell);
    case 'marking':
      return runContract(markingContract, marking, tell);
    case 'storage':
      return runContract(storageContract, { storeServer, mounts }, tell);
    case 'ipvs':
      return runContract(ipvsContract, ipvs, tell);
    case 'netlink': {
      const netlink = await openNetlinkDriver(commands);
      if (netlink === null) throw new Error('The kernel has no IPVS.');
      return runContract(ipvsContract, readBackBy(ipvsadm, netlink), tell);
    }
    case 'ipvsadm':
      return runContract(ipvsContract, ipvsadm, tell);
    case 'announce':
    case 'announce-socat': {
      const sender = what === 'announce' ? new PacketSender() : new SocatSender(commands);
      await new LinuxNetwork(commands, sender).announce({ device, address, prefixLength: 32 });
      return 0;
    }
    case 'readings':
      tell(await countRuns(readNetwork, ADD_ADDRESS));
      return 0;
    case 'route-readings':
      tell(await countRuns(readRoute, ADD_ADDRESS));
      return 0;
    case 'mark-readings':
      tell(await countRuns(readMarks, { program: 'nft', args: ['add table inet foreign'] }));
      return 0;
    case 'device-of': {
      const own = ownAddresses().find((one) => one.address === address);
      tell(`${own?.device ?? 'none'} ${own?.mac ?? 'none'}`);
      return 0;
    }
    case 'ask':
      tell((await network.probeNeighbour(address, device)) ?? 'nobody');
      return 0;
    case 'sign': {
      const target = { address, port: 0, sourceAddress: null, mark: null, timeoutMs: 1200 };
      tell(await createProbeTools(commands).machines.signOf(target));
      return 0;
    }
    default:
      throw new Error(
        'usage: host-contract.js PART[,PART…] DEVICE with network|tunnels|marking|storage|ipvs|netlink|ipvsadm, or announce[-socat]|ask|readings|sign DEVICE ADDRESS',
      );
  }
}

let failed = 0;
for (const part of parts.split(',')) failed += await run(part);
process.exit(failed === 0 ? 0 : 1);
