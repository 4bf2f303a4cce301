import { applyDecorators } from '@nestjs/common';
import { ApiProperty } from '@nestjs/swagger';
import { Matches } from 'class-validator';
import { SMS_PORTS, smsAccount, type SmsAccount } from '#libs/contracts';
import { z } from 'zod';
import { kindOf } from '#libs/kinds';
import { isNetwork } from '../../../access/authentication/networks.js';
import type { KindApi } from '../../../changes/kinds/kind-api.js';
import { kindBodies } from '../../../changes/kinds/kind-bodies.js';
import { hiddenSecret, webUrl, writtenSecret } from '../../../platform/schemas/written.js';

/**
 * A stored account: the configuration that gateways receive, plus `enabled`. Disabled accounts are not sent to
 * gateways.
 */
export interface SmsAccountSpec extends Omit<SmsAccount, 'id' | 'name'> {
  readonly enabled: boolean;
}

const OTHER_PORTS: readonly number[] = [SMS_PORTS.http, SMS_PORTS.smpp, SMS_PORTS.smppTls];
const { mostBinds, messagesPerSecond, messagesPerDay, senders, class: urgency } = smsAccount.shape;

const ownPort = z
  .int()
  .min(1)
  .max(65_535)
  .refine(
    (port) => !OTHER_PORTS.includes(port),
    `must not be one of ${OTHER_PORTS.join(', ')}, which the gateways use for HTTP and SMPP`,
  )
  .nullable();

const known = {
  enabled: z.boolean().describe("When false, the account's SMPP binds are closed and its messages are refused."),
  networks: z
    .array(
      z
        .string()
        .refine(isNetwork, 'must be an address or a network such as 10.0.0.0/8, with no bits beyond its prefix'),
    )
    .max(100)
    .describe('Networks from which the account may connect. Empty allows any address.'),
  mostBinds: mostBinds.describe('Maximum number of simultaneous SMPP binds, across all gateways.'),
  messagesPerSecond: messagesPerSecond.describe(
    'Maximum messages per second, across all gateways. Null means no limit.',
  ),
  messagesPerDay: messagesPerDay.describe('Maximum messages per day (UTC). Null means no limit.'),
  senders: senders.describe(
    'Allowed sender IDs. The first is the default for messages without a sender. Empty allows any sender.',
  ),
  class: urgency.describe('Priority class for messages that do not specify one.'),
  compatibleApis: smsAccount.shape.compatibleApis.describe(
    'The HTTP APIs of other products that the account may use. sendquick has no password, so it requires `networks`.',
  ),
  callbackHosts: z
    .array(
      z
        .string()
        .max(260)
        .regex(
          /^([\w.-]+|\[[\da-fA-F:]+\])(:\d{1,5})?$/,
          'must be a host with an optional port, such as shop.example:8080',
        ),
    )
    .max(100)
    .optional()
    .describe(
      'Hosts that a callback URL in a message may point to. A host without a port allows the standard ports only.',
    ),
  httpPort: ownPort
    .optional()
    .describe('A further port on which the gateways serve HTTP, such as 13013 for clients of Kannel.'),
  alphabet: smsAccount.shape.alphabet.describe(
    "What data_coding 0 means in the account's SMPP binds. The default is gsm.",
  ),
  allowsShortCodes: smsAccount.shape.allowsShortCodes.describe(
    'Whether the account may send to numbers of 3 to 6 digits, which may cost premium rates.',
  ),
  mailPort: ownPort.describe(
    "Port on which the gateways accept this account's messages by e-mail, such as 2525. Null turns e-mail off.",
  ),
};

/** Omitted fields keep their values, or get their defaults in a new account. */
const writtenAccount = z
  .strictObject({
    ...known,
    password: writtenSecret(64, 6).describe(
      'Password for SMPP binds and HTTP requests. It is required for a new account and is never shown. Many SMPP clients send at most 8 characters.',
    ),
    callback: z
      .strictObject({
        url: webUrl,
        secret: writtenSecret(200, 8).describe('Secret that signs the callback requests. It is never shown.'),
      })
      .nullable()
      .describe("URL to which delivery receipts and replies are posted, in addition to the account's SMPP binds."),
  })
  .partial();
export type WrittenAccount = z.input<typeof writtenAccount>;

const shownAccount = z.strictObject({
  ...known,
  password: hiddenSecret,
  callback: z.strictObject({ url: z.string(), secret: hiddenSecret }).nullable(),
});
export type ShownAccount = z.output<typeof shownAccount>;

/**
 * The name is also the SMPP system_id, which is limited to 15 characters, and the HTTP user name, which cannot contain
 * a colon.
 */
const accountName = applyDecorators(
  Matches(/^[a-zA-Z0-9]([a-zA-Z0-9._-]{0,13}[a-zA-Z0-9])?$/, {
    message:
      'must be 1 to 15 letters, digits, dots, hyphens or underscores, and begin and end with a letter or digit: SMPP does not allow longer names',
  }),
  ApiProperty({
    example: 'shop',
    maxLength: 15,
    description: "The user name with which the account's programs log in.",
  }),
);

const kind = kindOf('sms-account');

export const accountApi: KindApi = {
  kind,
  bodies: kindBodies(kind, { written: writtenAccount, shown: shownAccount, name: accountName }),
  summaries: {
    list: 'Lists the accounts that may send messages.',
    get: 'Shows an account.',
    create: 'Adds an account. Programs use its name and password to log in by SMPP and HTTP.',
    patch: 'Changes an account. Its connections stay open unless the change revokes their access.',
    remove: 'Deletes an account. The account must have no messages that are queued or being sent.',
  },
};
