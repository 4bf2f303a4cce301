import { isGsm7 } from '#libs/smpp';
import { readPhoneNumber } from './phone-number.js';

/** Shorter numbers are short codes, which an operator assigns and which have no country code. */
const LEAST_DIGITS = 7;

/**
 * Normalizes a sender. A phone number becomes its international digits, and a name or a short code is returned
 * unchanged.
 */
export function readSender(written: string, country: string | null): string {
  const text = written.trim();
  if (!/^[+\d][\d\s().\u00a0/-]*$/.test(text) || text.replaceAll(/\D/g, '').length < LEAST_DIGITS) return text;
  const read = readPhoneNumber(text, country);
  return 'number' in read ? read.number : text;
}

/** Why no phone can show this sender, or null. The network writes names in the GSM alphabet (3GPP TS 23.040, section 9.1.2.5). */
export function findSenderFault(sender: string): string | null {
  if (isGsm7(sender)) return null;
  const character = Array.from(sender).find((one) => !isGsm7(one));
  return `has "${character}", which is not in the GSM alphabet: use Latin letters and digits`;
}

export const isShortCode = (digits: string): boolean => digits.length < LEAST_DIGITS && /^[1-9]\d{2,}$/.test(digits);
