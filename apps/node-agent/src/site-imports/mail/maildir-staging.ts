import { relative } from 'node:path';
import { Readable } from 'node:stream';
import { buffer, text } from 'node:stream/consumers';
import { DomainError } from '#libs/errors';
import { embedFile } from '#libs/host';
import { domainOf, localPartOf, mailboxHomeOf, type MailSite } from '#libs/mail';
import { asSiteUser, type RunAsSite } from '../../shared/site-user.js';

const MERGE_SCRIPT = embedFile(import.meta.url, './maildir-merge.pl');

/** A message on the other server. With an empty `file`, it stands for a mail directory, which may have no messages. */
export interface SourceMessage {
  readonly address: string;
  /** The name of its directory in a Maildir, or an empty text for INBOX. */
  readonly folder: string;
  /** The name of its file in a Maildir, which ends with its flags. */
  readonly file: string;
  /** `UIDVALIDITY:UID:TIME`, or an empty text if that is not known yet. */
  readonly identity: string;
}

/**
 * Messages are first written to a directory beside the mailboxes, and then moved into them. So no mailbox ever has half
 * a message, and Dovecot can go on serving it. Everything runs as the site's user.
 */
export class MaildirStaging {
  readonly run: RunAsSite;
  readonly directory: string;
  private readonly root: string;
  private readonly homes: readonly string[];

  /** `generations` is by address, and may lack the mailboxes that are the first at theirs. */
  constructor(site: MailSite, generations: Readonly<Record<string, number>>) {
    this.run = asSiteUser(site.uid);
    this.root = `${site.directory}/mail`;
    this.directory = `${this.root}/.import`;
    this.homes = Object.entries(generations).flatMap(([address, generation]) => [
      mailboxPathOf(address),
      relative(this.root, mailboxHomeOf(site.directory, address, generation)),
    ]);
  }

  pathOf(address: string, folder: string): string {
    return `${this.directory}/${mailboxPathOf(address)}/${folder}`;
  }

  /** Creates the mail directories for these messages. Returns a function that says by its position whether one is needed. */
  async select(messages: Iterable<SourceMessage> | AsyncIterable<SourceMessage>): Promise<(index: number) => boolean> {
    let [answer, count] = [Buffer.alloc(0) as Buffer, 0];
    async function* renderLines(): AsyncGenerator<string> {
      for await (const { address, folder, file, identity } of messages) {
        count += 1;
        yield `${mailboxPathOf(address)}\t${folder}\t${file}\t${identity}\n`;
      }
    }
    await this.run('/usr/bin/perl', ['-e', MERGE_SCRIPT, 'select', this.root, this.directory, ...this.homes], {
      input: Readable.from(renderLines()),
      output: async (from) => void (answer = await buffer(from)),
    });
    if (answer.length !== count) throw new DomainError('command-failed', 'The mailboxes could not be compared.');
    return (index) => answer.toString('latin1', index, index + 1) === '1';
  }

  /** Moves what has been staged into the mailboxes, and returns the number of added messages. */
  async merge(): Promise<number> {
    let printed = '';
    // Without this, a power cut could leave empty files of messages that count as imported.
    await this.run('/usr/bin/sync', ['-f', this.directory]);
    await this.run('/usr/bin/perl', ['-e', MERGE_SCRIPT, 'merge', this.root, this.directory, ...this.homes], {
      output: async (from) => void (printed = await text(from)),
    });
    return Number(printed);
  }

  /** Drops what has been staged for one mailbox. */
  discard(address: string): Promise<void> {
    return this.run('/usr/bin/rm', ['-rf', `${this.directory}/${mailboxPathOf(address)}`]);
  }

  clear(): Promise<void> {
    return this.run('/usr/bin/rm', ['-rf', this.directory]);
  }
}

const mailboxPathOf = (address: string): string => `${domainOf(address)}/${localPartOf(address)}`;
