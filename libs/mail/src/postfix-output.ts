import { z } from 'zod';
import { MAIL_ANSWER_MAX, mailQueueId, type QueuedMessage } from '#libs/contracts';

const queueLine = z.object({
  queue_id: mailQueueId,
  arrival_time: z.int(),
  message_size: z.int().min(0),
  sender: z.string(),
  recipients: z.array(z.object({ address: z.string(), delay_reason: z.string().optional() })),
});

/** Reads one line of `postqueue -j`. Senders control its texts, so the caller must sanitize them. */
export function readQueueLine(line: string): QueuedMessage {
  const {
    queue_id: queueId,
    arrival_time: seconds,
    message_size: sizeBytes,
    sender,
    recipients,
  } = queueLine.parse(JSON.parse(line));
  return {
    queueId,
    at: new Date(seconds * 1000).toISOString(),
    sizeBytes,
    sender: sender === 'MAILER-DAEMON' ? '' : sender,
    recipients: recipients.slice(0, 3).map(({ address }) => address),
    reason: recipients.find((one) => one.delay_reason !== undefined)?.delay_reason ?? '',
  };
}

const LOG_LINE = /^(\w{3} [ \d]\d \d\d:\d\d:\d\d) \S+ postfix\/([\w/-]+)\[\d+\]: ((?:([0-9A-Za-z]{12,30}): )?.*)$/;
const DAY_MS = 86_400_000;
/** Limits memory use when the search text matches most messages. */
const QUEUE_IDS_MAX = 10_000;

/** Finds the lines of Postfix's log that belong to the messages which mention a text. It needs two passes. */
export class MessageTrace {
  private readonly queueIds = new Set<string>();
  private readonly lines: { at: string; text: string }[] = [];
  private readonly text: string;

  constructor(
    text: string,
    private readonly now: Date,
  ) {
    this.text = text.toLowerCase();
  }

  noteQueueId(line: string): void {
    const queueId = this.mentionsText(line) ? LOG_LINE.exec(line)?.[4] : undefined;
    if (queueId === undefined) return;
    this.queueIds.add(queueId);
    const [oldest = ''] = this.queueIds;
    if (this.queueIds.size > QUEUE_IDS_MAX) this.queueIds.delete(oldest);
  }

  /** A refused message has no queue id, so its one line is found by the text. */
  collect(line: string): void {
    const [, time, program, text = '', queueId = ''] = LOG_LINE.exec(line) ?? [];
    if (time === undefined || !(this.queueIds.has(queueId) || this.mentionsText(text))) return;
    const at = this.readTime(time);
    if (Number.isNaN(at.getTime())) return;
    this.lines.push({ at: at.toISOString(), text: `${program}: ${text}` });
    if (this.lines.length > MAIL_ANSWER_MAX) this.lines.shift();
  }

  /** The newest lines, oldest first. */
  list(): readonly { readonly at: string; readonly text: string }[] {
    return this.lines;
  }

  private mentionsText(line: string): boolean {
    return line.toLowerCase().includes(this.text);
  }

  /** The log has the node's local time, without a year. */
  private readTime(text: string): Date {
    const inYear = (year: number): Date => new Date(`${text} ${year}`);
    const time = inYear(this.now.getFullYear());
    return time.getTime() > this.now.getTime() + DAY_MS ? inYear(this.now.getFullYear() - 1) : time;
  }
}
