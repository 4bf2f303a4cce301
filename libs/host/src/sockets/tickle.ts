import { setImmediate as yieldToEvents } from 'node:timers/promises';
import ipaddr from 'ipaddr.js';
import type { IpvsConnection } from '#libs/ipvs';
import { systemError, type Libc } from './libc.js';
import { internetChecksum } from './ping.js';
import { openSocket } from './raw-connect.js';
import { socketAddress } from './socket-address.js';

const SOCK_RAW = 3;
const IPPROTO_TCP = 6;
const HEADER_BYTES = 20;
const ACK = 0x10;
/** The number of packets that are sent before yielding to the event loop. */
const SENT_AT_ONCE = 100;
/** This host does not have the virtual IP, or cannot reach the client. */
const SKIPPED = new Set(['EADDRNOTAVAIL', 'ENETUNREACH', 'EHOSTUNREACH']);

/** Builds a TCP header without data, whose sequence and acknowledgement numbers are 0 (RFC 9293, 3.1). */
function buildSegment({ clientAddress, clientPort, virtualAddress, virtualPort }: IpvsConnection): Buffer {
  const segment = Buffer.alloc(HEADER_BYTES);
  segment.writeUInt16BE(virtualPort, 0);
  segment.writeUInt16BE(clientPort, 2);
  segment.writeUInt8((HEADER_BYTES / 4) << 4, 12);
  segment.writeUInt8(ACK, 13);
  // The pseudo-headers of IPv4 and IPv6 differ only in their order and in zeros, which do not change the sum.
  const addresses = [virtualAddress, clientAddress].flatMap((address) => ipaddr.parse(address).toByteArray());
  const pseudoHeader = Buffer.from([...addresses, 0, IPPROTO_TCP, 0, HEADER_BYTES]);
  segment.writeUInt16BE(internetChecksum(Buffer.concat([pseudoHeader, segment])), 16);
  return segment;
}

/**
 * Sends the client a "tickle ACK", an acknowledgement with a wrong sequence number. TCP answers it with the right
 * numbers (RFC 9293, 3.10.7.4), which a host that does not know the connection then uses for a valid reset.
 */
function sendTickle(libc: Libc, connection: IpvsConnection): void {
  const { clientAddress: address, virtualAddress: sourceAddress } = connection;
  const fd = openSocket(libc, { address, port: 0, sourceAddress, mark: null, timeoutMs: 0 }, SOCK_RAW, IPPROTO_TCP);
  try {
    const [peer, segment] = [socketAddress(address, 0), buildSegment(connection)];
    if (libc.connect(fd, peer, peer.length) < 0) throw systemError(libc.errno(), 'connect');
    if (libc.send(fd, segment, segment.length, 0) < 0) throw systemError(libc.errno(), 'send');
  } finally {
    libc.close(fd);
  }
}

export async function sendTickles(libc: Libc, connections: readonly IpvsConnection[]): Promise<void> {
  for (const [index, connection] of connections.entries()) {
    if (index % SENT_AT_ONCE === 0) await yieldToEvents();
    try {
      sendTickle(libc, connection);
    } catch (error) {
      if (!SKIPPED.has((error as NodeJS.ErrnoException).code ?? '')) throw error;
    }
  }
}
