import type { TLSSocket } from 'node:tls';
import { DomainError, messageOf } from '#libs/errors';
import { connectPinned, OtherCertificate, type PinnedEndpoint } from '#libs/pki';

const CONNECT_MS = 4000;

/** Connects to the host that created a join key, and rejects any other host by its certificate. */
export async function connectToNode(endpoint: PinnedEndpoint): Promise<TLSSocket> {
  const place = `${endpoint.host} port ${endpoint.port}`;
  try {
    return await connectPinned(endpoint, CONNECT_MS);
  } catch (error) {
    if (error instanceof OtherCertificate) {
      throw new DomainError(
        'join-key-foreign',
        `The certificate at ${place} does not match the join key, so this is a different host.`,
        { hint: 'Check which host has this address now, or create a new key on the right host.' },
      );
    }
    throw new DomainError('node-unreachable', `${place}: ${messageOf(error)}`, {
      hint: 'Check that the agent is running there and that no firewall blocks this TCP port.',
      cause: error,
    });
  }
}
