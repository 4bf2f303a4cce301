import { readlink } from 'node:fs/promises';
import { dirname } from 'node:path';
import { createInterface } from 'node:readline';
import type { Readable } from 'node:stream';
import { text } from 'node:stream/consumers';
import {
  type CommandPayload,
  MAIL_ANSWER_MAX,
  MAIL_QUEUE_OWNER,
  type MailQueueAnswer,
  type MailSection,
  MESSAGE_MAX_MEGABYTES,
  type QueuedMessage,
} from '#libs/contracts';
import { DomainError } from '#libs/errors';
import { type CommandRunner, pipeProgram } from '#libs/host';
import { domainOf, type MailPlaces, mailPathsOf, QUEUE_DIRECTORIES, readQueueLine } from '#libs/mail';
import { oneLine } from '../shared/one-line.js';
import { replaceLink } from '../shared/run-files.js';
import { asSiteUser } from '../shared/site-user.js';
import { measureFreeBytes } from './free-space.js';
import type { MailHost } from './mail-directories.js';

/** The store may be in a failover of its own. */
const STORE_MS = 120_000;
const MOVE_MS = 45_000;
const LIST_MS = 25_000;
/** How far ahead the files of a queue may be dated. Postfix postpones a deferred message by at most 4000 seconds. */
const AHEAD_MAX_SECONDS = { incoming: 60, deferred: 4060 };

/** Postfix's queue, whose messages are on a store, so that the next holder of the role delivers them. */
export class MailQueue {
  private readonly configuration: readonly string[];

  constructor(
    private readonly places: MailPlaces,
    private readonly host: MailHost,
    private readonly runner: CommandRunner,
  ) {
    this.configuration = ['-c', mailPathsOf(places).postfix];
  }

  /** Links this node's Postfix to the queue, and removes what the last holder has left half-written. */
  async attach({ store, queueUid: uid }: Pick<MailSection, 'store' | 'queueUid'>): Promise<void> {
    const home = this.homeOn(store);
    if (store.isOutside) await this.host.makeExternalDirectory(uid, home);
    const directories = QUEUE_DIRECTORIES.map((part) => `${home}/${part}`);
    await asSiteUser(uid)('/usr/bin/mkdir', ['-p', '-m', '0700', ...directories], {
      signal: AbortSignal.timeout(STORE_MS),
    });
    const former = await readlink(`${mailPathsOf(this.places).spool}/active`).then(dirname, () => home);
    // The queue must also be able to leave a store that is lost.
    if (former !== home) await moveMessages(uid, former, home).catch(() => undefined);
    for (const part of QUEUE_DIRECTORIES)
      await replaceLink(`${mailPathsOf(this.places).spool}/${part}`, `${home}/${part}`);
    const args = ['-c', mailPathsOf(this.places).postsuper];
    await this.runner.run({ program: 'postsuper', args, timeoutMs: STORE_MS });
  }

  /** Lists the first messages, and counts as many as it can in the time. */
  async list(onMessage?: (message: QueuedMessage) => void): Promise<MailQueueAnswer> {
    const answer: MailQueueAnswer = { total: 0, messages: [] };
    const output = async (lines: Readable): Promise<void> => {
      for await (const line of createInterface({ input: lines })) {
        answer.total += 1;
        onMessage?.(readQueueLine(line));
        if (answer.total <= MAIL_ANSWER_MAX) answer.messages.push(toSafeMessage(readQueueLine(line)));
      }
    };
    const args = [...this.configuration, '-j'];
    const signal = AbortSignal.timeout(LIST_MS);
    await pipeProgram({ program: '/usr/sbin/postqueue', args, output, signal }).catch((error: unknown) => {
      if (!signal.aborted || answer.total <= MAIL_ANSWER_MAX) throw error;
    });
    return answer;
  }

  /** Counts the messages, and adds up their sizes by the domains of their recipients. */
  async measure(): Promise<{ readonly total: number; readonly bytesByDomain: ReadonlyMap<string, number> }> {
    const bytesByDomain = new Map<string, number>();
    const { total } = await this.list(({ recipients, sizeBytes }) => {
      for (const domain of recipients.map((address) => domainOf(address.toLowerCase())))
        bytesByDomain.set(domain, (bytesByDomain.get(domain) ?? 0) + sizeBytes);
    });
    return { total, bytesByDomain };
  }

  async hasSpace({ store, queueUid }: Pick<MailSection, 'store' | 'queueUid'>): Promise<boolean> {
    const [freeBytes = 0] = (await measureFreeBytes(queueUid, [this.homeOn(store)])).values();
    return freeBytes >= MESSAGE_MAX_MEGABYTES * 2 ** 20;
  }

  /**
   * Postfix skips a message until the modification time of its file. If the clock of this node or of the store's node
   * was an hour ahead when a message arrived, the message would wait for an hour.
   */
  async flushIfPostdated({ store, queueUid }: Pick<MailSection, 'store' | 'queueUid'>): Promise<void> {
    for (const [part, seconds] of Object.entries(AHEAD_MAX_SECONDS)) {
      const tests = ['-ignore_readdir_race', '-type', 'f', '-newermt', `${seconds} seconds`];
      let found = '';
      await asSiteUser(queueUid)('/usr/bin/find', [`${this.homeOn(store)}/${part}`, ...tests, '-print', '-quit'], {
        output: async (stream) => void (found = await text(stream)),
        signal: AbortSignal.timeout(LIST_MS),
      });
      if (found !== '') return this.change({ action: 'retry', queueId: null });
    }
  }

  async change({ action, queueId }: CommandPayload<'mail.change-queue'>): Promise<void> {
    const run = (program: string, ...args: string[]): Promise<{ readonly stderr: string }> =>
      this.runner.run({ program, args: [...this.configuration, ...args], timeoutMs: LIST_MS });
    if (action === 'retry') await run('postqueue', ...(queueId === null ? ['-f'] : ['-i', queueId]));
    else {
      const before = await this.list();
      const isListed = before.messages.some((message) => message.queueId === queueId);
      if (!isListed && before.total === before.messages.length)
        throw new DomainError('not-found', `The queue has no message ${queueId}.`);
      await run('postsuper', '-d', queueId);
    }
  }

  private homeOn(store: MailSection['store']): string {
    return `${this.places.stores}/${store.name}/${MAIL_QUEUE_OWNER}`;
  }
}

/** Takes the messages along that arrived while the store of the queue was changed. Postfix never sees half a copy. */
async function moveMessages(uid: number, from: string, to: string): Promise<void> {
  const signal = AbortSignal.timeout(MOVE_MS);
  const run = (program: string, ...args: string[]): Promise<void> =>
    asSiteUser(uid)('/usr/bin/env', ['-C', '/', program, ...args], { signal });
  const [sources, staging] = [QUEUE_DIRECTORIES.map((part) => `${from}/${part}`), `${to}/arriving`];
  await run('rm', '-rf', staging);
  await run('mkdir', staging);
  await run('cp', '-a', ...sources, staging);
  await run('sync', '--file-system', staging);
  await run('cp', '-alf', ...QUEUE_DIRECTORIES.map((part) => `${staging}/${part}`), to);
  await run('rm', '-rf', staging);
  await run('sync', '--file-system', to);
  await run('find', ...sources, '-type', 'f', '-delete');
}

const toSafeMessage = ({ sender, recipients, reason, ...message }: QueuedMessage): QueuedMessage => ({
  ...message,
  sender: oneLine(sender, 100),
  recipients: recipients.map((address) => oneLine(address, 100)),
  reason: oneLine(reason, 300),
});
