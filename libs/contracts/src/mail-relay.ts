import { z } from 'zod';
import { line } from './values.js';

const MAIL_ENCRYPTIONS = ['starttls', 'tls', 'none'] as const;
/** msmtp reads no line of more than 500 bytes. */
const MAIL_LOGIN_LENGTH = 200;

export const mailRelayHost = z
  .string()
  .regex(/^[A-Za-z0-9:][A-Za-z0-9.:-]{0,252}$/, 'must be a host name or an IP address');
export const mailSender = z
  .string()
  .max(254)
  .regex(/^$|^\w[\w.+=-]*@[A-Za-z0-9][A-Za-z0-9.-]*$/, 'must be an e-mail address, or empty');
export const mailLoginText = z
  .string()
  .max(MAIL_LOGIN_LENGTH)
  .regex(/^[ -~]*$/, 'must be printable ASCII');

/**
 * The name that app servers ask the mail service for (SNI). Its certificate is never renewed, so mail keeps flowing
 * while a node has an outdated document.
 */
export const SITES_SERVER_NAME = 'sites.directorate.invalid';

/** The SMTP server through which sites send mail. */
export const servedMailRelay = z.object({
  host: mailRelayHost,
  port: z.int().min(1).max(65_535),
  encryption: z.enum(MAIL_ENCRYPTIONS),
  login: z.object({ user: mailLoginText, password: line(4096) }).nullable(),
  /** The envelope sender of all mail. If empty, each site uses an address in its own domain. */
  sender: mailSender,
  /** Set if the relay is the cluster's own mail service, whose certificate may be self-signed. */
  ownHostName: mailRelayHost.optional(),
  /** The fingerprint of the certificate that the mail service has for `SITES_SERVER_NAME`. Known to agents since 0.5. */
  certificateSha256: z
    .string()
    .regex(/^[0-9A-F]{2}(:[0-9A-F]{2}){31}$/)
    .optional(),
});

export type ServedMailRelay = z.infer<typeof servedMailRelay>;
