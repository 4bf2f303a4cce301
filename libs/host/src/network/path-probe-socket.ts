import { OVERLAY_PORT, type PathProbe } from '#libs/contracts';
import { familyOf } from '#libs/domain';
import { buildBroadcastProbe, buildProbePackets, identifyProbe, listTokenOffsets } from '#libs/net';
import { loadLibc } from '../sockets/libc.js';
import { type FrameSelection, PacketSocket } from '../sockets/packet-socket.js';
import { openSocket } from '../sockets/raw-connect.js';
import { socketAddress } from '../sockets/socket-address.js';
import type { PathProbeChannel, ProbedPath } from './network-port.js';
import { ownAddresses } from './own-devices.js';

const SOCK_RAW = 3;
const IPPROTO_RAW = 255;
const ETHER_TYPES = { arp: 0x0806, ipv4: 0x0800, ipv6: 0x86dd } as const;
const FILTER = { loadWord: 0x20, jumpIfEqual: 0x15, return: 0x06, packetTypeAt: 0xff_ff_f0_04 } as const;
const PACKET_OTHERHOST = 3;
/** Limits one read, so that a flood cannot block the agent. */
const MOST_FRAMES = 256;

/** Selects the frames for this host that have the start of the token, so that a busy director's traffic is not copied. */
function selectProbes(protocol: keyof typeof ETHER_TYPES, token: Buffer): FrameSelection {
  const drop = { code: FILTER.return, value: 0 };
  const filter = [
    { code: FILTER.loadWord, value: FILTER.packetTypeAt },
    { code: FILTER.jumpIfEqual, ifFalse: 1, value: PACKET_OTHERHOST },
    drop,
    ...listTokenOffsets(protocol).flatMap((offset) => [
      { code: FILTER.loadWord, value: offset },
      { code: FILTER.jumpIfEqual, ifFalse: 1, value: token.readUInt32BE() },
      { code: FILTER.return, value: 0xffff },
    ]),
    drop,
  ];
  return { etherType: ETHER_TYPES[protocol], filter };
}

/** Sends and receives the packets of a network test. It sees them before the host's firewall and routing do. */
export class PathProbeSocket implements PathProbeChannel {
  private readonly libc = loadLibc();
  private readonly arp: PacketSocket;
  private readonly ip: PacketSocket;
  private readonly arrived = new Set<PathProbe>();

  constructor(
    private readonly path: ProbedPath,
    private readonly mac: string,
    private readonly token: Buffer,
  ) {
    this.arp = new PacketSocket(this.libc, path.device, selectProbes('arp', token));
    try {
      this.ip = new PacketSocket(this.libc, path.device, selectProbes(familyOf(path.address), token));
    } catch (error) {
      this.arp.close();
      throw error;
    }
  }

  send(probes: readonly PathProbe[]): void {
    const { address: from, peerAddress: to } = this.path;
    const packets = buildProbePackets({ from, to }, this.token, OVERLAY_PORT);
    for (const probe of probes) {
      if (probe === 'broadcast') this.arp.send(buildBroadcastProbe(this.mac, this.token));
      else this.sendToPeer(Uint8Array.from(packets[probe]));
    }
  }

  listArrived(): PathProbe[] {
    // A second port in the same segment receives the host's own broadcasts.
    const ownMacs = new Set(ownAddresses().map(({ mac }) => mac?.replaceAll(':', '')));
    for (const socket of [this.arp, this.ip]) {
      for (let count = 0; count < MOST_FRAMES; count += 1) {
        const frame = socket.receive();
        if (frame === null) break;
        const probe = socket === this.arp ? 'broadcast' : identifyProbe(frame, familyOf(this.path.address));
        if (probe !== null && !ownMacs.has(frame.toString('hex', 6, 12))) this.arrived.add(probe);
      }
    }
    return [...this.arrived];
  }

  close(): void {
    this.arp.close();
    this.ip.close();
  }

  /**
   * A raw socket chooses the next hop by the address that it is connected to, whatever the header says, as IPVS does.
   * A packet that the host's own routes or firewall refuse counts as one that did not arrive.
   */
  private sendToPeer(packet: Uint8Array): void {
    const { libc, path } = this;
    const target = { address: path.peerAddress, port: 0, sourceAddress: null, mark: null, timeoutMs: 0 };
    const fd = openSocket(libc, target, SOCK_RAW, IPPROTO_RAW);
    const peer = socketAddress(path.peerAddress, 0);
    if (libc.connect(fd, peer, peer.length) === 0) libc.send(fd, packet, packet.length, 0);
    libc.close(fd);
  }
}
