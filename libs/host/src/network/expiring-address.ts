import { DomainError, messageOf } from '#libs/errors';
import type { DeviceAddress } from '#libs/net';
import ipaddr from 'ipaddr.js';
import { loadLibc, systemError } from '../sockets/libc.js';
import { HEADER_BYTES, IS_LITTLE_ENDIAN } from '../sockets/netlink-request.js';
import { NETLINK_ROUTE, NetlinkSocket } from '../sockets/netlink-socket.js';
import { AF_INET, AF_INET6 } from '../sockets/socket-address.js';
import { encodeAddressRequest, IFA, RTM_NEWADDR } from './address-messages.js';

/** NLM_F_ACK, NLM_F_REPLACE and NLM_F_CREATE. */
const REPLACE = 0x4 | 0x100 | 0x400;
/** Makes the address usable at once, even if another node has it too. */
const IFA_F_NODAD = 0x2;
/**
 * All IPv6 addresses of a network share one route. Without this flag, the kernel would give that route the lifetime of
 * this address (modify_prefix_route in addrconf.c).
 */
const IFA_F_NOPREFIXROUTE = 0x200;
const REPLY_BYTES = 1024;

const words = (...values: number[]): Uint8Array => new Uint8Array(Uint32Array.from(values).buffer);

/**
 * Adds an address that the kernel removes after `seconds`, or sets that lifetime on an existing address. It uses
 * netlink, because on a busy node starting `ip` can take longer than the lifetime.
 */
export function assignExpiringAddress({ device, address, prefixLength }: DeviceAddress, seconds: number): void {
  const isIpv6 = address.includes(':');
  const bytes = Uint8Array.from(ipaddr.parse(address).toByteArray());
  const attributes = new Map([
    [IFA.local, bytes],
    [IFA.address, bytes],
    // A preferred lifetime of 0 keeps an IPv6 address from being the source of the node's own connections.
    [IFA.cacheInfo, words(isIpv6 ? 0 : seconds, seconds, 0, 0)],
    [IFA.flags, words(isIpv6 ? IFA_F_NODAD | IFA_F_NOPREFIXROUTE : 0)],
  ]);
  try {
    const deviceIndex = loadLibc().if_nametoindex(device);
    const family = isIpv6 ? AF_INET6 : AF_INET;
    sendRequest(encodeAddressRequest(RTM_NEWADDR, REPLACE, { family, prefixLength, deviceIndex, attributes }));
  } catch (cause) {
    const message = `The address ${address}/${prefixLength} cannot be assigned to ${device}: ${messageOf(cause)}.`;
    throw new DomainError('command-failed', message, { cause });
  }
}

function sendRequest(request: Uint8Array): void {
  const socket = NetlinkSocket.open(loadLibc(), NETLINK_ROUTE);
  try {
    socket.send(request, request.length);
    const reply = new Uint8Array(REPLY_BYTES);
    if (socket.receive(reply) === 0) throw new Error('the kernel did not reply');
    const errno = -new DataView(reply.buffer).getInt32(HEADER_BYTES, IS_LITTLE_ENDIAN);
    if (errno !== 0) throw systemError(errno, 'RTM_NEWADDR');
  } finally {
    socket.close();
  }
}
