import { connect } from 'node:net';
import { messageOf } from '#libs/errors';
import { addressesHere, TIMEOUT_MS, type Visit } from './visit.js';

interface VisitedServer {
  readonly virtualIp: string;
  readonly port: number;
  readonly ownAddresses?: readonly string[];
}

/** Connects from this host through a virtual IP, and reports whether an SSH server greets. It does not log in. */
export async function visitSftp({ virtualIp, port, ownAddresses = addressesHere() }: VisitedServer): Promise<Visit> {
  const what = `SFTP through ${virtualIp}, port ${port}, from this host`;
  if (ownAddresses.includes(virtualIp))
    return { state: 'unknown', reason: `${what}: not tested, because this host has that address.` };
  const socket = connect({ host: virtualIp, port, timeout: TIMEOUT_MS });
  const fault = await new Promise<string | null>((resolve) => {
    socket.once('data', (data) => resolve(data.includes('SSH-2.0-') ? null : 'another kind of server answers'));
    socket.once('end', () => resolve('the connection was closed without a greeting'));
    socket.once('timeout', () => resolve(`no answer within ${TIMEOUT_MS / 1000} s`));
    socket.on('error', (error) => resolve(messageOf(error)));
  });
  socket.destroy();
  return fault === null
    ? { state: 'up', reason: `${what}: the server answers.` }
    : { state: 'down', reason: `${what}: ${fault}. Check the firewalls between this host and the nodes.` };
}
