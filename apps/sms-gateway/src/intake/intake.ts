import {
  LONGEST_SMS_TEXT,
  type AcceptedMessage,
  type SmsAccount,
  type SmsClass,
  type SmsEncoding,
} from '#libs/contracts';
import { DomainError } from '#libs/errors';
import {
  findSenderFault,
  isShortCode,
  previewText,
  readPhoneNumber,
  type TextPreview,
  type TextSettings,
} from '#libs/sms';
import { MOST_PARTS } from '#libs/smpp';
import type { Allowances } from '../accounts/allowances.js';
import type { LoadedConfiguration } from '../configuration/configuration.js';
import { NoRoute } from '../dispatch/admission.js';
import type { Dispatcher } from '../dispatch/dispatcher.js';
import type { NewMessage } from '../journal/new-message.js';
import { JournalUnavailable } from '../journal/journal-client.js';
import { newId } from '../shared/new-id.js';

/** A message as submitted by a client. */
export interface Submission {
  readonly to: string;
  readonly from: string | null;
  readonly text: string;
  readonly class: SmsClass | null;
  /** Set for content that must be sent as one SMS in this encoding, such as a part that the client has split off. */
  readonly piece: { readonly part: AcceptedMessage['part']; readonly encoding: SmsEncoding } | null;
  readonly options?: AcceptedMessage['options'];
  readonly dueInMs: number;
  /** Null uses the validity period in the SMS settings. */
  readonly validForMs: number | null;
  readonly tells: AcceptedMessage['tells'];
  readonly key: AcceptedMessage['key'];
}

export interface Accepted {
  readonly id: string;
  readonly parts: number;
  /** True if the same message was accepted before, under the same idempotency key. */
  readonly isKnown: boolean;
}

export interface IntakeOptions {
  readonly now: () => LoadedConfiguration;
  readonly dispatcher: Pick<Dispatcher, 'accept'>;
  readonly allowances: Allowances;
  /** Whether the gateway is out of service and refuses all messages. */
  readonly isClosed: () => boolean;
}

/** How long an idempotency key is remembered. The manager's API remembers its own keys for as long. */
export const KEY_MS = 86_400_000;
const RETRY_SECONDS = 2;
export const LONGEST_DELAY_MS = 30 * 86_400_000;
/** A sender that phones can show: up to 20 digits, or up to 11 characters. */
const SENDER = /^(\+?\d{1,20}|[^\p{Cc}\p{Cf}\u2028\u2029]{1,11})$/u;

/**
 * Validates and accepts messages from HTTP, SMPP and mail clients. An invalid message is refused immediately, and an
 * accepted one is durable.
 */
export class Intake {
  /** The number of messages accepted since the gateway started. */
  count = 0;

  constructor(private readonly options: IntakeOptions) {}

  async submit(
    account: SmsAccount,
    submission: Submission,
    via: 'http' | 'smpp' | 'mail',
    id = newId(),
  ): Promise<Accepted> {
    const { allowances, dispatcher, isClosed, now } = this.options;
    if (isClosed()) throw tryAgain('This gateway is being taken out of service.');
    const { section } = now();
    const to = this.recipientOf(submission.to, account.allowsShortCodes);
    const { settings } = section;
    const { text, encoding, parts, warning } = writtenText(submission, settings);
    const kind = submission.class ?? account.class;
    if (submission.dueInMs > LONGEST_DELAY_MS) throw fault('invalid-input', '/sendAt', 'must be within thirty days');
    // Every field is written out, because spreading objects would cost more per message than everything else here.
    const message: NewMessage = {
      id,
      accountId: account.id,
      class: kind,
      from: assertEncodable(senderOf(submission.from, account)),
      to,
      text,
      encoding,
      part: submission.piece === null ? null : submission.piece.part,
      parts,
      via,
      doubt: settings.doubt[kind],
      dueInMs: Math.max(0, Math.round(submission.dueInMs)),
      validForMs: Math.max(0, submission.dueInMs) + (submission.validForMs ?? settings.validityMinutes * 60_000),
      tells: submission.tells,
      key: submission.key,
    };
    if (submission.options && Object.keys(submission.options).length > 0) message.options = submission.options;
    if (warning !== null) message.options = { warning, ...message.options };
    allowances.countMessage(account);
    const result = await dispatcher.accept(message).catch((error: unknown): never => {
      if (error instanceof JournalUnavailable) throw tryAgain('Messages cannot be stored now.');
      if (error instanceof NoRoute)
        throw fault('conflict', '/to', 'has no route', 'Ask an admin to add a route for this number.');
      throw error;
    });
    if (result === null || result.is === 'elsewhere') {
      this.count += 1;
      return { id: message.id, parts, isKnown: false };
    }
    if (result.is === 'known') return { id: result.as ?? message.id, parts, isKnown: true };
    if (result.is === 'opted-out')
      throw fault('forbidden', '/to', 'has opted out of messages', 'Its owner can opt in again.');
    throw new DomainError('idempotency-mismatch', 'This idempotency key was already used for a different message.', {
      hint: 'Use a new key for each message. Reuse a key only to retry the same message.',
    });
  }

  /** Parses a recipient into its international number. Throws if the number is invalid or blocked. */
  recipientOf(written: string, allowsShortCodes = false): string {
    const { section, blocked } = this.options.now();
    const digits = written.replace('+', '');
    const read =
      allowsShortCodes && isShortCode(digits) ? { number: digits } : readPhoneNumber(written, section.settings.country);
    if (!('number' in read)) {
      throw new DomainError('invalid-input', read.fault, { faults: [{ pointer: '/to', message: read.fault }] });
    }
    const block = blocked.find(read.number);
    if (block === null) return read.number;
    throw fault(
      'forbidden',
      '/to',
      `is on the block list ${block.list}`,
      'No messages are sent to it until an admin removes it from the list.',
    );
  }
}

function writtenText(
  { text, piece, options }: Submission,
  settings: TextSettings,
): Omit<TextPreview, 'free' | 'costly'> {
  const isSignal = options?.protocolId !== undefined || options?.dataCoding !== undefined;
  if (text === '' && piece === null && !isSignal) throw fault('invalid-input', '/text', 'is empty');
  if (text.includes('\0')) throw fault('invalid-input', '/text', 'contains a NUL character, which phones cannot show');
  if (piece !== null) return { text, encoding: piece.encoding, parts: 1, warning: null };
  if (text.length > LONGEST_SMS_TEXT)
    throw fault('invalid-input', '/text', `has more than ${LONGEST_SMS_TEXT} characters`);
  const preview = previewText(text, settings);
  if (preview.parts > MOST_PARTS) {
    throw fault('invalid-input', '/text', `needs ${preview.parts} parts, but phones can join at most ${MOST_PARTS}`);
  }
  return preview;
}

const plain = (sender: string): string => (/^\+?\d+$/.test(sender) ? sender.replace('+', '') : sender);

/**
 * Throws if a sender cannot be encoded. The account's default sender is checked here too, because release 0.2 stored
 * default senders without this check.
 */
function assertEncodable(sender: string): string {
  const message = findSenderFault(sender);
  if (message !== null) throw fault('invalid-input', '/from', message);
  return sender;
}

function senderOf(written: string | null, { name, senders }: SmsAccount): string {
  if (written === null || written === '') return senders[0] ?? '';
  if (!SENDER.test(written)) {
    throw fault('invalid-input', '/from', 'must be a number, or up to eleven letters and digits');
  }
  const from = plain(written);
  if (senders.length === 0 || senders.some((sender) => plain(sender) === from)) return from;
  throw fault(
    'forbidden',
    '/from',
    `is not an allowed sender of the account ${name}`,
    `The account may use ${senders.slice(0, 5).join(', ')}.`,
  );
}

const fault = (
  code: 'invalid-input' | 'forbidden' | 'conflict',
  pointer: string,
  message: string,
  hint?: string,
): DomainError =>
  new DomainError(code, `${pointer} ${message}.`, {
    ...(hint === undefined ? {} : { hint }),
    faults: [{ pointer, message, ...(hint === undefined ? {} : { hint }) }],
  });

/** The error for a request of which nothing was stored, so that the client can retry it here or on another gateway. */
export const tryAgain = (message: string): DomainError =>
  new DomainError('unavailable', message, {
    hint: 'Send it again in a moment; another gateway may accept it.',
    retryAfterSeconds: RETRY_SECONDS,
  });
