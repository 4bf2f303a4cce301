import { loadLibc, type Libc } from '../sockets/libc.js';
import { wordsOfAddress } from './address-words.js';
import { NLMSG_ERROR } from '../sockets/answer-slots.js';
import { HEADER_BYTES, NLM_F_REQUEST } from '../sockets/netlink-request.js';
import { AF_INET, AF_INET6, NLMSG_DONE, NLM_F_DUMP } from './constants.js';
import { MessageReader } from './message-reader.js';
import { NETLINK_ROUTE, NetlinkSocket } from '../sockets/netlink-socket.js';

/** linux/rtnetlink.h and linux/neighbour.h. */
const RTM_GETNEIGH = 30;
const NDMSG_BYTES = 12;
const NDA_DST = 1;
/** NUD_INCOMPLETE and NUD_FAILED: the kernel is waiting for a reply or has given up. */
const SILENT = 0x01 | 0x20;
/**
 * The neighbour states in which the hardware address is known. If the neighbour stops answering, the kernel notices
 * within seconds of sending it a packet.
 */
const ANSWERED = 0x02 | 0x04 | 0x08 | 0x10;

/** Reads the kernel's neighbour table: ARP for IPv4 and neighbour discovery for IPv6. */
export class Neighbours {
  private readonly reader = new MessageReader();
  private readonly request = new Uint32Array((HEADER_BYTES + NDMSG_BYTES) / 4);
  private sequence = 0;

  private constructor(private readonly socket: Pick<NetlinkSocket, 'send' | 'receive'>) {}

  static open(libc: Libc = loadLibc()): Neighbours {
    return new Neighbours(NetlinkSocket.open(libc, NETLINK_ROUTE));
  }

  /**
   * Whether the address answered the last query. Null if it was never queried, is behind a router or has a static
   * entry.
   */
  hasAnswered(address: string): boolean | null {
    const { request, reader } = this;
    const isIpv6 = address.includes(':');
    const bytes = new Uint8Array(request.buffer);
    request[0] = bytes.length;
    request[1] = RTM_GETNEIGH | ((NLM_F_REQUEST | NLM_F_DUMP) << 16);
    request[2] = ++this.sequence;
    request[4] = isIpv6 ? AF_INET6 : AF_INET;
    this.socket.send(bytes, bytes.length);
    const wanted = wordsOfAddress(address).slice(0, isIpv6 ? 4 : 1);
    let found: boolean | null = null;
    for (let length = this.socket.receive(reader.bytes); length > 0; length = this.socket.receive(reader.bytes)) {
      for (let at = 0; at + HEADER_BYTES <= length; at += Math.max(HEADER_BYTES, (reader.u32(at) + 3) & ~3)) {
        const type = reader.u16(at + 4);
        if (reader.u32(at + 8) !== this.sequence) continue;
        if (type === NLMSG_DONE || type === NLMSG_ERROR) return found;
        const attributes = at + HEADER_BYTES + NDMSG_BYTES;
        const place = reader.find(NDA_DST, attributes, Math.min(at + reader.u32(at), length));
        if (place === 0 || !wanted.every((word, index) => reader.u32(place + index * 4) === word)) continue;
        const state = reader.u16(at + HEADER_BYTES + 8);
        if ((state & ANSWERED) !== 0) found = true;
        else if ((state & SILENT) !== 0) found ??= false;
      }
    }
    return found;
  }
}
