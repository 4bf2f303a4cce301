import type { SmsTransport } from '#libs/contracts';
import type { OutgoingMessage } from './transport.js';
import { findUnsendable, fitsOneSms, isLatin1 } from './user-data.js';

/** Returns the message in an alphabet that the link carries, or the reason why the link would have to distort it. */
export function adaptToLink(message: OutgoingMessage, transport: SmsTransport): OutgoingMessage | string {
  const { encoding, text, part, options } = message;
  if (options && (transport.kind === 'http' || (transport.kind === 'modem' && transport.driver === 'gammu'))) {
    const canFlash = transport.kind === 'modem' || `${transport.url}${transport.body}`.includes('{flash}');
    const unsendable = findUnsendable(options, canFlash);
    if (unsendable !== null) return `this link cannot send ${unsendable}`;
  }
  if (options?.octets !== undefined) return message;
  // Phones do not support Latin-1, and Latin-1 lacks the euro sign and the Greek letters of the GSM alphabet.
  const isForModem = transport.kind === 'modem' && encoding === 'latin1';
  const lacksCharacter =
    transport.kind === 'smpp' && transport.alphabet === 'latin1' && encoding === 'gsm7' && !isLatin1(text);
  if (!isForModem && !lacksCharacter) return message;
  if (isForModem && fitsOneSms({ ...message, encoding: 'gsm7' })) return { ...message, encoding: 'gsm7' };
  const unicode: OutgoingMessage = { ...message, encoding: 'ucs2' };
  const canBeSplit = part === null && options?.header === undefined;
  return canBeSplit || fitsOneSms(unicode)
    ? unicode
    : 'this link needs UCS-2 for the part, which then no longer fits into one SMS';
}
