import { hash } from 'node:crypto';
import type { Exception, NewMessage } from '../journal/new-message.js';

export type KeyedMessage = Pick<NewMessage, 'id' | 'accountId' | 'key' | 'to' | 'text'>;

interface Known {
  readonly id: string;
  readonly digest: string;
  readonly untilMs: number;
}

/** A generation holds the keys of a full spool. */
const GENERATION_SIZE = 100_000;

const nameOf = ({ accountId, key }: KeyedMessage): string => `${accountId} ${key?.text}`;
const digestOf = ({ to, text }: KeyedMessage): string => hash('sha1', `${to} ${text}`, 'base64');

/** The latest idempotency keys that this gateway has seen, by which it recognizes retries without the journal. */
export class RecentKeys {
  private newer = new Map<string, Known>();
  private older = new Map<string, Known>();

  add(message: NewMessage, acceptedMs: number): void {
    if (message.key === null) return;
    if (this.newer.size >= GENERATION_SIZE) [this.older, this.newer] = [this.newer, new Map<string, Known>()];
    this.newer.set(nameOf(message), {
      id: message.id,
      digest: digestOf(message),
      untilMs: acceptedMs + message.key.validForMs,
    });
  }

  remove(message: NewMessage): void {
    for (const generation of [this.newer, this.older]) generation.delete(nameOf(message));
  }

  /** Returns null unless an earlier message has this message's key. */
  findRepeat(message: KeyedMessage): Exception | null {
    if (message.key === null) return null;
    const known = this.newer.get(nameOf(message)) ?? this.older.get(nameOf(message));
    if (known === undefined || known.untilMs < Date.now()) return null;
    return { id: message.id, is: known.digest === digestOf(message) ? 'known' : 'mismatch', as: known.id };
  }
}
