import { z } from 'zod';
import { port } from './values.js';

const texts = z.array(z.string());

/** The recipients of alarm notifications. */
export const alarmAudience = z.object({
  emails: texts,
  /** Phone numbers in international format, digits only. */
  phones: texts,
  escalation: z.object({ afterMinutes: z.int(), emails: texts, phones: texts }).nullable(),
});

/** How a connection to a mail server is encrypted. */
export const MAIL_TLS_MODES = ['auto', 'none', 'starttls', 'implicit'] as const;
export type MailTlsMode = (typeof MAIL_TLS_MODES)[number];

/** The notification channels that need neither the database nor another node. */
export const alarmWays = z.object({
  mail: z
    .object({
      host: z.string(),
      port,
      from: z.string(),
      /** Absent means `auto`. */
      tls: z.enum(MAIL_TLS_MODES).optional(),
      /** PEM certificates that are trusted instead of the public CAs. */
      ca: z.string().optional(),
      login: z.object({ userName: z.string(), password: z.string() }).optional(),
    })
    .nullable(),
  provider: z
    .object({
      url: z.string(),
      body: z.string().nullable(),
      headers: texts,
      secret: z.string().nullable(),
      sender: z.string(),
      /** Private networks that the provider's URL is allowed to resolve to. */
      networks: texts,
    })
    .nullable(),
  /** Set for a manager watchdog whose node runs an SMS gateway. */
  gateway: z.object({ sender: z.string() }).optional(),
  snmp: z.object({ receivers: texts, inform: z.boolean(), oid: z.string(), community: z.string() }).nullable(),
});

export type AlarmAudience = z.infer<typeof alarmAudience>;
export type AlarmWays = z.infer<typeof alarmWays>;
