import { z } from 'zod';
import { id, instant, ip, line, name, port } from '../values.js';

/** Message priority. `urgent` has reserved slots in each link's window, and `bulk` uses what the others leave free. */
export const SMS_CLASSES = ['urgent', 'normal', 'bulk'] as const;
/**
 * What to do with a message that may have been sent when its gateway died: resend it, wait for its receipt, or ask an
 * admin.
 */
export const SMS_DOUBT_RULES = ['resend', 'await-receipt', 'ask'] as const;
/**
 * The mode of server A in a gateway pair. If A is primary, B is secondary, and vice versa. In the other modes, both
 * servers have the same mode.
 */
export const SMS_PAIR_MODES = ['standalone', 'primary', 'secondary', 'data-sync', 'full-data-sync'] as const;

/** What `data_coding` 0 means to an SMPP peer. The standard leaves that open. */
export const SMS_ALPHABETS = ['gsm', 'gsm-packed', 'latin1'] as const;
/** The HTTP APIs of other products that a gateway can answer. */
export const SMS_COMPATIBLE_APIS = ['kannel', 'ozeki', 'sendquick'] as const;

export const hexOctets = z
  .string()
  .max(2048)
  .regex(/^([0-9a-fA-F]{2})*$/, 'must be pairs of hexadecimal digits');
/** Optional parameters (TLVs) of SMPP. */
export const smppParameters = z.array(z.strictObject({ tag: z.int().min(0).max(0xffff), hex: hexOctets })).max(32);

const smsClass = z.enum(SMS_CLASSES);
/** Digits of a number in its international form, without a plus sign. */
const digits = z.string().regex(/^\d{1,20}$/, 'must be digits');
/** What a phone shows as the sender: a number, or up to eleven letters and digits. */
const sender = line(20);

/** An account that may send messages by SMPP, HTTP or e-mail. */
export const smsAccount = z.object({
  id,
  /** Also the system_id for SMPP binds and the user name for HTTP requests. */
  name: z.string().regex(/^[\x21-\x39\x3b-\x7e]{1,15}$/, 'must be up to 15 characters without spaces and colons'),
  /** `scrypt$<cost>$<salt>$<hash>`, both in base64. */
  passwordHash: line(300),
  /** The networks that the account may connect from. Empty allows any. */
  networks: z.array(line(50)).max(100),
  /** The most concurrent binds across all gateways. */
  mostBinds: z.int().min(1).max(1000),
  messagesPerSecond: z.int().min(1).max(100_000).nullable(),
  messagesPerDay: z.int().min(1).nullable(),
  /** The allowed sender IDs. The first is the default. Empty allows any. */
  senders: z.array(sender).max(1000),
  class: smsClass,
  /** Where receipts and replies are posted, in addition to the account's SMPP binds. Null posts nothing. */
  callback: z.object({ url: z.url().max(2000), secret: line(200) }).nullable(),
  /** The port on which gateways accept the account's messages by e-mail. Null or absent turns this off. */
  mailPort: port.min(1).nullable().optional(),
  /** A further port for HTTP, for applications that cannot be pointed at the usual one. */
  httpPort: port.min(1).nullable().optional(),
  compatibleApis: z.array(z.enum(SMS_COMPATIBLE_APIS)).max(3).optional(),
  /** The hosts, each with an optional port, that a callback URL in a message may point to. */
  callbackHosts: z.array(line(260)).max(100).optional(),
  alphabet: z.enum(SMS_ALPHABETS).optional(),
  allowsShortCodes: z.boolean().optional(),
});

const provider = {
  host: line(253),
  port: port.min(1),
};

const words = z.array(line(50).min(1)).max(30);

/**
 * How to parse the receipts of an HTTP provider. A field is a name, or a JSON Pointer with `*` for each item of a list.
 */
export const httpReceipts = z.object({
  idField: line(300).min(1),
  stateField: line(300).min(1),
  /**
   * The provider's words for each final state, in any letter case. Any other word means that the message is still on
   * its way.
   */
  delivered: words.min(1),
  failed: words,
  expired: words,
  errorField: line(300).optional(),
  /** The fields of a message from a phone, which the provider sends to the same URL. */
  replyFromField: line(300).optional(),
  replyToField: line(300).optional(),
  replyTextField: line(300).optional(),
  /** For a provider that does not join long texts: the fields with the reference, the total and the number of a part. */
  replyPartFields: z.array(line(300)).max(3).optional(),
});

const answerStates = z.array(line(100).min(1)).max(100);

/** How the answer of an HTTP provider is read. States match in any letter case, and one that ends with `*` matches as a prefix. */
const httpAnswer = z.object({
  /** A name, or a JSON Pointer with `*` for each part of a long text. */
  stateField: line(300).min(1).nullable(),
  /** For answers that are not JSON: regular expressions whose first group is the state or the id. */
  statePattern: line(300).min(1).nullable(),
  idPattern: line(300).min(1).nullable(),
  /** If empty, an id in the answer means that the message was accepted. */
  accepted: answerStates,
  retry: answerStates,
  /** These states fail the message. A state in none of the lists counts as a failure of the link. */
  refused: answerStates,
});

/** How messages reach a provider. */
export const smsTransport = z.discriminatedUnion('kind', [
  z.object({
    kind: z.literal('smpp'),
    ...provider,
    tls: z.boolean(),
    systemId: line(15),
    password: z.string().max(8),
    systemType: z.string().max(12),
    mode: z.enum(['transceiver', 'transmitter-and-receiver', 'transmitter']),
    /** The number of concurrent binds across the cluster. */
    binds: z.int().min(1).max(64),
    /**
     * The maximum number of unacknowledged messages per bind. A crash can leave at most this many messages uncertain.
     */
    window: z.int().min(1).max(1000),
    /**
     * How the provider writes message ids in its responses. With `decimal`, the provider's receipts have the id in
     * hexadecimal, and vice versa. With `text`, receipts have the same id as responses.
     */
    idForm: z.enum(['auto', 'text', 'decimal', 'hexadecimal']),
    /** Whether the provider sends a receipt for each part of a long text (the default) or one for the whole text. */
    longTextReceipts: z.enum(['each-part', 'one']).optional(),
    /** Additional values of command_status that fail the message rather than the link. */
    refusedStatuses: z.array(z.int().min(1).max(0xffff_ffff)).max(100).optional(),
    sourceTon: z.int().min(0).max(6).nullable(),
    sourceNpi: z.int().min(0).max(18).nullable(),
    destinationTon: z.int().min(0).max(6).nullable().optional(),
    destinationNpi: z.int().min(0).max(18).nullable().optional(),
    addressRange: line(40).optional(),
    alphabet: z.enum(SMS_ALPHABETS).optional(),
    validity: z.enum(['relative', 'absolute', 'none']).optional(),
    longTexts: z.enum(['header', 'sar', 'payload']).optional(),
    /** The `service_type` and TLVs of every message. They replace what a client has set. */
    serviceType: line(5).optional(),
    parameters: smppParameters.optional(),
    /** If true, the `service_type` and TLVs of clients are not passed on to this provider. */
    omitsClientParameters: z.boolean().optional(),
  }),
  z.object({
    kind: z.literal('http'),
    method: z.enum(['GET', 'POST']),
    /**
     * May contain `{to}`, `{from}`, `{text}`, `{id}` and `{secret}`, as may the headers and body. Each is encoded for
     * its position.
     */
    url: line(2000),
    /** The value of `{secret}`, such as an API key. It is kept apart from the fields that users can read. */
    secret: line(4000).nullable().optional(),
    headers: z.array(z.object({ name: line(100), value: line(4000) })).max(30),
    body: z.string().max(10_000),
    /** The JSON Pointer to the message id in the provider's answer. Null if the provider returns no id. */
    idPointer: line(300).nullable(),
    /** If null or absent, the HTTP status and the id decide whether the message was accepted. */
    answer: httpAnswer.nullable().optional(),
    /** Null or absent if the provider sends no receipts. */
    receipts: httpReceipts.nullable().optional(),
    /** The key in the URL to which the provider sends receipts. */
    receiptKey: line(64).nullable().optional(),
    window: z.int().min(1).max(1000),
  }),
  z.object({
    kind: z.literal('modem'),
    /** The modem devices on the node, each with its own SIM. */
    devices: z
      .array(z.object({ path: line(200).startsWith('/dev/'), pin: line(8).nullable() }))
      .min(1)
      .max(64),
    /** What drives the modems: the gateway itself (`at`, the default), or one gammu-smsd per modem. */
    driver: z.enum(['at', 'gammu']).optional(),
    /** The most parts that each SIM may send per UTC day. Null or absent means no limit. */
    partsPerSimDay: z.int().min(1).max(1_000_000).nullable().optional(),
  }),
  /** Simulates delivery without a provider, for testing. */
  z.object({ kind: z.literal('loopback'), delayMs: z.int().min(0).max(60_000) }),
]);

/** The fields of one kind of transport. */
export const transportShapeOf = (kind: unknown): Readonly<Record<string, z.ZodType>> =>
  smsTransport.options.find(({ shape }) => shape.kind.value === kind)?.shape ?? {};

export const smsLink = z.object({
  id,
  name,
  transport: smsTransport,
  /**
   * The nodes that may hold the link, in order of preference. One holds it and the others stand by. Empty means every
   * gateway.
   */
  nodeIds: z.array(id).max(100),
  /**
   * `automatic` enables failover to a standby node and failback to the preferred one. With `manual`, an admin moves the
   * link.
   */
  takeover: z.enum(['automatic', 'manual']),
  /** If true, a gateway that reaches neither the journal nor the other gateways may bind, at the risk of two binds. */
  bindsAlone: z.boolean().optional(),
  /** The node to which an admin has pinned the link, if any. */
  heldBy: id.nullable(),
  messagesPerSecond: z.int().min(1).max(100_000).nullable(),
  messagesPerDay: z.int().min(1).nullable(),
  /** The cost of one message part, in any currency. It is only used to compare links. */
  cost: z.number().min(0),
  /** The country of national numbers in received messages, such as `DE`. Defaults to the country in the settings. */
  country: z
    .string()
    .regex(/^[A-Z]{2}$/)
    .nullable()
    .optional(),
});

/** A message uses the first route that matches it and has a working link. */
export const smsRoute = z.object({
  id,
  name,
  order: z.int().min(0).max(1_000_000),
  /** A message must match each of these four lists that is not empty. */
  prefixes: z.array(digits).max(10_000),
  senders: z.array(sender).max(1000),
  accountIds: z.array(id).max(1000),
  classes: z.array(smsClass).max(3),
  links: z
    .array(z.object({ linkId: id, weight: z.int().min(0).max(1000) }))
    .min(1)
    .max(64),
  /** `order` picks the first working link. */
  choice: z.enum(['order', 'weighted', 'least-outstanding', 'cheapest']),
});

/** A rule for messages received from phones. The first matching rule applies. */
export const smsKeyword = z.object({
  id,
  name,
  order: z.int().min(0).max(1_000_000),
  /** The first word of the text, in any letter case. Empty matches any text. */
  word: z.string().max(160),
  /** The receiving numbers that the rule applies to. Empty matches all. */
  numbers: z.array(sender).max(1000),
  action: z.discriminatedUnion('kind', [
    z.object({ kind: z.literal('answer'), text: z.string().min(1).max(1600) }),
    z.object({ kind: z.literal('post'), url: z.url().max(2000), secret: line(200) }),
    z.object({ kind: z.literal('mail'), to: line(254) }),
    /** `opt-out` stops all messages to the phone, and `opt-in` allows them again. */
    z.object({ kind: z.literal('opt-out'), text: z.string().max(1600) }),
    z.object({ kind: z.literal('opt-in'), text: z.string().max(1600) }),
  ]),
});

/** Numbers that nothing is sent to. */
export const smsBlockList = z.object({
  id,
  name,
  /** Complete numbers, or prefixes followed by `*`. */
  entries: z.array(z.string().regex(/^\d{1,20}\*?$/)).max(100_000),
});

export const smsSettings = z.object({
  /** The country of numbers without a country code, such as `DE`. If null, such numbers are rejected. */
  country: z
    .string()
    .regex(/^[A-Z]{2}$/)
    .nullable(),
  doubt: z.object({ urgent: z.enum(SMS_DOUBT_RULES), normal: z.enum(SMS_DOUBT_RULES), bulk: z.enum(SMS_DOUBT_RULES) }),
  /** How long delivery is attempted if a message sets no validity of its own. */
  validityMinutes: z.int().min(1).max(10_080),
  /** How long texts and numbers are kept. After that, only counts remain. */
  keepDays: z.int().min(1).max(3650),
  /** Whether typographic punctuation is replaced if a text then fits the GSM alphabet. The default is true. */
  simplifiesPunctuation: z.boolean().optional(),
  mail: z.object({ host: line(253), port: port.min(1), from: line(254) }).nullable(),
  /** The gateways' TLS certificate, as PEM. Without one, HTTP and e-mail have no TLS. */
  certificate: z
    .object({ chain: z.string().max(65_536), key: z.string().max(32_768) })
    .nullable()
    .optional(),
});

/** The complete gateway configuration, which is the same on every node with the role `sms`. */
export const smsSection = z.object({
  /** The journal's listener on the manager, which requires the node's client certificate. */
  journal: z.object({ addresses: z.array(ip).min(1).max(64), port: port.min(1) }),
  /** The nodes that run a gateway. */
  gateways: z
    .array(z.object({ machineId: id, name, peer: z.object({ addresses: z.array(ip).max(16), port }).optional() }))
    .max(1000),
  /** Absent in a configuration that release 0.2 stored. */
  spool: z.object({ mostMessages: z.int().min(1) }).optional(),
  /** The gateways that accept no new messages and close their binds, for example during maintenance. */
  draining: z.array(id).max(1000).optional(),
  /** Pairs of gateways that monitor each other. The writer role for a pair's address has the pair's id. */
  monitoredPairs: z
    .array(z.object({ id, servers: z.array(z.object({ machineId: id, addresses: z.array(ip).max(16) })).max(2) }))
    .max(500)
    .optional(),
  settings: smsSettings,
  accounts: z.array(smsAccount).max(10_000),
  links: z.array(smsLink).max(1000),
  routes: z.array(smsRoute).max(10_000),
  keywords: z.array(smsKeyword).max(10_000),
  blockLists: z.array(smsBlockList).max(100),
});

/** The state of a link on one node. */
export const observedSmsLink = z.object({
  id,
  /** `standby` means that another node holds the link and this one is ready to take over. */
  state: z.enum(['connected', 'connecting', 'standby', 'paused', 'failed']),
  detail: line(300),
  since: instant,
  binds: z.int().min(0),
  inFlight: z.int().min(0),
  window: z.int().min(0),
  queued: z.int().min(0),
  perSecond: z.number().min(0),
  /** How many of the last hundred responses were rejections. */
  refused: z.int().min(0).max(100),
  modems: z
    .array(z.object({ path: line(200), signalDbm: z.int().nullable(), network: line(50).nullable() }))
    .max(64)
    .optional(),
});

/** The status that a gateway reports to the journal every second. */
export const observedSmsGateway = z.object({
  at: instant,
  version: line(50),
  /** A `draining` gateway accepts no new messages and closes its binds. */
  state: z.enum(['serving', 'draining', 'refusing']),
  detail: line(300),
  binds: z.array(z.object({ accountId: id, count: z.int().min(1) })).max(10_000),
  acceptedPerSecond: z.number().min(0),
  /** The messages per second that rate-limited accounts try to send through this gateway. */
  demand: z
    .array(z.object({ accountId: id, count: z.int().min(1) }))
    .max(10_000)
    .optional(),
  queued: z.int().min(0),
  oldestQueuedSeconds: z.number().min(0),
  links: z.array(observedSmsLink).max(1000),
  /** The messages that are not in the journal yet, and why the spool has recently refused a write. */
  spool: z.object({ messages: z.int().min(0), fault: line(300).nullable() }).optional(),
  /** The other gateways that this one cannot reach. */
  unreachableIds: z.array(id).max(1000).optional(),
});

export type SmsClass = (typeof SMS_CLASSES)[number];
export type SmsPairMode = (typeof SMS_PAIR_MODES)[number];
export type SmsDoubtRule = (typeof SMS_DOUBT_RULES)[number];
export type SmsAccount = z.infer<typeof smsAccount>;
export type SmsTransport = z.infer<typeof smsTransport>;
export type SmsLink = z.infer<typeof smsLink>;
export type SmsRoute = z.infer<typeof smsRoute>;
export type SmsKeyword = z.infer<typeof smsKeyword>;
export type SmsBlockList = z.infer<typeof smsBlockList>;
export type SmsSettings = z.infer<typeof smsSettings>;
export type SmsSection = z.infer<typeof smsSection>;
export type ObservedSmsLink = z.infer<typeof observedSmsLink>;
export type ObservedSmsGateway = z.infer<typeof observedSmsGateway>;

/** The names of the secrets in a transport, at any depth. */
export const SECRET_TRANSPORT_FIELDS = ['password', 'secret', 'receiptKey', 'pin'] as const;
