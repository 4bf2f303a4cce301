import { ulid } from 'ulid';
import { type JoinedMessage, LONGEST_SMS_TEXT, type ReceivedEnvelope, type SmsKeyword } from '#libs/contracts';
import { messageOf } from '#libs/errors';
import type { Complaints } from '#libs/nest-kit';
import { matchKeyword, resolveAddress } from '#libs/sms';
import type { LoadedConfiguration } from '../configuration/configuration.js';
import type { Dispatcher } from '../dispatch/dispatcher.js';
import { buildOwnMessage } from '../journal/new-message.js';
import type { JournalClient } from '../journal/journal-client.js';
import type { IncomingMessage } from '../links/transport.js';
import { oneLine } from '../shared/one-line.js';
import type { MessageStore } from '../spool/message-store.js';
import { joinText } from './join-text.js';

export interface InboxOptions {
  readonly journal: Pick<JournalClient, 'request'>;
  readonly store: Pick<MessageStore, 'storeDelivery'>;
  readonly dispatcher: Pick<Dispatcher, 'accept'>;
  readonly now: () => Pick<LoadedConfiguration, 'section'>;
  readonly complaints: Pick<Complaints, 'warn'>;
}

const POLL_MS = 5000;
const LONGEST_ADDRESS = 20;

/**
 * Whether a keyword may be applied to a text whose first part is missing. The first word is unknown in that case, so
 * only a keyword that matches every text can apply. Such an incomplete text must never opt a phone out or in.
 */
const appliesWithoutFirstPart = ({ word, action }: SmsKeyword): boolean =>
  word === '' && action.kind !== 'opt-out' && action.kind !== 'opt-in';

/** Stores messages from phones, and runs the actions of their keywords. */
export class Inbox {
  private nextPollMs = 0;

  constructor(private readonly options: InboxOptions) {}

  /** Resolves when the message, or this part of it, is durable. */
  async receive(linkId: string, message: IncomingMessage): Promise<void> {
    const { reference, total, number } = message.part ?? { reference: 0, total: 1, number: 1 };
    const id = ulid();
    const envelope = this.readEnvelope(linkId, message);
    // No character needs more than two octets. Anything beyond the longest possible text would only fill the journal.
    const octets = Buffer.from(message.octets.subarray(0, 2 * Math.floor(LONGEST_SMS_TEXT / total)));
    const content = { dataCoding: message.dataCoding, octets: octets.toString('base64'), shifts: message.shifts };
    if (total === 1) {
      // The message ID is new. If the journal already knows the ID, this same request was repeated, so no reply has
      // been sent yet and the reply is sent in any case.
      const { answer } = await this.store({ id, envelope, parts: [content] });
      await this.sendAnswer(envelope, answer);
      return;
    }
    const answer = await this.options.store.storeDelivery({
      verb: 'receive-part',
      part: { id, envelope, reference, total, number, content },
    });
    if (answer?.joined) await this.storeJoined(answer.joined);
  }

  /** Stores the texts whose missing parts are overdue. May be called often, and never rejects. */
  async storeOverdue(): Promise<void> {
    const { journal, complaints } = this.options;
    if (performance.now() < this.nextPollMs) return;
    this.nextPollMs = performance.now() + POLL_MS;
    try {
      const { messages } = await journal.request('take-overdue-texts', {});
      for (const message of messages) await this.storeJoined(message);
    } catch (error) {
      complaints.warn(`Incomplete texts from phones could not be stored and will be retried: ${messageOf(error)}`);
    }
  }

  private readEnvelope(linkId: string, { from, to }: IncomingMessage): ReceivedEnvelope {
    const { links, settings } = this.options.now().section;
    const country = links.find(({ id }) => id === linkId)?.country ?? settings.country;
    const sender = resolveAddress(from, country);
    return {
      linkId,
      from: oneLine(sender.address, LONGEST_ADDRESS),
      fromKind: sender.kind,
      to: oneLine(resolveAddress(to, country).address, LONGEST_ADDRESS),
      toAsWritten: oneLine(to.address, LONGEST_ADDRESS),
    };
  }

  /** The journal may hand out a text more than once, so only the gateway that stores it first replies. */
  async storeJoined(message: JoinedMessage): Promise<void> {
    const { answer, isKnown } = await this.store(message);
    if (!isKnown) await this.sendAnswer(message.envelope, answer);
  }

  /** Returns the keyword's reply, which may be empty, and whether the journal already had the message. */
  private async store({ id, envelope, parts }: JoinedMessage): Promise<{ answer: string; isKnown: boolean }> {
    const content = joinText(parts);
    const { keywords } = this.options.now().section;
    const recipients = [envelope.to, envelope.toAsWritten];
    const candidates = parts[0] === null ? keywords.filter(appliesWithoutFirstPart) : keywords;
    const keyword = matchKeyword(candidates, { text: content.text, recipients });
    const action = keyword?.action;
    const stored = await this.options.store.storeDelivery({
      verb: 'receive',
      message: {
        ...envelope,
        ...content,
        id,
        keywordId: keyword?.id ?? null,
        tells: action?.kind === 'post' || action?.kind === 'mail' ? action.kind : null,
        optOut: action?.kind === 'opt-out' ? true : action?.kind === 'opt-in' ? false : null,
      },
    });
    return { answer: action !== undefined && 'text' in action ? action.text : '', isKnown: stored?.isKnown === true };
  }

  /** Sends a keyword's reply through the link on which the message arrived. */
  private async sendAnswer({ linkId, from, fromKind, to }: ReceivedEnvelope, written: string): Promise<void> {
    // Reply only to an international number or a short code. An alphanumeric sender cannot receive a reply, and a
    // number whose country is unknown could belong to a stranger abroad.
    const isReachable = fromKind === 'international' || fromKind === 'short-code';
    if (written === '' || !isReachable) return;
    const { settings } = this.options.now().section;
    const reply = buildOwnMessage(
      { id: ulid(), from: to, to: from, text: written, class: 'normal', via: 'keyword' },
      settings,
    );
    try {
      await this.options.dispatcher.accept(reply, linkId);
    } catch (error) {
      this.options.complaints.warn(`The reply to a keyword was not sent: ${messageOf(error)}`);
    }
  }
}
