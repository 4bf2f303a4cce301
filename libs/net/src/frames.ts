import ipaddr from 'ipaddr.js';

export const BROADCAST = 'ff:ff:ff:ff:ff:ff';
export const NO_MAC = '00:00:00:00:00:00';
export const ETHERTYPE = { arp: 0x0806, ipv6: 0x86dd } as const;
export const ARP_OPERATION = { request: 1, reply: 2 } as const;
export const ICMPV6 = {
  protocol: 58,
  neighbourSolicitation: 135,
  neighbourAdvertisement: 136,
  targetLinkLayerAddress: 2,
} as const;

/** A host on the local link. */
export interface LinkPeer {
  readonly mac: string;
  readonly address: string;
}

export const bytesOfMac = (mac: string): number[] => mac.split(':').map((octet) => Number.parseInt(octet, 16));
export const bytesOf = (address: string): number[] => ipaddr.parse(address).toByteArray();
export const word = (value: number): number[] => [value >>> 8, value & 0xff];

const ethernet = (to: string, from: string, type: number, payload: readonly number[]): Uint8Array =>
  Uint8Array.from([...bytesOfMac(to), ...bytesOfMac(from), ...word(type), ...payload]);

/** Computes the Internet checksum (RFC 1071). The data must have an even length. */
export function internetChecksum(bytes: readonly number[]): number {
  let sum = 0;
  for (let index = 0; index < bytes.length; index += 2) sum += (bytes[index] ?? 0) * 256 + (bytes[index + 1] ?? 0);
  while (sum > 0xffff) sum = (sum & 0xffff) + (sum >>> 16);
  return ~sum & 0xffff;
}

/** Builds a broadcast ARP frame (RFC 826). */
export function arpFrame(operation: number, sender: LinkPeer, target: LinkPeer): Uint8Array {
  const peers = [sender, target].flatMap(({ mac, address }) => [...bytesOfMac(mac), ...bytesOf(address)]);
  return ethernet(BROADCAST, sender.mac, ETHERTYPE.arp, [
    ...word(1),
    ...word(0x0800),
    6,
    4,
    ...word(operation),
    ...peers,
  ]);
}

/** Builds a neighbour discovery frame (RFC 4861). `message` is the part after the type, code and checksum. */
export function icmpv6Frame(type: number, message: readonly number[], from: LinkPeer, to: LinkPeer): Uint8Array {
  const ends = [...bytesOf(from.address), ...bytesOf(to.address)];
  const length = word(message.length + 4);
  // RFC 8200, section 8.1: the pseudo-header.
  const pseudo = [...ends, 0, 0, ...length, 0, 0, 0, ICMPV6.protocol];
  const checksum = internetChecksum([...pseudo, type, 0, 0, 0, ...message]);
  const header = [0x60, 0, 0, 0, ...length, ICMPV6.protocol, 255, ...ends];
  return ethernet(to.mac, from.mac, ETHERTYPE.ipv6, [...header, type, 0, ...word(checksum), ...message]);
}
