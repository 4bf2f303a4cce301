import { crc32 } from 'node:zlib';
import type { MessageReceipt, SmsTransport } from '#libs/contracts';
import { DATA_CODING, encodeText, MOST_PARTS, partOf } from '#libs/smpp';
import { TON } from '#libs/sms';
import { oneLine } from '../../shared/one-line.js';
import { describeFailure } from '../../shared/provider-failure.js';
import type { IncomingMessage } from '../transport.js';
import { toPointer, valuesAt } from './json-pointer.js';

type Rules = NonNullable<Extract<SmsTransport, { kind: 'http' }>['receipts']>;

const ENDS = ['delivered', 'failed', 'expired'] as const;

/** Normalizes an HTTP provider's message id for storage and lookup. */
export const normalizeHttpId = (id: string): string => oneLine(id.toLowerCase(), 70).trim();

/**
 * Extracts the receipts with final states from a provider's request. Each field may be in the body or in the query.
 * Returns null if the request has no id with a state.
 */
export function receiptsIn(rules: Rules, body: unknown, query: unknown): Omit<MessageReceipt, 'linkId'>[] | null {
  const read = (field: string | undefined): (string | null)[] => readField(field, body, query);
  const codes = read(rules.errorField);
  const words = read(rules.stateField);
  const reported = read(rules.idField).flatMap((id, place) => {
    const word = words[place]?.trim().toLowerCase();
    return id === null || word === undefined ? [] : [{ id, word, code: codes[place] ?? null }];
  });
  if (reported.length === 0) return null;
  return reported.flatMap(({ id, word, code }) => {
    const state = ENDS.find((end) => rules[end].some((known) => known.toLowerCase() === word));
    if (state === undefined) return [];
    return [
      {
        forms: [normalizeHttpId(id)],
        to: '',
        state,
        ...(state === 'delivered' ? { reason: null } : describeFailure(word, code)),
      },
    ];
  });
}

/** Extracts the messages from phones from a provider's request. */
export function repliesIn(rules: Rules, body: unknown, query: unknown): IncomingMessage[] {
  const fields = [rules.replyTextField, rules.replyFromField, rules.replyToField, ...(rules.replyPartFields ?? [])];
  const [texts = [], ...columns] = fields.map((field) => readField(field, body, query));
  return texts.flatMap((text, index) => {
    const [from, to, reference, total, number] = columns.map((column) => column[index]);
    if (text === null || !from) return [];
    const isPart = [total, number].every((count) => /^\d+$/.test(count ?? '') && Number(count) <= MOST_PARTS);
    return {
      from: { address: from, ton: TON.unknown },
      to: { address: to ?? '', ton: TON.unknown },
      octets: encodeText(text, 'ucs2'),
      dataCoding: DATA_CODING.ucs2,
      // A reference need not be a number.
      part: isPart ? partOf(crc32(reference ?? ''), Number(total), Number(number)) : null,
    };
  });
}

function readField(field: string | undefined, body: unknown, query: unknown): (string | null)[] {
  if (!field) return [];
  const values = valuesAt(body, toPointer(field));
  return values.some((value) => value !== null) ? values : valuesAt(query, toPointer(field));
}
