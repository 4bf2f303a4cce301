import { httpReceipts, smsTransport, transportShapeOf, type SmsTransport } from '#libs/contracts';
import type { FieldFault } from '#libs/errors';
import { schemaFaults } from '#libs/nest-kit';
import { LINK_PLACEHOLDERS } from '#libs/sms';
import { given } from '../../../platform/schemas/written.js';
import { answerFaults, mergeAnswerRules } from './answer-rules.js';
import type { ShownTransport, WrittenTransport } from './link.schemas.js';
import { withoutResetSettings } from './optional-settings.js';

type TransportOfKind<Kind extends SmsTransport['kind']> = Extract<SmsTransport, { kind: Kind }>;

const DEFAULTS: { readonly [K in SmsTransport['kind']]: Partial<TransportOfKind<K>> } = {
  smpp: {
    port: 2775,
    tls: false,
    systemType: '',
    mode: 'transceiver',
    binds: 1,
    window: 10,
    idForm: 'auto',
    sourceTon: null,
    sourceNpi: null,
  },
  http: { method: 'POST', headers: [], body: '', idPointer: null, window: 10 },
  modem: {},
  loopback: { delayMs: 0 },
};

const RECEIPTS: NonNullable<TransportOfKind<'http'>['receipts']> = {
  idField: 'id',
  stateField: 'status',
  delivered: ['delivered', 'delivrd'],
  expired: ['expired'],
  failed: [
    'failed',
    'undelivered',
    'undeliverable',
    'undeliv',
    'rejected',
    'rejectd',
    'aborted',
    'cancelled',
    'deleted',
  ],
};

const AT = '/spec/transport';
const PLACEHOLDERS: readonly string[] = LINK_PLACEHOLDERS;
/** Matches the names of headers that usually carry a secret. */
const SECRET_HEADER = /^(authorization|cookie)$|key|token|secret|password/i;

export const usesSecret = (template: string): boolean => /\{secret(Base64)?\}/.test(template);

/**
 * Merges the written fields with the stored transport of the same kind and with the defaults. Returns the complete
 * transport without its secrets, or the validation faults.
 */
export function completeTransport(written: WrittenTransport, before: SmsTransport | null): SmsTransport | FieldFault[] {
  const present = before?.kind === written.kind ? before : {};
  const draft = withoutSecrets({
    ...DEFAULTS[written.kind],
    ...present,
    ...given(written),
    ...receiptsOf(written, before),
    ...mergeAnswerRules(written, before),
  } as SmsTransport);
  const result = smsTransport.safeParse(withoutResetSettings(transportShapeOf(draft.kind), draft));
  if (!result.success) return schemaFaults(result.error.issues, AT, draft);
  const faults = result.data.kind === 'http' ? [...httpFaults(result.data), ...answerFaults(result.data, AT)] : [];
  return faults.length > 0 ? faults : result.data;
}

function receiptsOf(written: WrittenTransport, before: SmsTransport | null): { readonly receipts?: object } {
  if (written.kind !== 'http' || !written.receipts) return {};
  const merged = { ...RECEIPTS, ...(before?.kind === 'http' ? before.receipts : null), ...given(written.receipts) };
  return { receipts: withoutResetSettings(httpReceipts.shape, merged) };
}

const withoutSecrets = (transport: SmsTransport): SmsTransport => withSecrets(transport, () => null);

/** Returns the secrets of a transport, keyed by field name, or by device path for SIM PINs. */
export function secretsIn(transport: SmsTransport | WrittenTransport): Map<string, string | null> {
  if (transport.kind === 'smpp') return new Map([['password', transport.password ?? null]]);
  if (transport.kind === 'http')
    return new Map([
      ['secret', transport.secret ?? null],
      ['receiptKey', transport.receiptKey ?? null],
    ]);
  if (transport.kind !== 'modem') return new Map();
  const devices: readonly { readonly path: string; readonly pin?: string | null | undefined }[] =
    transport.devices ?? [];
  return new Map(devices.map(({ path, pin }) => [path, pin ?? null]));
}

/** Returns the transport with its secrets filled in. The keys are those of `secretsIn`. */
export function withSecrets(transport: SmsTransport, secretAt: (place: string) => string | null): SmsTransport {
  if (transport.kind === 'smpp') return { ...transport, password: secretAt('password') ?? '' };
  if (transport.kind === 'http') {
    const { receiptKey: _former, ...rest } = transport;
    return { ...rest, secret: secretAt('secret'), ...(rest.receipts ? { receiptKey: secretAt('receiptKey') } : {}) };
  }
  // A modem transport without devices is passed on unchanged, so that the schema reports the missing field.
  if (transport.kind !== 'modem' || !Array.isArray(transport.devices)) return transport;
  return { ...transport, devices: transport.devices.map(({ path }) => ({ path, pin: secretAt(path) })) };
}

/** Returns the transport as the API shows it, with null for every secret. */
export function shownTransport(transport: SmsTransport): ShownTransport {
  if (transport.kind === 'smpp') return { ...transport, password: null };
  if (transport.kind === 'http')
    return { ...transport, secret: null, ...(transport.receipts ? { receiptKey: null } : {}) };
  if (transport.kind !== 'modem') return transport;
  return { ...transport, devices: transport.devices.map(({ path }) => ({ path, pin: null })) };
}

function httpFaults({ url, headers, body, receipts, idPointer, answer }: TransportOfKind<'http'>): FieldFault[] {
  const plain = url.replaceAll(/\{\w+\}/g, 'x');
  const isUrl = URL.canParse(plain) && /^https?:$/.test(new URL(plain).protocol);
  const texts: readonly (readonly [string, string])[] = [
    ['/url', url],
    ['/body', body],
    ...headers.map(({ value }, index) => [`/headers/${index}/value`, value] as const),
  ];
  return [
    ...(isUrl ? [] : [{ pointer: `${AT}/url`, message: 'must be a URL that begins with https:// or http://' }]),
    ...texts.flatMap(([pointer, text]) => findPlaceholderFaults(`${AT}${pointer}`, text)),
    ...headers.flatMap(({ name, value }, index) =>
      SECRET_HEADER.test(name) && !usesSecret(value)
        ? [
            {
              pointer: `${AT}/headers/${index}/value`,
              message: 'would be visible to everybody who may view links',
              hint: 'Write {secret} in the header, and put the secret itself in the field "secret".',
            },
          ]
        : [],
    ),
    ...(!receipts || idPointer !== null || answer?.idPattern || texts.some(([, text]) => text.includes('{id}'))
      ? []
      : [{ pointer: `${AT}/idPointer`, message: 'is required for receipts, unless the request contains {id}' }]),
    ...(texts.some(([, text]) => text.includes('{to}'))
      ? []
      : [
          {
            pointer: `${AT}/body`,
            message: 'has no placeholder for the recipient, nor has the URL: add {to} to one of them',
          },
        ]),
  ];
}

/** JSON has braces of its own, so only a single word in braces counts as a placeholder. */
function findPlaceholderFaults(pointer: string, text: string): FieldFault[] {
  const unknown = [...text.matchAll(/\{(\w+)\}/g)]
    .map(([, place = '']) => place)
    .find((name) => !PLACEHOLDERS.includes(name));
  if (unknown === undefined) return [];
  return [
    {
      pointer,
      message: `has the unknown placeholder {${unknown}}; the placeholders are {${PLACEHOLDERS.join('}, {')}}`,
    },
  ];
}
