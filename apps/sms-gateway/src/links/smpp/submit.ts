import type { SmsTransport } from '#libs/contracts';
import {
  type Address,
  type Body,
  DATA_CODING,
  encodeText,
  HAS_HEADER,
  partHeader,
  segmentText,
  userDataOf,
} from '#libs/smpp';
import type { OutgoingMessage } from '../transport.js';

type Provider = Pick<Extract<SmsTransport, { kind: 'smpp' }>, 'sourceTon' | 'sourceNpi'>;

const INTERNATIONAL = { ton: 1, npi: 1 };
/** SMPP 3.4, section 5.2.5: a number of the network itself. */
const SHORT = { ton: 3, npi: 0 };
const LETTERS = { ton: 5, npi: 0 };
const SHORT_DIGITS = 6;

/** What submit_sm is told for each part of a message; a receipt is asked for the last one, which stands for all. */
export function submissionsOf(message: OutgoingMessage, provider: Provider): Partial<Body<'submit_sm'>>[] {
  const { encoding, part, text, to, validForMs } = message;
  const parts =
    part === null
      ? userDataOf(segmentText(text, encoding), referenceOf(message.id))
      : [Buffer.concat([partHeader(part), encodeText(text, encoding)])];
  const esmClass = part !== null || parts.length > 1 ? HAS_HEADER : 0;
  return parts.map((shortMessage, place) => ({
    source: sourceOf(message.from, provider),
    destination: { ton: INTERNATIONAL.ton, npi: INTERNATIONAL.npi, address: to },
    dataCoding: DATA_CODING[encoding],
    validUntil: relativeTime(validForMs),
    shortMessage,
    esmClass,
    registeredDelivery: place === parts.length - 1 ? 1 : 0,
  }));
}

function sourceOf(from: string, { sourceTon, sourceNpi }: Provider): Address {
  const digits = from.replace(/^\+/, '');
  const isNumber = /^\d+$/.test(digits);
  const { ton, npi } = !isNumber ? LETTERS : digits.length <= SHORT_DIGITS ? SHORT : INTERNATIONAL;
  return { ton: sourceTon ?? ton, npi: sourceNpi ?? npi, address: isNumber ? digits : from };
}

/** The same when a message is sent again: phones know its parts by it. */
function referenceOf(id: string): number {
  let reference = 0;
  for (let at = 0; at < id.length; at += 1) reference = (reference * 31 + id.charCodeAt(at)) & 0xff;
  return reference;
}

/** `YYMMDDhhmmss000R`, SMPP 3.4, section 7.1.1.2. */
function relativeTime(ms: number): string {
  const seconds = Math.max(60, Math.floor(ms / 1000));
  const fields = [
    Math.floor(seconds / 86_400),
    Math.floor(seconds / 3600) % 24,
    Math.floor(seconds / 60) % 60,
    seconds % 60,
  ];
  return `0000${fields.map((field) => String(field).padStart(2, '0')).join('')}000R`;
}
