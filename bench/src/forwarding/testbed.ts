import { join } from 'node:path';
import { ownTapName } from '../../../lab/src/host/ip-batch.js';
import { argvInNetwork, Lab, type LabMachine, LocalPrograms, mustRun, Runner } from '../../../lab/src/index.js';
import type { BenchPlace } from '../bench.js';
import { CLIENT, DIRECTOR, MASQUERADED_SERVER, SERVER, VIRTUAL_NETWORK } from './services.js';
import type { Visits } from './traffic.js';

/** The switch's ports, which are named after the order of the machines. */
const [DIRECTOR_PORT, SERVER_PORT] = [ownTapName(0, 0), 'm2n0'];

/**
 * Without GRO, every packet passes the rules on its own. Interrupts are coalesced, as by the network card of a busy
 * director. Otherwise most instructions would go into waking up, and would hide the cost of the rules.
 */
const DIRECTOR_SETUP = `ethtool -K eth0 gro off
  echo 2 > /sys/class/net/eth0/napi_defer_hard_irqs
  echo 2000000 > /sys/class/net/eth0/gro_flush_timeout
  busybox sysctl -qw net.ipv4.ip_forward=1 net.ipv4.conf.all.send_redirects=0 net.ipv4.conf.eth0.send_redirects=0
  ip route add local ${VIRTUAL_NETWORK} dev lo`;
/** The client's packets leave room for the tunnel's header, and are not merged into larger ones. */
const CLIENT_SETUP = `ip link set eth0 gso_max_segs 1
  ip route add ${VIRTUAL_NETWORK} via ${DIRECTOR} mtu 1480`;
/** If socat falls behind, the kernel reports the tunnel as unreachable. The client must see that as a lost packet. */
const SERVER_SETUP = `ip route add local ${VIRTUAL_NETWORK} dev lo
  ip route add default via ${DIRECTOR} table 100
  ip rule add from ${MASQUERADED_SERVER} table 100
  nft 'table ip quiet { chain out { type filter hook output priority 0; icmp type destination-unreachable drop; }; }'`;
/** The host's kernel may lack the module ipip, so socat unpacks the tunnelled packets. */
const UNPACK_TUNNEL = ['socat', '-u', 'IP4-RECV:4', 'TUN:10.87.1.1/32,tun-type=tun,iff-no-pi,iff-up'];

/** What the director did for one batch of connections. */
export interface Work {
  readonly instructions: number;
  /** The packets that the director received. */
  readonly packets: number;
}

/**
 * A director that is alone in a guest which counts its instructions. The client and the real server run on the host, so
 * none of their work is counted.
 */
export class Testbed {
  readonly director: LabMachine;
  /** The host and the director can both read and write this directory. */
  readonly sharedDir: string;
  /** With masquerading, two connections from one port to different virtual IPs look the same to the real server. */
  private nextClientPort = 1024;

  private constructor(
    private readonly lab: Lab,
    private readonly name: string,
    stateDir: string,
    private readonly projectDir: string,
  ) {
    this.director = lab.machine('director');
    this.sharedDir = join(stateDir, 'machines');
  }

  /** Testbeds with different names can run at the same time. */
  static async up(place: BenchPlace, name: string): Promise<Testbed> {
    const stateDir = join(place.stateDir, name);
    const lab = await Lab.up({
      stateDir,
      kernelDir: join(place.stateDir, '../..', 'kernel'),
      name,
      machines: [
        { name: 'director', placement: 'own-guest', addresses: [`${DIRECTOR}/24`], countsInstructions: true },
        { name: 'client', placement: 'host', addresses: [`${CLIENT}/24`] },
        { name: 'server', placement: 'host', addresses: [`${SERVER}/24`, `${MASQUERADED_SERVER}/24`] },
      ],
    });
    return new Testbed(lab, name, stateDir, place.projectDir);
  }

  down(): Promise<void> {
    return this.lab.down();
  }

  async start(ports: readonly number[]): Promise<void> {
    const server = this.lab.machine('server');
    await mustRun(this.director, ['sh', '-ec', DIRECTOR_SETUP]);
    await mustRun(this.lab.machine('client'), ['sh', '-ec', CLIENT_SETUP]);
    await mustRun(server, ['sh', '-ec', SERVER_SETUP]);
    // Virtual network cards leave checksums unfinished, which only the kernel can handle, and socat cannot.
    await this.runOnSwitch(['ethtool', '-K', SERVER_PORT, 'tx', 'off']);
    await server.spawn(UNPACK_TUNNEL);
    const listening = Promise.withResolvers<string>();
    const argv = [...this.program('traffic'), 'serve', ...ports.map(String)];
    await server.spawn(argv, { onLine: listening.resolve });
    const line = await listening.promise;
    if (line !== 'listening') throw new Error(`The real server did not start: ${line}`);
  }

  async measure(visits: Visits): Promise<Work> {
    const before = await this.readCounters();
    const argv = [...this.program('traffic'), 'visit', String(this.nextClientPort)];
    this.nextClientPort += visits.endpoints.length;
    await mustRun(this.lab.machine('client'), argv, { stdin: JSON.stringify(visits) });
    const after = await this.readCounters();
    return { instructions: after.instructions - before.instructions, packets: after.packets - before.packets };
  }

  program(name: string): string[] {
    return [process.execPath, join(this.projectDir, 'dist/bench/src/forwarding', `${name}.js`)];
  }

  private async readCounters(): Promise<Work> {
    const listing = await this.runOnSwitch(['ip', '-json', '-statistics', 'link', 'show', DIRECTOR_PORT]);
    const [{ stats64 }] = JSON.parse(listing) as [{ stats64: { tx: { packets: number } } }];
    return { instructions: await this.lab.countInstructions(this.director.name), packets: stats64.tx.packets };
  }

  private runOnSwitch(argv: readonly string[]): Promise<string> {
    return mustRun(new Runner(new LocalPrograms()), argvInNetwork(`${this.name}-switch`, argv));
  }
}
