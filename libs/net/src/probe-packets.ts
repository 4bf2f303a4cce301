import { familyOf } from '#libs/domain';
import { ARP_OPERATION, arpFrame, bytesOf, internetChecksum, word } from './frames.js';

/** These ranges are reserved for tests of networks, and are not routed on the Internet (RFC 2544, RFC 5180). */
export const PROBE_ADDRESSES = {
  ipv4: { visitor: '198.19.255.253', service: '198.19.255.254' },
  ipv6: { visitor: '2001:2::fffd', service: '2001:2::fffe' },
} as const;

const PROTOCOL = { ipv4: 4, tcp: 6, udp: 17, ipv6: 41 } as const;
const ETHERNET_BYTES = 14;
const ARP_TARGET_MAC_AT = 32;
const HEADER_BYTES = { ipv4: 20, ipv6: 40, udp: 8, tcp: 20 } as const;
const SOURCE_AT = { ipv4: 12, ipv6: 8 } as const;
const PROTOCOL_AT = { ipv4: 9, ipv6: 6 } as const;
const FIRST_DYNAMIC_PORT = 49_152;

interface Ends {
  readonly from: string;
  readonly to: string;
}

type Family = keyof typeof PROBE_ADDRESSES;
type IpProbe = 'frame' | 'tunnel' | 'overlay' | 'foreign-source';

/** The kernel fills in the checksum of an outer IPv4 header, but not that of a header inside a tunnel. */
function buildIpPacket({ from, to }: Ends, protocol: number, payload: readonly number[], hopLimit = 64): number[] {
  const addresses = [...bytesOf(from), ...bytesOf(to)];
  if (familyOf(to) === 'ipv6')
    return [0x60, 0, 0, 0, ...word(payload.length), protocol, hopLimit, ...addresses, ...payload];
  const start = [0x45, 0, ...word(HEADER_BYTES.ipv4 + payload.length), 0, 0, 0x40, 0, hopLimit, protocol];
  return [...start, ...word(internetChecksum([...start, ...addresses])), ...addresses, ...payload];
}

/** Puts the checksum of TCP or UDP between two parts of a segment. The pseudo-headers of both families have one sum. */
function insertChecksum({ from, to }: Ends, protocol: number, before: number[], after: number[]): number[] {
  const pseudo = [...bytesOf(from), ...bytesOf(to), 0, protocol, ...word(before.length + 2 + after.length)];
  return [...before, ...word(internetChecksum([...pseudo, ...before, ...after]) || 0xffff), ...after];
}

/** Builds the IP packets of a network test. Each of them ends with the token, which has six bytes. */
export function buildProbePackets(ends: Ends, token: Buffer, overlayPort: number): Record<IpProbe, number[]> {
  const family = familyOf(ends.to);
  const { visitor, service } = PROBE_ADDRESSES[family];
  // From the overlay's own port, a datagram would open the sender's stateful firewall for the peer's datagram.
  const sourcePort = word(FIRST_DYNAMIC_PORT | token.readUInt16BE());
  const buildDatagram = (from: string): number[] => {
    const header = [...sourcePort, ...word(overlayPort), ...word(HEADER_BYTES.udp + token.length)];
    const between = { from, to: ends.to };
    return buildIpPacket(between, PROTOCOL.udp, insertChecksum(between, PROTOCOL.udp, header, [...token]));
  };
  // A SYN for port 80 passes the firewalls that let visitors in. With a hop limit of 1, no host passes it on.
  const visit = { from: visitor, to: service };
  const syn = [...sourcePort, ...word(80), 0, 0, 0, 1, 0, 0, 0, 0, 0x50, 0x02, ...word(1024)];
  const frame = buildIpPacket(visit, PROTOCOL.tcp, insertChecksum(visit, PROTOCOL.tcp, syn, [0, 0, ...token]), 1);
  return {
    frame,
    tunnel: buildIpPacket(ends, PROTOCOL[family], frame),
    overlay: buildDatagram(ends.from),
    'foreign-source': buildDatagram(service),
  };
}

/** Builds an ARP probe, which claims no address. The token is in the target's MAC, which receivers ignore. */
export const buildBroadcastProbe = (mac: string, token: Buffer): Uint8Array =>
  arpFrame(
    ARP_OPERATION.request,
    { mac, address: '0.0.0.0' },
    { mac: [...token].map((byte) => byte.toString(16)).join(':'), address: PROBE_ADDRESSES.ipv4.service },
  );

/** The places of the token in Ethernet frames, in ascending order: after UDP, after TCP, and after TCP in a tunnel. */
export function listTokenOffsets(protocol: Family | 'arp'): number[] {
  if (protocol === 'arp') return [ARP_TARGET_MAC_AT];
  const { udp, tcp, [protocol]: ip } = HEADER_BYTES;
  return [udp, tcp, ip + tcp].map((headers) => ETHERNET_BYTES + ip + headers);
}

/** Says which test packet an Ethernet frame with the token is. Null for others, such as an ICMP error that quotes one. */
export function identifyProbe(frame: Buffer, family: Family): IpProbe | null {
  const packet = frame.subarray(ETHERNET_BYTES);
  const isFrom = (address: string): boolean =>
    bytesOf(address).every((byte, index) => packet[SOURCE_AT[family] + index] === byte);
  const protocol = packet[PROTOCOL_AT[family]];
  // A packet whose source was translated on the way says nothing about foreign sources.
  if (protocol === PROTOCOL.udp) return isFrom(PROBE_ADDRESSES[family].service) ? 'foreign-source' : 'overlay';
  if (protocol === PROTOCOL.tcp) return isFrom(PROBE_ADDRESSES[family].visitor) ? 'frame' : null;
  return protocol === PROTOCOL[family] ? 'tunnel' : null;
}
