import { checkServerIdentity, connect, type TLSSocket } from 'node:tls';
import { messageOf } from '#libs/errors';
import { addressesHere, TIMEOUT_MS, type Visit } from './visit.js';

interface VisitedSite {
  readonly virtualIp: string;
  readonly domain: string;
  readonly port?: number;
  readonly ownAddresses?: readonly string[];
}

/**
 * Connects from this host through a virtual IP, and judges the certificate that a visitor gets. The state is `down` only
 * if no visitor would accept it. An unknown CA or a failed connection may be due to this host, and is `unknown`.
 */
export async function visitHttps({
  virtualIp,
  domain,
  port = 443,
  ownAddresses = addressesHere(),
}: VisitedSite): Promise<Visit> {
  const what = `HTTPS for ${domain} through ${virtualIp}, from this host`;
  if (ownAddresses.includes(virtualIp))
    return { state: 'unknown', reason: `${what}: not tested, because this host has that address.` };
  const socket = connect({ host: virtualIp, port, servername: domain, rejectUnauthorized: false, timeout: TIMEOUT_MS });
  const { state, reason } = await new Promise<Visit>((resolve) => {
    socket.once('secureConnect', () => resolve(judgeCertificate(socket, domain)));
    socket.once('timeout', () => socket.destroy(new Error(`no answer within ${TIMEOUT_MS / 1000} s`)));
    socket.on('error', (error) => resolve({ state: 'unknown', reason: messageOf(error) }));
  });
  socket.destroy();
  return { state, reason: `${what}: ${reason}.` };
}

function judgeCertificate(socket: TLSSocket, domain: string): Visit {
  const certificate = socket.getPeerCertificate();
  const end = new Date(certificate.valid_to);
  const day = end.toISOString().slice(0, 10);
  if (checkServerIdentity(domain, certificate) !== undefined)
    return { state: 'down', reason: 'the certificate is for another name' };
  if (end.getTime() < Date.now()) return { state: 'down', reason: `the certificate expired on ${day}` };
  return socket.authorized
    ? { state: 'up', reason: `the certificate is valid until ${day}` }
    : {
        state: 'unknown',
        reason: `this host does not trust the certificate (${messageOf(socket.authorizationError)})`,
      };
}
