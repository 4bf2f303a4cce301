import type { AlarmWays } from '#libs/contracts';
import { messageOf } from '#libs/errors';

const TIMEOUT_MS = 10_000;
export const TIMEOUTS = { connectionTimeout: TIMEOUT_MS, greetingTimeout: TIMEOUT_MS, socketTimeout: TIMEOUT_MS };
/** The port for mail submission over implicit TLS (RFC 8314). */
export const IMPLICIT_TLS_PORT = 465;

type MailServer = NonNullable<AlarmWays['mail']>;

export interface Mail {
  readonly to: string;
  readonly subject: string;
  readonly text: string;
  /** Stays the same when the mail is resent. */
  readonly messageId?: string;
}

/** Advice for the errors of nodemailer and OpenSSL that wrong settings cause. The first match counts. */
const ADVICE: readonly (readonly [RegExp, string])[] = [
  [/^Invalid login/, 'The mail server refused the login. Check the user name and the password.'],
  [/altnames/, "The mail server's certificate is for another name. Use the name in the certificate as the host."],
  [
    /self.signed|unable to (verify|get)/,
    "The mail server's certificate is not trusted. Add its CA certificate to the notification settings.",
  ],
  [
    /wrong version number|packet length too long/,
    'The mail server does not use implicit TLS on this port. Try STARTTLS.',
  ],
  [/upgrading connection with STARTTLS/, 'The mail server does not offer STARTTLS on this port.'],
  [/Greeting never received/, 'The mail server sent no greeting. It may expect implicit TLS on this port.'],
];

/** Submits a mail to the SMTP server. Throws if the server does not accept it. */
export async function sendMail(server: MailServer, mail: Mail): Promise<void> {
  const { host, port, from, tls = 'auto', ca, login } = server;
  // Loaded on demand, because most agents never send mail.
  const { createTransport } = await import('nodemailer');
  // Internal mail servers often have self-signed certificates, and unverified TLS is still better than plain text. That
  // is not enough once a password is at stake, or once the admin has asked for TLS.
  const isOpportunistic = tls === 'auto' && login === undefined && ca === undefined;
  const isImplicit = tls === 'implicit' || (tls === 'auto' && port === IMPLICIT_TLS_PORT);
  const transport = createTransport({
    host,
    port,
    ...TIMEOUTS,
    secure: isImplicit,
    ignoreTLS: tls === 'none',
    requireTLS: tls !== 'none' && !isImplicit && !isOpportunistic,
    tls: { rejectUnauthorized: !isOpportunistic, ...(ca === undefined ? {} : { ca }) },
    ...(login === undefined ? {} : { auth: { user: login.userName, pass: login.password } }),
  });
  try {
    await transport.sendMail({ from, ...mail });
  } catch (error) {
    const advice = ADVICE.find(([pattern]) => pattern.test(messageOf(error)))?.[1];
    throw advice === undefined ? error : new Error(`${advice} (${messageOf(error).trim()})`, { cause: error });
  } finally {
    transport.close();
  }
}
