import { readFile } from 'node:fs/promises';
import { ulid } from 'ulid';
import {
  MAIL_PORTS,
  type MailSection,
  mailSection,
  type ServedMailbox,
  type ServedMailDomain,
  type ServedSite,
} from '#libs/contracts';
import { embedFile, SpawnRunner } from '#libs/host';
import { createDkimKey, mailboxHomeOf } from '#libs/mail';
import { hashPassword } from '#libs/uploads';
import { until } from '../shared/until.js';
import { MailRig, QUEUE_UID } from './mail-rig.js';
import { ADDRESSES } from './mail-world.js';

export const PASSWORD = 'correct horse';
export const DOMAIN = 'shop.example';
export const SOON = { timeout: 120_000, interval: 250 };

const DIALOGUE_SCRIPT = embedFile(import.meta.url, './mail-dialogue.py');

export const quote = (text: string): string => `"${text.replaceAll(/["\\]/g, '\\$&')}"`;

/** The IMAP command that stores a message with this subject. */
export function append(folder: string, subject: string, flags = '', body = 'Hello\r\n'): string {
  const message = `Subject: ${subject}\r\n\r\n${body}`;
  return `APPEND ${quote(folder)} (${flags}) {${Buffer.byteLength(message)}+}\r\n${message}`;
}

/** A running mail service with one site, whose mailboxes a test adds and then uses as mail clients do. */
export class MailboxRig {
  readonly site: ServedSite;
  /** Takes effect with the next change of the domain or its mailboxes. */
  siteSettings: Partial<ServedSite> = {};
  private readonly mailboxes = new Map<string, ServedMailbox>();
  private domainSettings: Partial<ServedMailDomain> = {};

  private constructor(
    readonly mail: MailRig,
    site: ServedSite,
    readonly section: MailSection,
    private readonly passwordHash: string,
    private readonly dkimKeyPem: string,
  ) {
    this.site = site;
  }

  static async start(uid: number): Promise<MailboxRig> {
    const site: ServedSite = { id: ulid(), user: 'shop', uid, store: 'main', domains: [DOMAIN], state: 'active', php: true, tls: null }; // prettier-ignore
    const mail = await MailRig.create([site], []);
    const section = mailSection.parse({
      id: ulid(),
      hostName: 'mail.hosting.example',
      address: ADDRESSES.mail,
      store: { name: 'main', isOutside: false },
      queueUid: QUEUE_UID,
      certificate: await createCertificate(mail.root, 'localhost'),
      sitesPassword: 'password-of-the-sites',
      appServerAddresses: [ADDRESSES.node],
      relay: null,
      domains: [],
    });
    const rig = new MailboxRig(
      mail,
      site,
      section,
      await hashPassword(PASSWORD),
      (await createDkimKey()).privateKeyPem,
    );
    // Another rig may be adding the same user of the queue.
    await until(() => rig.apply().then(() => mail.part.configuration.plan !== null), 30, mail.clock);
    await mail.activate();
    return rig;
  }

  /** Adds, changes or, with null, removes mailboxes. Each is named by the part of its address before the `@`. */
  async setMailboxes(changes: Readonly<Record<string, Partial<ServedMailbox> | null>>): Promise<void> {
    for (const [name, change] of Object.entries(changes)) {
      const usual = { passwordHash: this.passwordHash, quotaMegabytes: 0, recipientsPerHour: 100, reply: null };
      if (change === null) this.mailboxes.delete(name);
      else this.mailboxes.set(name, { address: `${name}@${DOMAIN}`, ...usual, ...change });
    }
    await this.apply();
    // Dovecot checks its files of accounts for changes at most once a second.
    await this.mail.clock.sleep(1100);
  }

  async setDomain(settings: Partial<ServedMailDomain>): Promise<void> {
    this.domainSettings = settings;
    await this.apply();
  }

  maildirOf(name: string): string {
    return `${mailboxHomeOf(`${this.mail.places.stores}/main/shop`, `${name}@${DOMAIN}`)}/Maildir`;
  }

  /** Logs in by IMAP, and returns the server's answers to the commands. */
  imap(name: string, ...commands: string[]): Promise<string> {
    return this.talk(MAIL_PORTS.imaps, ADDRESSES.client, [`LOGIN "${name}@${DOMAIN}" "${PASSWORD}"`, ...commands]);
  }

  async listUidls(name: string): Promise<string[]> {
    const commands = [`USER ${name}@${DOMAIN}`, `PASS ${PASSWORD}`, 'UIDL'];
    return (await this.talk(MAIL_PORTS.pop3s, ADDRESSES.client, commands)).match(/(?<=^\d+ )\S+$/gm) ?? [];
  }

  async listFolders(name: string, command: 'LIST' | 'LSUB' = 'LIST'): Promise<string[]> {
    const lines = (await this.imap(name, `${command} "" *`)).matchAll(
      /^\* L... \((?!\\Noselect).*?\) "." "?(.*?)"?$/gm,
    );
    return [...lines].map(([, folder = '']) => folder).sort();
  }

  /** Lists the messages of a mail directory as `UID SUBJECT FLAGS`, after its UIDVALIDITY. */
  async listMessages(name: string, folder = 'INBOX'): Promise<string[]> {
    const answer = await this.imap(name, `EXAMINE ${quote(folder)}`, 'UID FETCH 1:* (FLAGS BODY.PEEK[HEADER])');
    const messages = [...answer.matchAll(/FETCH \(UID (\d+) FLAGS \((.*?)\)[^]*?^Subject: (.*)/gm)];
    return [
      /UIDVALIDITY (\d+)/.exec(answer)?.[1] ?? answer,
      ...messages.map(([, uid, flags = '', subject]) =>
        `${uid} ${subject} ${flags.replace(/ ?\\Recent/, '').trim()}`.trim(),
      ),
    ];
  }

  talk(port: number, from: string, commands: readonly string[]): Promise<string> {
    const { world } = this.mail;
    const argv = ['python3', '-c', DIALOGUE_SCRIPT, ADDRESSES.mail, String(port), from, ...commands];
    return world.runClient(argv, from === ADDRESSES.node ? world.node : world.outside);
  }

  private async apply(): Promise<void> {
    const { section, site, dkimKeyPem } = this;
    const domain = { id: site.id, siteId: site.id, domain: DOMAIN, acceptsMail: true, dkimKeyPem, forwarders: [] };
    const domains = [{ ...domain, mailboxes: [...this.mailboxes.values()], ...this.domainSettings }];
    await this.mail.apply(mailSection.parse({ ...section, domains }), [{ ...site, ...this.siteSettings }]);
  }
}

/** Creates a certificate that a client accepts for this name if it trusts the file `NAME.crt` in the directory. */
export async function createCertificate(directory: string, name: string): Promise<MailSection['certificate']> {
  const [key, certificate] = [`${directory}/${name}.key`, `${directory}/${name}.crt`];
  const newKey = ['-newkey', 'ec', '-pkeyopt', 'ec_paramgen_curve:P-256', '-nodes', '-keyout', key];
  const names = ['-subj', `/CN=${name}`, '-addext', `subjectAltName=DNS:${name}`];
  await new SpawnRunner().run({ program: 'openssl', args: ['req', '-x509', ...newKey, ...names, '-out', certificate] });
  return { keyPem: await readFile(key, 'utf8'), certificatePem: await readFile(certificate, 'utf8') };
}
