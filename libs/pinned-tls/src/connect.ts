import { createHash, timingSafeEqual } from 'node:crypto';
import { once } from 'node:events';
import { connect, type TLSSocket } from 'node:tls';

export interface PinnedEndpoint {
  readonly host: string;
  readonly port: number;
  /** SHA-256 of the peer's certificate (DER), lower-case hex. */
  readonly fingerprint: string;
}

/** A kernel takes a connection at once; for the handshake a busy program has so many times as long. */
const HANDSHAKE_PATIENCE = 4;

/** The machine that answers has another certificate than the pinned one. */
export class OtherCertificate extends Error {}

/**
 * A TLS connection to the one machine that has the pinned certificate; no authority is needed. Nothing is sent before the certificate is
 * known, so that a secret goes nowhere else.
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
  throw new OtherCertificate('The machine has another certificate than the pinned one');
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
