import { createHash } from 'node:crypto';
import { TLSSocket } from 'node:tls';
import type SMTPConnection from 'nodemailer/lib/smtp-connection';
import { IMPLICIT_TLS_PORT, type Mail, TIMEOUTS } from './send-mail.js';

/**
 * How a mail server has proved who it is: with a certificate that a public CA has signed for its name, with the key
 * that has this SHA-256 hash, or not at all because it offers no TLS.
 */
export type MailServerProof = 'verified' | `key:${string}` | 'none';

interface Server {
  readonly host: string;
  readonly port: number;
  readonly from: string;
}

function readProof({ _socket: socket }: SMTPConnection): MailServerProof {
  if (!(socket instanceof TLSSocket)) return 'none';
  if (socket.authorized) return 'verified';
  const key = socket.getPeerX509Certificate()?.publicKey.export({ type: 'spki', format: 'der' });
  return key === undefined ? 'none' : `key:${createHash('sha256').update(key).digest('hex')}`;
}

/** A transport of nodemailer cannot judge a certificate that no CA has signed, so this uses its connection directly. */
async function withConnection<T>({ host, port }: Server, work: (connection: SMTPConnection) => Promise<T>): Promise<T> {
  const { default: Connection } = await import('nodemailer/lib/smtp-connection');
  const connection = new Connection({
    host,
    port,
    ...TIMEOUTS,
    secure: port === IMPLICIT_TLS_PORT,
    tls: { rejectUnauthorized: false },
  });
  try {
    return await new Promise<T>((resolve, reject) => {
      connection.on('error', reject);
      connection.on('end', () => reject(new Error('The mail server closed the connection.')));
      connection.connect((error) => (error ? reject(error) : void work(connection).then(resolve, reject)));
    });
  } finally {
    connection.close();
  }
}

export const inspectMailServer = (server: Server): Promise<MailServerProof> =>
  withConnection(server, (connection) => Promise.resolve(readProof(connection)));

/** Submits a mail that holds a secret, but only to a server that is verified, or that gives the same proof as before. */
export async function sendPinnedMail(server: Server, pinned: MailServerProof, mail: Mail): Promise<void> {
  const { createTransport } = await import('nodemailer');
  const composer = createTransport({ streamTransport: true, buffer: true });
  const { envelope, message } = await composer.sendMail({ from: server.from, ...mail });
  await withConnection(server, async (connection) => {
    const proof = readProof(connection);
    if (pinned !== 'none' && proof !== 'verified' && proof !== pinned)
      throw new Error(
        `The mail server ${proof === 'none' ? 'no longer offers TLS' : 'has another certificate'}. If you expect that, save the mail server again in the notification settings.`,
      );
    await new Promise((resolve, reject) => {
      connection.send(envelope, message, (error, info) => (error ? reject(error) : resolve(info)));
    });
  });
}
