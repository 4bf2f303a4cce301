import { setImmediate, setTimeout } from 'node:timers/promises';
import { DomainError } from '#libs/errors';
import { NLMSG_ERROR } from '../sockets/answer-slots.js';
import { HEADER_BYTES, NLM_F_REQUEST } from '../sockets/netlink-request.js';
import {
  CTRL_ATTR_FAMILY_ID,
  CTRL_ATTR_FAMILY_NAME,
  CTRL_CMD_GETFAMILY,
  GENERIC_HEADER_BYTES,
  GENL_ID_CTRL,
  NLMSG_DONE,
  NLM_F_ACK,
  NLM_F_DUMP,
  NLM_F_DUMP_INTR,
} from './constants.js';
import { MessageReader } from './message-reader.js';
import { MessageWriter } from './message-writer.js';

/** The socket operations that the channel needs. */
export interface MessageSocket {
  send(bytes: Uint8Array, length: number): void;
  receive(bytes: Uint8Array): number;
  /**
   * Returns the number of acknowledgements received. Each is a pair in `answers`: the sequence number, and 0 or a
   * negative errno.
   */
  receiveAnswers(): number;
  readonly answers: Int32Array;
}

/** Writes the attributes of one message. */
export type Write = (writer: MessageWriter) => void;
/** Reads the attributes of one message, which lie between `at` and `end`. */
export type Read = (reader: MessageReader, at: number, end: number) => void;
export interface Request {
  readonly command: number;
  readonly write: Write;
}
/** Encodes one message per item. There can be ten thousand items, so no object is allocated per message. */
export interface Messages<Item> {
  commandOf(item: Item): number;
  /** Throws if the item cannot be encoded. */
  write(writer: MessageWriter, item: Item): void;
}

/**
 * The maximum number of messages in one batch. Even if all of them fail, their error replies (under 1 KiB each, as the
 * kernel counts) fit into the default receive buffer of 208 KiB.
 */
const TOGETHER = 128;
/** The kernel replies before `send` returns, so a reply that is still missing after this time will never come. */
const PATIENCE_MS = 100;
const DUMP_TRIES = 5;
const POLL_MS = 1;
/**
 * The result of an unanswered message. Either the kernel had no memory for the reply (ENOBUFS), or the handler ended
 * with EINTR, which netlink_rcv_skb() in net/netlink/af_netlink.c never acknowledges.
 */
export const NO_ANSWER = -1;
/** The result of a message that could not be encoded. */
export const NOT_SENT = -2;

const nothing: Write = () => undefined;

/** Sends requests to one generic netlink family over one socket. Concurrent requests are serialised. */
export class GenlChannel {
  private readonly writer = new MessageWriter();
  private readonly reader = new MessageReader();
  private sequence = 1;
  private busy: Promise<unknown> = Promise.resolve();

  private family = GENL_ID_CTRL;

  private constructor(
    private readonly socket: MessageSocket,
    private readonly name: string,
  ) {}

  /** Null when the kernel has no family of that name (its module is not loaded). */
  static async open(socket: MessageSocket, name: string): Promise<GenlChannel | null> {
    const channel = new GenlChannel(socket, name);
    return (await channel.resolve()) ? channel : null;
  }

  /**
   * Looks up the family's number, which changes when its module is reloaded. Returns false if the family does not
   * exist.
   */
  async resolve(): Promise<boolean> {
    let family = 0;
    const write: Write = (writer) => writer.text(CTRL_ATTR_FAMILY_NAME, this.name);
    await this.serialize(() => {
      this.family = GENL_ID_CTRL;
      return this.exchange(CTRL_CMD_GETFAMILY, NLM_F_ACK, write, (reader, at, end) => {
        const place = reader.find(CTRL_ATTR_FAMILY_ID, at, end);
        if (place !== 0) family = reader.u16(place);
      });
    });
    this.family = family;
    return family !== 0;
  }

  /** Sends the messages in batches and returns one result for each: 0, an errno, `NO_ANSWER` or `NOT_SENT`. */
  run<Item>(items: readonly Item[], messages: Messages<Item>): Promise<Int32Array> {
    return this.serialize(async () => {
      const results = new Int32Array(items.length).fill(NO_ANSWER);
      for (let first = 0; first < items.length;) {
        if (first > 0) await setImmediate();
        first = await this.sendBatch(items, messages, first, results);
      }
      return results;
    });
  }

  /** Sends one request and reads its reply. Returns an errno, or 0. */
  request({ command, write }: Request, read: Read): Promise<number> {
    return this.serialize(() => this.exchange(command, NLM_F_ACK, write, read));
  }

  /**
   * Reads a list from the kernel. The dump is retried if the list changes meanwhile, and `begin` is called before each
   * attempt.
   */
  dump(command: number, read: Read, { write = nothing, begin = (): void => undefined } = {}): Promise<number> {
    return this.serialize(async () => {
      for (let tries = 1; ; tries += 1) {
        begin();
        const errno = await this.exchange(command, NLM_F_DUMP, write, read);
        if (errno !== NO_ANSWER) return errno;
        if (tries === DUMP_TRIES) {
          throw new DomainError(
            'command-failed',
            'The IPVS table changed while it was read, or the kernel did not answer.',
          );
        }
      }
    });
  }

  private serialize<T>(work: () => Promise<T>): Promise<T> {
    const result = this.busy.then(work);
    this.busy = result.catch(() => undefined);
    return result;
  }

  /**
   * Sends one batch, in which only the last message requests an acknowledgement. The kernel replies to an earlier
   * message only if it rejects that message, and sends such replies before it handles the last message
   * (netlink_rcv_skb() in net/netlink/af_netlink.c).
   */
  private async sendBatch<Item>(
    items: readonly Item[],
    messages: Messages<Item>,
    first: number,
    results: Int32Array,
  ): Promise<number> {
    const { writer } = this;
    const base = this.sequence;
    writer.reset();
    let next = first;
    let last = -1;
    for (
      let item = items[next];
      item !== undefined && next - first < TOGETHER && !writer.isFull;
      item = items[++next]
    ) {
      writer.begin(this.family, NLM_F_REQUEST, base + next - first, messages.commandOf(item));
      try {
        messages.write(writer, item);
        writer.end();
        last = next;
      } catch {
        writer.abandon();
        results[next] = NOT_SENT;
      }
    }
    this.sequence = nextSequence(base + next - first);
    if (last < 0) return next;
    writer.askForAnswer();
    this.socket.send(writer.bytes, writer.length);
    if (await this.isAnswered(base, first, last, results)) {
      for (let at = first; at < last; at += 1) if (results[at] === NO_ANSWER) results[at] = 0;
    }
    return next;
  }

  /**
   * Collects the replies to a batch. Returns false if replies may have been lost, including the final acknowledgement.
   */
  private async isAnswered(base: number, first: number, last: number, results: Int32Array): Promise<boolean> {
    const { answers } = this.socket;
    for (;;) {
      const count = await this.pollReceive(() => this.socket.receiveAnswers());
      if (count === 0) return false;
      for (let answer = 0; answer < count; answer += 1) {
        const at = first + (answers[answer * 2] ?? 0) - base;
        if (at >= first && at <= last) results[at] = -(answers[answer * 2 + 1] ?? 0);
      }
      if (results[last] !== NO_ANSWER) return true;
    }
  }

  private async exchange(command: number, flags: number, write: Write, read: Read): Promise<number> {
    const { writer, reader } = this;
    const sequence = this.sequence;
    this.sequence = nextSequence(sequence + 1);
    writer.reset();
    writer.begin(this.family, NLM_F_REQUEST | flags, sequence, command);
    write(writer);
    writer.end();
    this.socket.send(writer.bytes, writer.length);
    let isInterrupted = false;
    for (;;) {
      const length = await this.pollReceive(() => this.socket.receive(reader.bytes));
      if (length === 0) return NO_ANSWER;
      for (let at = 0; at + HEADER_BYTES <= length; at += aligned(reader.u32(at))) {
        if (reader.u32(at + 8) !== sequence) continue;
        const kind = reader.u32(at + 4);
        isInterrupted ||= ((kind >>> 16) & NLM_F_DUMP_INTR) !== 0;
        const type = kind & 0xffff;
        if (type === NLMSG_ERROR || type === NLMSG_DONE) {
          const errno = -(reader.u32(at + HEADER_BYTES) | 0);
          return errno === 0 && isInterrupted ? NO_ANSWER : errno;
        }
        read(reader, at + GENERIC_HEADER_BYTES, Math.min(at + reader.u32(at), length));
      }
    }
  }

  /** Polls `receive` until it returns something. Returns 0 if the replies were dropped or never sent. */
  private async pollReceive(receive: () => number): Promise<number> {
    const deadline = performance.now() + PATIENCE_MS;
    for (;;) {
      let received: number;
      try {
        received = receive();
      } catch (error) {
        if ((error as NodeJS.ErrnoException).code === 'ENOBUFS') return 0;
        throw error;
      }
      if (received > 0) return received;
      if (performance.now() > deadline) return 0;
      await setTimeout(POLL_MS);
    }
  }
}

/**
 * Rounds a message length up to a multiple of four. The result is at least the size of a header, so that a corrupt
 * length cannot cause an endless loop.
 */
const aligned = (length: number): number => Math.max((length + 3) & ~3, HEADER_BYTES);
const nextSequence = (sequence: number): number => (sequence > 0x7fff_0000 ? 1 : sequence);
