import { SMS_PORTS, smsAccount, type SmsAccount } from '#libs/contracts';
import { z } from 'zod';
import { isNetwork } from '../../../access/authentication/networks.js';
import { named } from '../../../platform/schemas/named-schemas.js';
import { hiddenSecret, webUrl, writtenSecret } from '../objects/written.js';

/** An account as it is kept: what gateways are told, and whether they are. */
export interface SmsAccountSpec extends Omit<SmsAccount, 'id' | 'name'> {
  readonly enabled: boolean;
}

const OTHER_PORTS: readonly number[] = [SMS_PORTS.http, SMS_PORTS.smpp, SMS_PORTS.smppTls];
const { mostBinds, messagesPerSecond, messagesPerDay, senders, class: urgency } = smsAccount.shape;

const known = {
  enabled: z.boolean().describe('False: its binds are ended, and nothing is taken from it.'),
  networks: z
    .array(
      z
        .string()
        .refine(isNetwork, 'must be an address or a network such as 10.0.0.0/8, with no bits beyond its prefix'),
    )
    .max(100)
    .describe('Whence it may come; empty: from anywhere.'),
  mostBinds: mostBinds.describe('Binds at the same time, over all gateways.'),
  messagesPerSecond: messagesPerSecond.describe('Over all gateways. Null: as many as it likes.'),
  messagesPerDay: messagesPerDay.describe('Null: as many as it likes.'),
  senders: senders.describe('Those that it may use; the first stands in where a message names none. Empty: any.'),
  class: urgency.describe('Of messages that do not say how urgent they are.'),
  mailPort: z
    .int()
    .min(1)
    .max(65_535)
    .refine(
      (port) => !OTHER_PORTS.includes(port),
      `must be none of ${OTHER_PORTS.join(', ')}, which gateways have for HTTP and SMPP`,
    )
    .nullable()
    .describe('Where gateways take its messages as e-mail, such as 2525; null: nowhere.'),
};

/** What is absent stays; of a new account it has its default. */
export const writtenAccount = named(
  'input',
  'SmsAccountSpec',
  z
    .strictObject({
      ...known,
      password: writtenSecret(64, 6).describe(
        'For its binds and requests; never shown. Needed for a new account. Many SMPP clients send 8 characters at most.',
      ),
      callback: z
        .strictObject({ url: webUrl, secret: writtenSecret(200, 8).describe('Signs what is posted; never shown.') })
        .nullable()
        .describe('Where receipts and replies are posted, besides its binds.'),
    })
    .partial(),
);
export type WrittenAccount = z.input<typeof writtenAccount>;

const shownAccount = named(
  'output',
  'SmsAccount',
  z.strictObject({
    ...known,
    password: hiddenSecret,
    callback: z.strictObject({ url: z.string(), secret: hiddenSecret }).nullable(),
  }),
);
export type ShownAccount = z.output<typeof shownAccount>;
