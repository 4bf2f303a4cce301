import type { MessageOptions, SmsAccount } from '#libs/contracts';
import { alphabetOf, dataCodingFor, encodeText, isGsm7, messageClassOf, packWithPadding, partHeader } from '#libs/smpp';
import type { OutgoingMessage } from './transport.js';

type Content = Pick<OutgoingMessage, 'text' | 'encoding' | 'part' | 'options'>;

export interface UserData {
  /** With its length octet, or empty. */
  readonly header: Buffer;
  readonly octets: Buffer;
  readonly dataCoding: number;
  /** Whether each of the octets is a septet of the GSM alphabet. */
  readonly isGsm: boolean;
}

const NO_HEADER = Buffer.alloc(0);
const SMS_BITS = 140 * 8;
/** Class 1 asks the phone to store the message, which it does anyway. */
const ORDINARY_CLASS = 1;

/** Encodes a short text or one part. Throws a RangeError if its alphabet lacks a character. */
export function buildUserData({ text, encoding, part, options }: Content): UserData {
  const { octets, header = '', dataCoding: requested } = options ?? {};
  const dataCoding = octets !== undefined && requested !== undefined ? requested : dataCodingFor(encoding, requested);
  return {
    header: part === null && header === '' ? NO_HEADER : buildHeader(part, header),
    octets: octets === undefined ? encodeText(text, encoding) : Buffer.from(octets, 'hex'),
    dataCoding,
    isGsm: alphabetOf(dataCoding) === 'gsm7',
  };
}

function buildHeader(part: Content['part'], otherElements: string): Buffer {
  const header = Buffer.concat([part === null ? Buffer.of(0) : partHeader(part), Buffer.from(otherElements, 'hex')]);
  return header.fill(header.length - 1, 0, 1);
}

export function fitsOneSms(content: Content): boolean {
  if (content.options?.octets === undefined && content.encoding === 'gsm7' && !isGsm7(content.text)) return false;
  const { header, octets, isGsm } = buildUserData(content);
  return header.length * 8 + octets.length * (isGsm ? 7 : 8) <= SMS_BITS;
}

/** Returns the `short_message` for an SMPP peer with this default alphabet. */
export function toShortMessage(
  { header, octets, isGsm }: UserData,
  text: string,
  alphabet: SmsAccount['alphabet'],
): Buffer {
  let content = octets;
  if (isGsm && alphabet === 'gsm-packed') content = packWithPadding(octets, header.length);
  if (isGsm && alphabet === 'latin1') content = encodeText(text, 'latin1');
  return header.length === 0 ? content : Buffer.concat([header, content]);
}

export const isLatin1 = (text: string): boolean => !/[\u0100-\u{10ffff}]/u.test(text);

export const isFlash = (options: OutgoingMessage['options']): boolean => messageClassOf(options?.dataCoding ?? 0) === 0;

/** Names what would be lost if only the text were sent, or returns null. */
export function findUnsendable(options: MessageOptions, canFlash: boolean): string | null {
  const { dataCoding = 0, header, protocolId } = options;
  if (alphabetOf(dataCoding) === null) return 'binary data';
  if (header !== undefined) return 'a user data header';
  if (protocolId !== undefined) return 'a protocol identifier';
  if (isFlash(options)) return canFlash ? null : 'a flash message';
  return dataCoding === 0 || messageClassOf(dataCoding) === ORDINARY_CLASS
    ? null
    : `the coding scheme 0x${dataCoding.toString(16)}`;
}
