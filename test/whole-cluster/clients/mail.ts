import { createTransport } from 'nodemailer';
import { MAILBOX } from '../cluster/layout.js';

const transport = createTransport({
  host: MAILBOX.server,
  port: 25,
  name: 'client.example',
  ignoreTLS: true,
  connectionTimeout: 10_000,
  socketTimeout: 60_000,
});

/** Delivers a message to the site's mailbox as another mail server would. Throws unless the cluster accepts it. */
export async function deliverMail(subject: string): Promise<void> {
  await transport.sendMail({ from: 'ada@elsewhere.example', to: MAILBOX.address, subject, text: 'Is the shop open?' });
}
