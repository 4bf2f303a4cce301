import { z } from 'zod';
import { id, line } from '../values.js';
import { hexOctets, smppParameters, SMS_CLASSES, SMS_DOUBT_RULES } from './sms-configuration.js';

/**
 * `sending`: a gateway holds the message and may have transmitted it. `sent`: a provider has accepted it. `uncertain`:
 * the gateway or the connection failed before the provider responded.
 */
export const SMS_STATES = [
  'queued',
  'sending',
  'sent',
  'uncertain',
  'delivered',
  'failed',
  'expired',
  'cancelled',
] as const;
export const SMS_ENCODINGS = ['gsm7', 'latin1', 'ucs2'] as const;
/** How an account receives delivery receipts: through its SMPP binds, its callback URL, or a URL in the message. */
export const SMS_CHANNELS = ['bind', 'post', 'report'] as const;
/** `unresolved` is a number of an unknown country, which can be neither replied to nor opted out. */
export const SMS_SENDER_KINDS = ['international', 'short-code', 'name', 'unresolved'] as const;
export const LONGEST_SMS_TEXT = 40_000;

const milliseconds = z.int().min(0);
const epoch = z.int().min(1);
const reason = line(300).nullable();
/**
 * The text of a message. The length limit exceeds the longest text that phones can reassemble. NUL is refused because
 * PostgreSQL cannot store it.
 */
const text = z
  .string()
  .max(LONGEST_SMS_TEXT)
  .regex(/^[^\0]*$/, 'has a NUL');

/**
 * A short text field. Only NUL is refused, because it is the only harmful character here, and checking for all control
 * characters would cost more than the rest of a message's handling.
 */
const short = z
  .string()
  .max(20)
  .regex(/^[^\0]*$/, 'has a NUL');

/** The provider's ids of the parts that it has accepted, in order. An id is empty if the provider gave none. */
const partIds = z.array(line(70)).min(1).max(255);

const octet = z.int().min(0).max(255);

/** How a text was changed, or why it may differ from what its sender wrote. */
const warning = line(300);

/** What a client has asked for beyond an ordinary text. */
const messageOptions = z
  .object({
    /** Set for binary data, and for a coding scheme of 3GPP TS 23.038 that says more than the alphabet, such as a class. */
    dataCoding: octet,
    /** The exact content, which is sent instead of the text. GSM septets are not packed. */
    octets: hexOctets,
    /** The elements of the user data header, except the one for long texts. */
    header: hexOctets,
    warning,
    protocolId: octet,
    hasReplyPath: z.boolean(),
    replacesPending: z.boolean(),
    serviceType: line(5),
    parameters: smppParameters,
    sourceType: z.object({ ton: octet, npi: octet }),
    /** A link to prefer, if one of the message's routes has it. */
    linkId: id,
    /** The states that are reported by bind or report URL. Absent means all final states. */
    reportedStates: z.array(z.enum(SMS_STATES)).max(8),
    report: z.object({ api: z.enum(['kannel', 'ozeki']), url: line(2000), mask: octet, to: line(60) }),
  })
  .partial();

const content = {
  options: messageOptions.nullable().optional(),
  id,
  /** Null for the gateway's own reply to a keyword. */
  accountId: id.nullable(),
  class: z.enum(SMS_CLASSES),
  from: short,
  to: short,
  text,
  encoding: z.enum(SMS_ENCODINGS),
  /** Set if the client has split a longer message itself and this is one of the parts. */
  part: z.object({ reference: z.int(), total: z.int(), number: z.int() }).nullable(),
  /** The number of SMS parts needed to send the text. */
  parts: z.int().min(1).max(255),
};

/** A message that a gateway has accepted from a client. Times are relative, so that clocks are never compared. */
export const acceptedMessage = z.object({
  ...content,
  via: z.enum(['http', 'smpp', 'mail', 'keyword', 'manager']),
  doubt: z.enum(SMS_DOUBT_RULES),
  routeId: id.nullable(),
  /** Why this link was chosen. Absent if no link was passed over. */
  why: line(300).optional(),
  /** If null, the message is routed when it is due. */
  linkId: id.nullable(),
  /** With `sending`, the gateway sends the message as soon as it is stored. */
  state: z.enum(['queued', 'sending']),
  dueInMs: milliseconds,
  validForMs: milliseconds,
  tells: z.array(z.enum(SMS_CHANNELS)).max(3),
  /** An idempotency key. While it is valid, another message of the account with the same key is a duplicate. */
  key: z.object({ text: line(300), validForMs: milliseconds }).nullable(),
});

/** A message that a gateway has claimed from the queue. */
export const claimedMessage = z.object({
  ...content,
  epoch,
  state: z.enum(['queued', 'sending']),
  linkId: id.nullable(),
  /** The link on which the last attempt failed. */
  avoidLinkId: id.nullable(),
  attempts: z.int().min(0),
  validForMs: z.int(),
  /** Set for a long text whose first parts a link has accepted already. */
  progress: z.object({ linkId: id, partIds }).nullable().optional(),
  /** The gateway must not send the message, because its recipient has opted out. Since 0.5. */
  isOptedOut: z.boolean().optional(),
  /** An alarm goes out whatever the block lists and opt-outs say. Since 0.5. */
  isAlarm: z.boolean().optional(),
});

/** A state change of a message that a gateway holds. */
export const messageStep = z.object({
  id,
  /** The epoch in which the gateway got the message. */
  epoch,
  state: z.enum(['queued', 'sending', 'sent', 'uncertain', 'failed', 'cancelled']),
  linkId: id.nullable(),
  /** Set only if the message was routed in this step. */
  routeId: id.optional(),
  providerId: line(70).nullable(),
  /** If a `sent` step has no `partIds`, a single receipt completes the message. */
  partIds: partIds.optional(),
  reason,
  dueInMs: milliseconds,
});

/**
 * The state and error code in a provider's receipt for an undelivered message, or null if there are none. It is missing
 * from what releases 0.2 and 0.3 stored.
 */
const providerFailure = z.object({ state: line(300), code: line(300).nullable() }).nullish();

/** A delivery receipt from a provider. */
export const messageReceipt = z.object({
  linkId: id,
  /** The possible spellings of the provider's message id, most likely first. */
  forms: z.array(line(70)).min(1).max(8),
  to: line(20),
  state: z.enum(['delivered', 'failed', 'expired']),
  /** True if the provider sends one receipt for all parts of a long text. */
  coversAllParts: z.boolean().optional(),
  /** True if a phone could have written the receipt, so that it may only end a message to that phone. */
  mustFitNumber: z.boolean().optional(),
  /** True if the receipt matched no message before, so that the journal lists it as unmatched. */
  isRetry: z.boolean().optional(),
  /** True if the receipt arrived during an outage. Its message may still be in the spool of another gateway. */
  isSpooled: z.boolean().optional(),
  reason,
  providerFailure,
});

const receivedEnvelope = z.object({
  linkId: id,
  from: line(20),
  fromKind: z.enum(SMS_SENDER_KINDS),
  to: line(20),
  /**
   * The recipient's number before conversion to international form. Keywords and senders that were stored without a
   * country code use this form.
   */
  toAsWritten: line(20),
});

/** `octets` in base64. Only gateways decode text. */
const encodedText = z.object({
  dataCoding: octet,
  octets: z.base64().max(3 * LONGEST_SMS_TEXT),
  /** The national tables that the header selects. Each part of a long text has its own. */
  shifts: z.object({ locking: octet.optional(), single: octet.optional() }).optional(),
});

/** One part of a long text from a phone. */
export const receivedPart = z
  .object({
    /** The id that the whole message gets if this part is the first to arrive. */
    id,
    envelope: receivedEnvelope,
    reference: z.int().min(0),
    total: z.int().min(2).max(255),
    number: z.int().min(1),
    content: encodedText,
  })
  .refine(({ number, total }) => number <= total, 'has a number beyond its total');

/**
 * The parts of a long text in order, which the gateway then stores with `receive`. A null entry is a part that never
 * arrived.
 */
export const joinedMessage = z.object({ id, envelope: receivedEnvelope, parts: z.array(encodedText.nullable()) });

/** A message from a phone. */
export const receivedMessage = z.object({
  id,
  linkId: id,
  from: line(20),
  to: line(20),
  text,
  warning: warning.optional(),
  fromKind: receivedEnvelope.shape.fromKind.optional(),
  toAsWritten: receivedEnvelope.shape.toAsWritten.optional(),
  keywordId: id.nullable(),
  /** How the matching keyword forwards the message, if it does. */
  tells: z.enum(['post', 'mail']).nullable(),
  optOut: z.boolean().nullable(),
});

/** A receipt or received message that must be delivered to an account or to a keyword's target. */
export const smsNotice = z.object({
  id: z.string().max(30),
  channel: z.enum([...SMS_CHANNELS, 'mail']),
  accountId: id.nullable(),
  keywordId: id.nullable(),
  attempts: z.int(),
  content: z.discriminatedUnion('kind', [
    z.object({
      kind: z.literal('receipt'),
      messageId: id,
      from: line(20),
      to: line(20),
      state: z.enum(SMS_STATES),
      reason,
      providerFailure,
      at: z.string(),
      acceptedAt: z.string(),
      details: z
        .object({ report: messageOptions.shape.report, linkId: id.optional(), providerId: z.string().optional() })
        .optional(),
    }),
    z.object({
      kind: z.literal('message'),
      fromKind: z.enum(SMS_SENDER_KINDS).optional(),
      messageId: id,
      from: line(20),
      to: line(20),
      text,
      warning: warning.optional(),
      at: z.string(),
    }),
  ]),
});

/** A message with its full history. */
export const messageWithHistory = z.object({
  ...content,
  state: z.enum(SMS_STATES),
  acceptedAt: z.string(),
  dueAt: z.string(),
  expiresAt: z.string(),
  history: z.array(
    z.object({ state: z.enum(SMS_STATES), at: z.string(), machineId: id.nullable(), linkId: id.nullable(), reason }),
  ),
});

/** A message that a gateway kept in its spool during an outage of the journal, with all that has happened to it. */
export const spooledMessage = acceptedMessage.extend({
  state: z.enum(['queued', 'sending', 'sent', 'uncertain', 'failed', 'cancelled']),
  /** Times in the spool are those of the gateway's clock. `dueInMs` and `validForMs` count from `acceptedMs`. */
  acceptedMs: milliseconds,
  providerId: line(70).nullable(),
  progress: z.object({ linkId: id, partIds }).nullable(),
  attempts: z.int().min(0).max(10_000),
  /** The number of attempts whose result is unknown. */
  doubts: z.int().min(0),
  history: z.array(z.object({ state: z.enum(SMS_STATES), atMs: milliseconds, linkId: id.nullable(), reason })).max(50),
});

export type SpooledMessage = z.infer<typeof spooledMessage>;
export type SmsState = (typeof SMS_STATES)[number];
export type SmsEncoding = (typeof SMS_ENCODINGS)[number];
export type AcceptedMessage = z.infer<typeof acceptedMessage>;
export type ClaimedMessage = z.infer<typeof claimedMessage>;
export type MessageStep = z.infer<typeof messageStep>;
export type MessageReceipt = z.infer<typeof messageReceipt>;
export type ReceivedMessage = z.infer<typeof receivedMessage>;
export type SmsSenderKind = (typeof SMS_SENDER_KINDS)[number];
export type ReceivedEnvelope = z.infer<typeof receivedEnvelope>;
export type EncodedText = z.infer<typeof encodedText>;
export type ReceivedPart = z.infer<typeof receivedPart>;
export type JoinedMessage = z.infer<typeof joinedMessage>;
export type SmsNotice = z.infer<typeof smsNotice>;
export type MessageWithHistory = z.infer<typeof messageWithHistory>;
export type MessageOptions = z.infer<typeof messageOptions>;
