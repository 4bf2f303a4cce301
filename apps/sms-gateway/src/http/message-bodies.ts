import { z } from 'zod';
import { SMS_CLASSES, type MessageWithHistory } from '#libs/contracts';
import { DomainError } from '#libs/errors';
import { schemaFaults } from '#libs/nest-kit';
import { FLASH_CODING } from '#libs/smpp';
import { KEY_MS, type Submission } from '../intake/intake.js';
import { MESSAGES_MAX, TEXT_CHARACTERS_MAX } from '../intake/limits.js';

const message = z.strictObject({
  to: z.string().max(60),
  from: z.string().max(21).optional(),
  text: z.string().max(TEXT_CHARACTERS_MAX),
  class: z.enum(SMS_CLASSES).optional(),
  flash: z.boolean().optional(),
  sendAt: z.iso.datetime({ offset: true }).optional(),
  validMinutes: z.int().min(1).max(10_080).optional(),
});
const batch = z.strictObject({ messages: z.array(message).min(1).max(MESSAGES_MAX) });
const [compiledMessage, compiledBatch] = [z.compile(message), z.compile(batch)];
type Message = z.infer<typeof message>;

/** Validates a request body, which has either one message or a list of messages. */
export function readBody(body: unknown): Message | { readonly messages: readonly Message[] } {
  const isBatch = typeof body === 'object' && body !== null && 'messages' in body;
  const read = isBatch ? compiledBatch.safeParse(body) : compiledMessage.safeParse(body);
  if (read.success) return read.data;
  const faults = schemaFaults(read.error.issues, '', body);
  const [first] = faults;
  throw new DomainError('invalid-input', `${first?.pointer || 'The body'} ${first?.message ?? 'is not valid'}.`, {
    faults,
    hint: 'A message needs at least the fields "to" and "text".',
  });
}

const KEY = /^[\x21-\x7e]{1,200}$/;

export function submissionOf(
  { to, from, text, class: kind, sendAt, validMinutes, flash }: Message,
  { key, hasCallback, nowMs }: { readonly key: string | null; readonly hasCallback: boolean; readonly nowMs: number },
): Submission {
  if (key !== null && !KEY.test(key)) {
    throw new DomainError('invalid-input', 'The Idempotency-Key must be up to 200 characters without spaces.');
  }
  return {
    to,
    from: from ?? null,
    text,
    class: kind ?? null,
    piece: null,
    options: flash === true ? { dataCoding: FLASH_CODING } : null,
    dueInMs: sendAt === undefined ? 0 : Math.max(0, Date.parse(sendAt) - nowMs),
    validForMs: validMinutes === undefined ? null : validMinutes * 60_000,
    tells: hasCallback ? ['post'] : [],
    key: key === null ? null : { text: `http ${key}`, validForMs: KEY_MS },
  };
}

/** Returns a message as its account may see it, without the nodes and providers involved. */
export function viewOf({
  id,
  to,
  from,
  text,
  options,
  class: kind,
  state,
  parts,
  acceptedAt,
  dueAt,
  expiresAt,
  history,
}: MessageWithHistory): object {
  return {
    id,
    to,
    from,
    text,
    warning: options?.warning,
    class: kind,
    state,
    parts,
    acceptedAt,
    dueAt,
    expiresAt,
    history: history.map((step) => ({ state: step.state, at: new Date(step.at).toISOString(), reason: step.reason })),
  };
}
