import { createInterface } from 'node:readline';
import { connect } from 'node:tls';
import { createTransport } from 'nodemailer';
import { MAILBOX } from '../cluster/layout.js';

const IMAPS_PORT = 993;
const TIMEOUT_MS = 60_000;

const SMTP = {
  port: 25,
  name: 'client.example',
  ignoreTLS: true,
  connectionTimeout: 10_000,
  socketTimeout: TIMEOUT_MS,
};

/** Delivers a message to the site's mailbox as another mail server would. Throws unless the cluster accepts it. */
export async function deliverMail(
  subject: string,
  to: Readonly<Record<'server' | 'address', string>> = MAILBOX,
): Promise<void> {
  const transport = createTransport({ ...SMTP, host: to.server });
  await transport.sendMail({ from: 'ada@elsewhere.example', to: to.address, subject, text: 'Is the shop open?' });
}

/** Logs in by IMAP and opens the inbox, as a mail program would. Throws unless both succeed. */
export async function openInbox(): Promise<void> {
  // The test's mail service has a self-signed certificate.
  const socket = connect({ host: MAILBOX.server, port: IMAPS_PORT, rejectUnauthorized: false });
  // The loop below reports errors. One that comes after it has ended must not end the test.
  socket.on('error', () => undefined);
  const timer = setTimeout(() => socket.destroy(new Error('The IMAP server does not answer.')), TIMEOUT_MS);
  try {
    socket.write(`login LOGIN ${MAILBOX.address} ${MAILBOX.password}\r\n`);
    for await (const line of createInterface({ input: socket })) {
      if (line.startsWith('login OK')) socket.write('open EXAMINE INBOX\r\n');
      else if (line.startsWith('open OK')) return;
      else if (!line.startsWith('* ')) throw new Error(line);
    }
    throw new Error('The IMAP server closed the connection.');
  } finally {
    clearTimeout(timer);
    socket.destroy();
  }
}
