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
    await until(socket, 'connect', patienceMs);
    await until(socket, 'secureConnect', HANDSHAKE_PATIENCE * patienceMs);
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

async function until(socket: TLSSocket, event: 'connect' | 'secureConnect', limitMs: number): Promise<void> {
  try {
    await once(socket, event, { signal: AbortSignal.timeout(limitMs) });
  } catch (error) {
    const isLate = error instanceof Error && error.name === 'AbortError';
    throw isLate ? new Error(`no answer within ${limitMs / 1000} s`, { cause: error }) : error;
  }
}
