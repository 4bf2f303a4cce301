const TIMEOUT_MS = 10_000;

interface MailServer {
  readonly host: string;
  readonly port: number;
  readonly from: string;
}

export interface Mail {
  readonly to: string;
  readonly subject: string;
  readonly text: string;
  /** The same when it is sent again. */
  readonly messageId?: string;
}

/** Hands a mail to its server; throws with the reason when that does not take it. */
export async function sendMail({ host, port, from }: MailServer, mail: Mail): Promise<void> {
  // Most agents never send one.
  const { createTransport } = await import('nodemailer');
  const times = { connectionTimeout: TIMEOUT_MS, greetingTimeout: TIMEOUT_MS, socketTimeout: TIMEOUT_MS };
  // A server in the same network often has a certificate of its own making: encrypted is better than plain.
  const transport = createTransport({ host, port, ...times, tls: { rejectUnauthorized: false } });
  try {
    await transport.sendMail({ from, ...mail });
  } finally {
    transport.close();
  }
}
