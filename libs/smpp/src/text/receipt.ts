import type { PduOf } from '../wire/pdu.js';
import { payloadOf } from './reassembly.js';

/** A provider's delivery receipt for a message. */
export interface Receipt {
  readonly messageId: string;
  /**
   * The message id in the receipt's text. Set only if it differs from the id in the parameter `receipted_message_id`.
   */
  readonly textId?: string;
  readonly state:
    | 'delivered'
    | 'expired'
    | 'deleted'
    | 'undeliverable'
    | 'accepted'
    | 'rejected'
    | 'unknown'
    | 'enroute';
  /** The provider's own error code, or null if it gives none. */
  readonly error: string | null;
}

/**
 * The bits of `esm_class` that mark a receipt or an acknowledgement rather than a normal message (SMPP 3.4, section
 * 5.2.12).
 */
const RECEIPT_BITS = 0x3c;
/** The states by `message_state` (section 5.2.28). `WORDS` has the same states by the words of appendix B. */
const STATES: readonly Receipt['state'][] = [
  'unknown',
  'enroute',
  'delivered',
  'expired',
  'deleted',
  'undeliverable',
  'accepted',
  'unknown',
  'rejected',
];
const WORDS: readonly (readonly [RegExp, Receipt['state']])[] = [
  [/^DELIV(E?RE?D)?$/, 'delivered'],
  [/^EXPIRE?D$/, 'expired'],
  [/^DELETE?D$/, 'deleted'],
  [/^(UNDELIV|FAILED$)/, 'undeliverable'],
  [/^(ACCEPTE?D|ACKED)$/, 'accepted'],
  [/^REJECTE?D$/, 'rejected'],
  [/^(ENROUTE|BUFFE?RE?D)$/, 'enroute'],
];
const WHOLE_FORM = /^id:\S+ .*\bdone[ _]date: ?\d{10}.* stat: ?\w+/i;
const TEXT_BYTES_MAX = 600;

/** Whether the PDU is marked as a receipt. Some providers forget that. */
export const isMarkedAsReceipt = (pdu: PduOf<'deliver_sm' | 'data_sm'>): boolean =>
  (pdu.body.esmClass & RECEIPT_BITS) !== 0;

/**
 * Returns the fields of a receipt without the quoted start of the message, which could look like further fields. They
 * are ASCII whatever `data_coding` says, or else UCS-2.
 */
export function receiptTextOf(pdu: PduOf<'deliver_sm' | 'data_sm'>): string {
  const text = Buffer.from(payloadOf(pdu).octets).toString('latin1', 0, TEXT_BYTES_MAX);
  return text.replaceAll('\0', '').replace(/(^|\s)text:.*/is, '');
}

/**
 * Parses the receipt in a deliver_sm or data_sm, or returns null if it has none. Some providers send only parameters,
 * and some only text.
 */
export function receiptOf(pdu: PduOf<'deliver_sm' | 'data_sm'>): Receipt | null {
  const text = receiptTextOf(pdu);
  if (!isMarkedAsReceipt(pdu) && !WHOLE_FORM.test(text)) return null;
  const word = (name: string): string | undefined =>
    new RegExp(`(?:^|\\s)${name}:(\\S+| +[^\\s:]+(?!\\S| date:))`, 'i').exec(text)?.[1]?.trim();
  const { receiptedMessageId = '', messageState, networkErrorCode } = pdu.optional;
  const messageId = receiptedMessageId === '' ? word('id') : receiptedMessageId;
  if (messageId === undefined) return null;
  // Some providers omit the label of the state.
  const stat = (word('stat') ?? /\s([a-z]+) err:/i.exec(text)?.[1] ?? '').toUpperCase();
  const receipt: Receipt = {
    messageId,
    state: WORDS.find(([pattern]) => pattern.test(stat))?.[1] ?? STATES[messageState ?? 0] ?? 'unknown',
    error:
      word('err') ?? (networkErrorCode?.length === 3 ? String(Buffer.from(networkErrorCode).readUInt16BE(1)) : null),
  };
  const textId = word('id') ?? messageId;
  return textId === messageId ? receipt : { ...receipt, textId };
}

/**
 * Returns the forms in which a provider may write the same id. Some providers answer submit_sm with a hexadecimal
 * number and write a decimal one in receipts, or the other way round, with or without leading zeros.
 */
export function idForms(id: string): readonly string[] {
  const plain = id.trim().toLowerCase();
  const forms = [plain, plain.replace(/^0+(?=.)/, '')];
  if (/^\d{1,20}$/.test(plain)) forms.push(BigInt(plain).toString(16));
  if (/^[0-9a-f]{1,16}$/.test(plain)) forms.push(BigInt(`0x${plain}`).toString(10));
  return [...new Set(forms)];
}
