import { isAscii } from 'node:buffer';
import type { MessageOptions, SmsEncoding } from '#libs/contracts';
import { DomainError } from '#libs/errors';
import { alphabetOf, BINARY_CODING, DATA_CODING, decodeText, describeBinary, type Payload } from '#libs/smpp';
import { wholeCharacters } from '#libs/sms';
import { fitsOneSms } from '../links/user-data.js';
import type { Submission } from './intake.js';

type Content = Pick<Submission, 'text' | 'piece'> & { readonly options: MessageOptions };

/** Lower values of `data_coding` name only an alphabet. From this one on, they also carry flags such as a class. */
const FIRST_SCHEME = 0x10;

/**
 * Reads content that a client has encoded itself. `requested` is the client's coding scheme, and `dataCoding` the one
 * in which the octets are. A part, a message with a header, and binary data must fit into one SMS.
 */
export function readEncodedContent(payload: Payload, dataCoding: number, requested = dataCoding): Content {
  const { octets, otherElements } = payload;
  const part = payload.part?.total === 1 ? null : payload.part;
  const decoded = decodeText(octets, dataCoding);
  const options: MessageOptions = requested >= FIRST_SCHEME ? { dataCoding: requested } : {};
  if (decoded !== null && part === null && otherElements === undefined) return { text: decoded, piece: null, options };

  const text = decoded === null ? describeBinary(octets) : wholeCharacters(decoded);
  const alphabet = alphabetOf(dataCoding);
  // A header may select a national table of the GSM alphabet, and a part may end in the middle of an emoji.
  const isVerbatim = text !== decoded || (otherElements !== undefined && alphabet === 'gsm7' && isAscii(octets));
  if (isVerbatim) options.octets = Buffer.from(octets).toString('hex');
  if (decoded === null) options.dataCoding ??= BINARY_CODING;
  if (otherElements !== undefined) options.header = otherElements.toString('hex');
  const encoding = listEncodings(alphabet, requested).find((one) => fitsOneSms({ text, encoding: one, part, options }));
  if (encoding !== undefined) return { text, piece: { part, encoding }, options };
  throw new DomainError('invalid-input', 'The content and its header do not fit into one SMS.', {
    faults: [{ pointer: '/text', message: 'does not fit into one SMS' }],
  });
}

/** The encodings to try, in order. Clients count ASCII and Latin-1 as if the SMSC converted them to the GSM alphabet. */
function listEncodings(alphabet: SmsEncoding | null, requested: number): SmsEncoding[] {
  if (alphabet === null || alphabet === 'ucs2') return ['ucs2'];
  if (alphabet === 'gsm7' || requested >= FIRST_SCHEME) return ['gsm7', 'ucs2'];
  return requested === DATA_CODING.latin1 ? ['latin1', 'gsm7'] : ['gsm7', 'latin1'];
}
