import { createHash } from 'node:crypto';
import { createSocket } from 'node:dgram';

/** Derives a node's token from the SHA-256 of its Redis password, which only that node and the manager know. */
export const deriveKnockToken = (passwordHash: string): string =>
  createHash('sha256').update(`firewall knock ${passwordHash}`).digest('hex').slice(0, 32);

/**
 * Sends the token to the UDP port with the number of a TLS port, so that a firewall which does not know the sender's
 * address lets it connect. Errors are ignored, because the connection that follows reports them.
 */
export function sendKnock(address: string, port: number, token: string): void {
  const socket = createSocket(address.includes(':') ? 'udp6' : 'udp4');
  socket.on('error', () => socket.close());
  socket.send(Buffer.from(token, 'hex'), port, address, () => socket.close());
}
