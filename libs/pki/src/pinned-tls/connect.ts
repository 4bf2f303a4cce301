import { createHash, timingSafeEqual } from 'node:crypto';
import { once } from 'node:events';
import { connect, type TLSSocket } from 'node:tls';

export interface PinnedEndpoint {
  readonly host: string;
  readonly port: number;
  /** SHA-256 of the peer's certificate (DER), lower-case hex. */
  readonly fingerprint: string;
}

/**
 * The TLS handshake may take this multiple of the connect timeout. The kernel accepts a connection at once, but the
 * program behind it may be busy and slow to respond.
 */
const HANDSHAKE_PATIENCE = 4;

/** Thrown when the peer's certificate is not the pinned one. */
export class OtherCertificate extends Error {}

/**
 * Opens a TLS connection to the host that has the pinned certificate, without a CA. Nothing is sent before the
 * certificate is verified, so a secret cannot reach another host.
 */
export async function connectPinned(
  { host, port, fingerprint }: PinnedEndpoint,
  patienceMs: number,
): Promise<TLSSocket> {
  const socket = connect({ host, port, rejectUnauthorized: false, minVersion: 'TLSv1.2' });
  try {
    await untilSecure(socket, patienceMs);
  } catch (error) {
    socket.destroy();
    throw error;
  }
  socket.on('error', () => undefined);
  const seen = createHash('sha256').update(socket.getPeerCertificate().raw).digest();
  const pinned = Buffer.from(fingerprint, 'hex');
  if (seen.length === pinned.length && timingSafeEqual(seen, pinned)) return socket;
  socket.destroy();
  throw new OtherCertificate("The host's certificate does not match the pinned fingerprint");
}

async function untilSecure(socket: TLSSocket, patienceMs: number): Promise<void> {
  const endAfter = (limitMs: number): NodeJS.Timeout =>
    setTimeout(() => socket.destroy(new Error(`no answer within ${limitMs / 1000} s`)), limitMs);
  let timer = endAfter(patienceMs);
  socket.once('connect', () => {
    clearTimeout(timer);
    timer = endAfter(HANDSHAKE_PATIENCE * patienceMs);
  });
  try {
    await once(socket, 'secureConnect');
  } finally {
    clearTimeout(timer);
  }
}
