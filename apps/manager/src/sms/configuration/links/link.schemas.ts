import { smsLink, smsTransport, type SmsLink } from '#libs/contracts';
import { z } from 'zod';
import { resettable } from './optional-settings.js';
import { kindOf } from '#libs/kinds';
import type { KindApi } from '../../../changes/kinds/kind-api.js';
import { kindBodies } from '../../../changes/kinds/kind-bodies.js';
import { named } from '../../../platform/schemas/named-schemas.js';
import { hiddenSecret, writtenSecret } from '../../../platform/schemas/written.js';

/** A stored link: the configuration that gateways receive, plus `enabled`. Disabled links are not sent to gateways. */
export interface SmsLinkSpec extends Omit<SmsLink, 'id' | 'name'> {
  readonly enabled: boolean;
}

const [smpp, http, modem, loopback] = smsTransport.options;
const devicePath = modem.shape.devices.element.shape.path.refine(
  (path) => !path.split('/').includes('..'),
  'must be a device in /dev, without ..',
);
const devices = <Pin extends z.ZodType<string | null | undefined>>(pin: Pin) =>
  z
    .array(z.strictObject({ path: devicePath, pin }))
    .min(1)
    .max(64);

const modems = {
  kind: modem.shape.kind,
  driver: modem.shape.driver.describe(
    'The program that controls the modems: the gateway itself (at, the default) or gammu-smsd (gammu).',
  ),
  partsPerSimDay: modem.shape.partsPerSimDay.describe(
    'Maximum message parts that each SIM may send per day (UTC). Null means no limit.',
  ),
};
const receipts = z.strictObject(http.shape.receipts.unwrap().unwrap().shape);
const answer = z.strictObject(http.shape.answer.unwrap().unwrap().shape);
const writtenAnswer = answer
  .partial()
  .nullable()
  .optional()
  .describe(
    "Where to find the state in the provider's response, and which states mean accepted, retry later and refused.",
  );
const writtenReceipts = {
  receipts: receipts
    .partial()
    .extend(resettable(receipts.shape))
    .nullable()
    .optional()
    .describe(
      'The field names and state values of the delivery receipts that the provider sends to /receipts/LINK/KEY on a gateway. Null if it sends none.',
    ),
  receiptKey: z
    .string()
    .regex(/^[\w-]{16,64}$/, 'must be 16 to 64 letters, digits, - or _')
    .nullable()
    .optional()
    .describe('The KEY in the receipt URL. It is never shown. Omit it or send null to keep the current key.'),
};

/**
 * Omitted fields keep their values if the transport kind stays the same. Otherwise they get their defaults. Null
 * returns an optional setting to its default.
 */
const writtenTransport = named(
  'input',
  'SmsTransportSpec',
  z.discriminatedUnion('kind', [
    z.strictObject({
      ...smpp.partial().shape,
      ...resettable(smpp.shape),
      kind: smpp.shape.kind,
      password: writtenSecret(8),
    }),
    z.strictObject({
      ...http.partial().shape,
      kind: http.shape.kind,
      secret: writtenSecret(4000),
      answer: writtenAnswer,
      ...writtenReceipts,
    }),
    z.strictObject({ ...modems, driver: modems.driver.nullable(), devices: devices(writtenSecret(8)).optional() }),
    z.strictObject({ ...loopback.partial().shape, kind: loopback.shape.kind }),
  ]),
);
export type WrittenTransport = z.input<typeof writtenTransport>;

const shownTransport = named(
  'output',
  'SmsTransport',
  z.discriminatedUnion('kind', [
    z.strictObject({ ...smpp.shape, password: hiddenSecret }),
    z.strictObject({
      ...http.shape,
      secret: hiddenSecret,
      answer: answer.nullable().optional(),
      receipts: receipts.nullable().optional(),
      receiptKey: hiddenSecret.optional(),
    }),
    z.strictObject({ ...modems, devices: devices(hiddenSecret) }),
    z.strictObject({ ...loopback.shape }),
  ]),
);
export type ShownTransport = z.output<typeof shownTransport>;

const { nodeIds, takeover, heldBy, messagesPerSecond, messagesPerDay, cost, country } = smsLink.shape;
const known = {
  enabled: z.boolean().describe('When false, the link is disconnected and messages use other links.'),
  nodeIds: nodeIds.describe('Nodes that may hold the link, in order of preference. Empty allows every gateway.'),
  takeover: takeover.describe('Whether a standby node takes over the link automatically.'),
  bindsAlone: smsLink.shape.bindsAlone.describe(
    'Lets a gateway bind when it reaches neither the manager nor the other gateways. If only the network between them has failed, the provider then sees two binds.',
  ),
  heldBy: heldBy.describe(
    'The node to which an admin has moved the link. Null selects the most preferred node that works.',
  ),
  messagesPerSecond: messagesPerSecond.describe(
    "The provider's rate limit in messages per second. Each part of a long text counts. Null means no limit.",
  ),
  messagesPerDay: messagesPerDay.describe('Maximum messages per day (UTC). Null means no limit.'),
  cost: cost.describe(
    'The price of one message part. Any currency will do, because it is only compared with other links.',
  ),
  country: country.describe(
    'Country code for national numbers in received messages, such as DE. Null uses the country in the SMS settings.',
  ),
};

/** Omitted fields keep their values, or get their defaults in a new link. */
const writtenLink = z.strictObject({ ...known, transport: writtenTransport }).partial();
export type WrittenLink = z.input<typeof writtenLink>;

const shownLink = z.strictObject({ ...known, transport: shownTransport });
export type ShownLink = z.output<typeof shownLink>;

const kind = kindOf('sms-link');

export const linkApi: KindApi = {
  kind,
  bodies: kindBodies(kind, { written: writtenLink, shown: shownLink }),
  summaries: {
    list: 'Lists the links, which are the connections to providers and modems.',
    get: 'Shows a link.',
    create: 'Adds a link. A gateway connects to it immediately.',
    patch: 'Changes a link. Set `heldBy` to move it to another node, or to null to return it to the preferred node.',
    remove: 'Deletes a link that no route uses.',
  },
};
