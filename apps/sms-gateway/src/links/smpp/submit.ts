import type { SmsTransport } from '#libs/contracts';
import { type Address, type Body, HAS_HEADER, NO_OPTIONAL, type Optional, REPLY_PATH } from '#libs/smpp';
import { isShortCode, readPhoneNumber } from '#libs/sms';
import { absoluteTime } from '../../shared/smpp-time.js';
import type { OutgoingMessage } from '../transport.js';
import { buildUserData, fitsOneSms, toShortMessage } from '../user-data.js';

type Provider = Extract<SmsTransport, { kind: 'smpp' }>;
type AddressType = Omit<Address, 'address'>;

export interface SubmitSm {
  readonly body: Partial<Body<'submit_sm'>>;
  readonly optional: Optional;
}

const INTERNATIONAL = { ton: 1, npi: 1 };
/** The SMSC interprets such a number as a phone in its country would. */
const AS_DIALLED = { ton: 0, npi: 1 };
/** A network-specific number, used for short codes (SMPP 3.4, section 5.2.5). */
const SHORT = { ton: 3, npi: 0 };
const LETTERS = { ton: 5, npi: 0 };
const ABSENT = { ton: 0, npi: 0 };
const SHORT_DIGITS = 6;
const LEAST_VALID_MS = 60_000;

/** The submit_sm for a short text, for one part of a long one, or for a whole long text in `message_payload`. */
export function buildSubmission(message: OutgoingMessage, provider: Provider): SubmitSm {
  const { part, text, to, validForMs } = message;
  const options = message.options ?? {};
  const passed = provider.omitsClientParameters === true ? {} : options;
  const usesSar = part !== null && provider.longTexts === 'sar';
  const usesPayload = provider.longTexts === 'payload' && !fitsOneSms(message);
  const userData = buildUserData(usesSar ? { ...message, part: null } : message);
  const content = toShortMessage(userData, text, provider.alphabet);
  const parameters = [...(passed.parameters ?? []), ...(provider.parameters ?? [])];
  let optional: Optional =
    parameters.length === 0
      ? NO_OPTIONAL
      : { others: new Map(parameters.map(({ tag, hex }) => [tag, Buffer.from(hex, 'hex')])) };
  if (usesSar) optional = { ...optional, sarReference: part.reference, sarTotal: part.total, sarNumber: part.number };
  if (usesPayload) optional = { ...optional, messagePayload: content };
  const { ton, npi } = isShortCode(to) ? AS_DIALLED : INTERNATIONAL;
  const body = {
    serviceType: provider.serviceType || (passed.serviceType ?? ''),
    source: sourceOf(message, provider),
    destination: { ton: provider.destinationTon ?? ton, npi: provider.destinationNpi ?? npi, address: to },
    protocolId: options.protocolId ?? 0,
    replaceIfPresent: Number(passed.replacesPending === true),
    dataCoding: userData.dataCoding,
    validUntil: formatValidity(Math.max(LEAST_VALID_MS, validForMs), provider.validity),
    shortMessage: usesPayload ? Buffer.alloc(0) : content,
    esmClass: (userData.header.length > 0 ? HAS_HEADER : 0) | (options.hasReplyPath ? REPLY_PATH : 0),
    registeredDelivery: 1,
  };
  return { body, optional };
}

function sourceOf({ from, options }: OutgoingMessage, { sourceTon, sourceNpi }: Provider): Address {
  const address = from.replace(/^\+(?=\d+$)/, '');
  const { ton, npi } = options?.sourceType ?? guessSourceType(address);
  return { ton: sourceTon ?? ton, npi: sourceNpi ?? npi, address };
}

function guessSourceType(address: string): AddressType {
  if (!/^\d+$/.test(address)) return address === '' ? ABSENT : LETTERS;
  if (address.length <= SHORT_DIGITS) return SHORT;
  return 'number' in readPhoneNumber(`+${address}`, null) ? INTERNATIONAL : AS_DIALLED;
}

function formatValidity(ms: number, form: Provider['validity'] = 'relative'): string {
  if (form === 'none') return '';
  return form === 'relative' ? relativeTime(ms) : absoluteTime(new Date(Date.now() + ms));
}

/** Formats a duration as `YYMMDDhhmmss000R` (SMPP 3.4, section 7.1.1.2). */
function relativeTime(ms: number): string {
  const seconds = Math.floor(ms / 1000);
  const fields = [
    Math.floor(seconds / 86_400),
    Math.floor(seconds / 3600) % 24,
    Math.floor(seconds / 60) % 60,
    seconds % 60,
  ];
  return `0000${fields.map((field) => String(field).padStart(2, '0')).join('')}000R`;
}
