import { createHash } from 'node:crypto';
import type { SmsAccount, SmsClass } from '#libs/contracts';
import { readContent, STATUS, type Address, type Payload, type PduOf } from '#libs/smpp';
import { readEncodedContent } from '../intake/encoded-content.js';
import type { Submission } from '../intake/intake.js';
import { readPassedOptions, wantsReceipts } from './passed-options.js';
import { msUntil } from '../shared/smpp-time.js';
import { FieldRefusal } from './status-of.js';

const INTERNATIONAL = 1;
/** The values of `data_coding` below 0x10 that are supported. The Japanese alphabets are not among them. */
const CODINGS: ReadonlySet<number> = new Set([0, 1, 2, 3, 4, 6, 7, 8, 14]);
/** Values in `esm_class`: an answer only after delivery, and acknowledgements for a phone (section 5.2.12). */
const [MODE_BITS, TRANSACTION_MODE, ACKNOWLEDGEMENT_BITS] = [3, 2, 0x18];
/**
 * Within this time, an identical message with the same client reference counts as a repeat. A client that got no
 * response sends its message again.
 */
const SAME_FOR_MS = 300_000;
/** The class for each value of `priority_flag` (SMPP 3.4, section 5.2.14). */
const CLASSES: readonly (SmsClass | null)[] = [null, 'normal', 'urgent', 'urgent'];

const CHANNELS: readonly Submission['tells'][] = [[], ['bind'], ['post'], ['bind', 'post']];

const written = ({ ton, address }: Address): string =>
  ton === INTERNATIONAL && /^\d/.test(address) ? `+${address.replace(/^00/, '')}` : address;

/** Converts a submit_sm or data_sm to a submission. */
export function submissionOf(request: PduOf<'submit_sm' | 'data_sm'>, account: SmsAccount, nowMs: number): Submission {
  const { body, optional } = request;
  const { payload, dataCoding } = readContent(request, account.alphabet);
  assertSupported(request, payload);
  const { text, piece, options } = readEncodedContent(payload, dataCoding, body.dataCoding);
  const times = 'scheduledFor' in body ? body : { scheduledFor: '', validUntil: '', priority: 0 };
  const dueInMs = Math.max(0, readTime(times.scheduledFor, nowMs, STATUS.invalidSchedule) ?? 0);
  const { userMessageReference: reference, qosTimeToLive } = optional;
  const validMs =
    readTime(times.validUntil, nowMs, STATUS.invalidValidity) ?? (qosTimeToLive ? qosTimeToLive * 1000 : null);
  if (validMs !== null && validMs < dueInMs) throw new FieldRefusal(STATUS.invalidValidity);
  return {
    to: written(body.destination),
    from: body.source.address,
    text,
    class: CLASSES[times.priority] ?? null,
    piece,
    options: Object.assign(options, readPassedOptions(request)),
    dueInMs,
    validForMs: validMs === null ? null : validMs - dueInMs,
    tells: CHANNELS[(wantsReceipts(body.registeredDelivery) ? 1 : 0) + (account.callback === null ? 0 : 2)] ?? [],
    key: reference === undefined ? null : { text: keyOf(reference, body, payload), validForMs: SAME_FOR_MS },
  };
}

function assertSupported({ body, optional }: PduOf<'submit_sm' | 'data_sm'>, { octets, part }: Payload): void {
  const { dataCoding, esmClass } = body;
  if (dataCoding < 0x10 ? !CODINGS.has(dataCoding) : dataCoding >= 0x80 && dataCoding < 0xc0)
    throw new FieldRefusal(STATUS.invalidDataCoding);
  if ((esmClass & MODE_BITS) === TRANSACTION_MODE || (esmClass & ACKNOWLEDGEMENT_BITS) !== 0)
    throw new FieldRefusal(STATUS.invalidEsmClass);
  if ((optional.sarTotal ?? 1) > 1 && part === null) throw new FieldRefusal(STATUS.missingParameter);
  if (!('priority' in body)) return;
  if (body.priority >= CLASSES.length) throw new FieldRefusal(STATUS.invalidPriority);
  if (body.predefinedMessage !== 0 && octets.length === 0) throw new FieldRefusal(STATUS.invalidPredefinedMessage);
}

function readTime(text: string, nowMs: number, status: number): number | null {
  try {
    return msUntil(text, nowMs);
  } catch {
    throw new FieldRefusal(status);
  }
}

function keyOf(
  reference: number,
  { source, destination }: PduOf<'submit_sm' | 'data_sm'>['body'],
  { octets, part }: Payload,
): string {
  const hash = createHash('sha256')
    .update(`${source.address}\0${destination.address}\0`)
    .update(octets)
    .digest('base64');
  // Two parts of one text may have the same content.
  return `smpp ${reference} ${hash}${part === null ? '' : ` ${part.number}`}`;
}
