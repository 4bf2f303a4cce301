import { execFileSync, spawn } from 'node:child_process';
import { once } from 'node:events';
import { existsSync } from 'node:fs';
import { chmod, link, mkdir, readdir, readFile, rename, rm, truncate, utimes, writeFile } from 'node:fs/promises';
import { type AddressInfo, createServer } from 'node:net';
import { dirname } from 'node:path';
import { gzipSync } from 'node:zlib';
import { afterAll, beforeAll, describe, expect, it, onTestFinished, vi } from 'vitest';
import { type ImapFetch, imapFetch, MAIL_PORTS } from '#libs/contracts';
import { messageOf } from '#libs/errors';
import { mailPathsOf } from '#libs/mail';
import { hashPassword } from '#libs/uploads';
import { ADDRESSES } from '../../testing/mail-world.js';
import { append, DOMAIN, MailboxRig, PASSWORD } from '../../testing/mailbox-rig.js';
import { ImapSource } from './imap-source.js';
import { MaildirStaging } from './maildir-staging.js';

const VALIDITY = '1500000000';
const SEEN = String.raw`\Seen`;

describe.runIf(process.getuid?.() === 0)('imports of mail', { timeout: 480_000 }, () => {
  let rig: MailboxRig;

  const listSubjects = async (name: string, folder?: string) =>
    (await rig.listMessages(name, folder)).slice(1).map((line) => line.replace(/^\d+ /, ''));

  const erase = (name: string) =>
    rig.mail.commands['mail.erase-mailbox']({ siteId: rig.site.id, address: `${name}@${DOMAIN}` });

  /** Writes a message without a UID, which has arrived at a fixed time. */
  async function writeMessage(maildir: string, index: number, content: string | Buffer, mode = 0o644): Promise<void> {
    const path = `${maildir}/cur/${index}.M1P1.old:2,`;
    await mkdir(dirname(path), { recursive: true });
    await writeFile(path, content, { mode });
    await utimes(path, 1e9, 1e9);
  }

  beforeAll(async () => {
    rig = await MailboxRig.start(58_421);
  }, 240_000);
  afterAll(() => rig.mail.close());

  describe.each(['directory', 'archive'] as const)('from the backup of a cPanel account, as a %s', (form) => {
    const name = `from-${form}`;
    const top = () => `${rig.mail.root}/imports/${form}`;
    const inBackup = (path: string) => `${top()}/homedir/mail/${DOMAIN}/${name}/${path}`;
    const source = form === 'directory' ? form : `${form}.tar.gz`;
    const order = () => ({ source, siteId: rig.site.id, addresses: [`${name}@${DOMAIN}`] });
    let uidList = '';

    async function write(files: Readonly<Record<string, string | Buffer>>): Promise<void> {
      for (const [path, content] of Object.entries(files)) {
        await mkdir(dirname(inBackup(path)), { recursive: true });
        await writeFile(inBackup(path), content);
      }
    }
    async function addToInbox(uid: number, subject: string): Promise<void> {
      uidList += `${uid} :${uid}.M1P1.old\n`;
      const header = `3 V${VALIDITY} N${uid + 1} G0123456789abcdef0123456789abcdef\n`;
      await write({ [`cur/${uid}.M1P1.old:2,`]: `Subject: ${subject}\n\nHi\n`, 'dovecot-uidlist': header + uidList });
    }
    function pack(): void {
      if (form === 'archive')
        execFileSync('tar', ['--sort=name', '-czf', `${top()}.tar.gz`, '-C', dirname(top()), form]);
    }
    async function importBackup(): Promise<number> {
      pack();
      return (await rig.mail.commands['mail.import-cpanel'](order())).messageCount;
    }

    it('copies the messages before the node knows the mailbox, and then only the new ones', async () => {
      await addToInbox(3, 'three');
      await addToInbox(7, 'seven');
      await write({
        '.Projects.A b/cur/1.M2P1.old,S=20,W=23:2,Sb': gzipSync('Subject: packed\n\nHi\n'),
        '.Projects.A b/dovecot-keywords': '0 unused\n1 $label1\n',
        '.Projects.A b/dovecot-uidlist': '1 1400000000 6\n5 1.M2P1.old,S=20,W=23\n',
        '.Empty/cur/.keep/x': '',
        subscriptions: 'V\t2\n\nProjects\tA b\n',
        'dovecot.index.log': 'outdated',
      });
      await rm(inBackup('.Empty/cur/.keep'), { recursive: true });
      expect(await importBackup()).toBe(3);
      await addToInbox(12, 'twelve');
      await rename(inBackup('cur/3.M1P1.old:2,'), inBackup('cur/3.M1P1.old:2,S'));
      expect([await importBackup(), await importBackup()]).toEqual([1, 0]);
    });

    it('shows clients the folders, UIDs and UIDLs that they know', async () => {
      await rig.setMailboxes({ [name]: { layout: 'cpanel' } });
      expect(await rig.listMessages(name)).toEqual([VALIDITY, `3 three ${SEEN}`, '7 seven', '12 twelve']);
      expect(await rig.listMessages(name, 'INBOX.Projects.A b')).toEqual(['1400000000', `5 packed ${SEEN} $label1`]);
      expect(await rig.listUidls(name)).toEqual([3, 7, 12].map((uid) => `UID${uid}-${VALIDITY}`));
      expect(await rig.listFolders(name)).toContain('INBOX.Empty');
      expect(await rig.listFolders(name, 'LSUB')).toContain('INBOX.Projects.A b');
    });

    it('keeps what has happened here, and gives no UID to two messages', async () => {
      await rig.imap(name, append('INBOX', 'arrived here'), 'SELECT INBOX', String.raw`UID STORE 7 +FLAGS \Deleted`, 'EXPUNGE', String.raw`UID STORE 12 +FLAGS \Flagged`); // prettier-ignore
      await addToInbox(13, 'arrived there');
      await rename(inBackup('cur/12.M1P1.old:2,'), inBackup('cur/12.M1P1.old:2,S'));
      await rm(inBackup('cur/3.M1P1.old:2,S'));
      await mkdir(inBackup('.later/cur'), { recursive: true });
      await link(
        inBackup('.Projects.A b/cur/1.M2P1.old,S=20,W=23:2,Sb'),
        inBackup('.later/cur/2.M2P1.old,S=20,W=23:2,'),
      );
      expect(await importBackup()).toBe(2);
      expect(await rig.listMessages(name)).toEqual([
        VALIDITY,
        `3 three ${SEEN}`,
        String.raw`12 twelve \Flagged \Seen`,
        '100013 arrived here',
        '100014 arrived there',
      ]);
      expect(await rig.listUidls(name)).toEqual([3, 12, 100_013, 13].map((uid) => `UID${uid}-${VALIDITY}`));
      expect(await listSubjects(name, 'INBOX.later')).toEqual(['packed']);
      expect(await rig.listFolders(name, 'LSUB')).toContain('INBOX.later');
    });

    if (form === 'archive') {
      it('adds nothing from a truncated archive', async () => {
        await addToInbox(14, 'cut off');
        pack();
        await truncate(`${top()}.tar.gz`, (await readFile(`${top()}.tar.gz`)).length - 60);
        await expect(rig.mail.commands['mail.import-cpanel'](order())).rejects.toThrow(
          /unexpected end|Unexpected EOF/i,
        );
        expect(await listSubjects(name)).not.toContain('cut off');
      });
    }

    if (form === 'directory') {
      it('keeps the UIDs if a message has arrived before the first import', async () => {
        await rig.setMailboxes({ early: { layout: 'cpanel' } });
        await rig.imap('early', append('INBOX', 'early bird'));
        execFileSync('cp', ['-a', inBackup(''), inBackup('../early')]);
        await rig.mail.commands['mail.import-cpanel']({ ...order(), addresses: [`early@${DOMAIN}`] });
        expect(await rig.listMessages('early')).toEqual([
          VALIDITY,
          '7 seven',
          `12 twelve ${SEEN}`,
          '13 arrived there',
          '100014 early bird',
        ]);
      });
    }
  });

  it('fails on a full disk, leaves no part of a message, and continues later', async () => {
    const home = dirname(rig.maildirOf('tight'));
    const [mail, backup] = [dirname(dirname(home)), `${rig.mail.root}/imports/tight/homedir/mail/${DOMAIN}/tight/cur`];
    await mkdir(backup, { recursive: true });
    await writeFile(`${backup}/1.M1P1.old:2,`, `Subject: large\n\n${'x'.repeat(200_000)}\n`);
    const order = { source: 'tight', siteId: rig.site.id, addresses: [`tight@${DOMAIN}`] };
    execFileSync('mount', ['-t', 'tmpfs', '-o', `size=64k,uid=${rig.site.uid}`, 'site', mail]);
    try {
      await expect(rig.mail.commands['mail.import-cpanel'](order)).rejects.toThrow(/No space left|Wrote only/);
      expect(await readdir(mail)).toEqual([]);
    } finally {
      execFileSync('umount', ['--lazy', mail]);
    }
    expect(await rig.mail.commands['mail.import-cpanel'](order)).toEqual({ mailboxCount: 1, messageCount: 1 });
  });

  it('gives a mailbox that is removed meanwhile nothing from a backup, and does not erase it until the end', async () => {
    const names = ['leaving', 'staying'];
    await rig.setMailboxes({ leaving: {}, staying: {} });
    for (const name of names)
      await writeMessage(`${rig.mail.root}/imports/two/homedir/mail/${DOMAIN}/${name}`, 1, 'Subject: private\n\nHi\n');
    let refusal: unknown;
    const select = vi.spyOn(MaildirStaging.prototype, 'select');
    select.mockImplementationOnce(async function (this: MaildirStaging, messages) {
      select.mockRestore();
      await rig.setMailboxes({ leaving: null });
      refusal = await erase('leaving').catch(messageOf);
      return this.select(messages);
    });
    const order = { source: 'two', siteId: rig.site.id, addresses: names.map((name) => `${name}@${DOMAIN}`) };
    await rig.mail.commands['mail.import-cpanel'](order);
    expect(names.map((name) => existsSync(rig.maildirOf(name)))).toEqual([false, true]);
    expect(refusal).toContain('still being copied');
    expect(await erase('leaving')).toEqual({});
  });

  it("copies a backup into the mailbox's generation, also before the node knows the mailbox", async () => {
    const address = `second@${DOMAIN}`;
    await writeMessage(`${rig.mail.root}/imports/again/homedir/mail/${DOMAIN}/second`, 1, 'Subject: new\n\nHi\n');
    const order = { source: 'again', siteId: rig.site.id, addresses: [address], generations: { [address]: 2 } };
    await rig.mail.commands['mail.import-cpanel'](order);
    await rig.setMailboxes({ second: { generation: 2 } });
    expect([await listSubjects('second'), existsSync(rig.maildirOf('second'))]).toEqual([['new'], false]);
  });

  describe('from an IMAP server', () => {
    const ODD_PASSWORD = ` <"50%u" $HOME \\ #ü %{user} `;
    const lines: string[] = [];
    /** The connection breaks when the other server has sent this many bytes. */
    let breaksAfterBytes = Infinity;
    let sentBytes = 0;

    /** The other server is the rig's own, which a port on this host leads to. */
    async function openPort(target: number): Promise<number> {
      const script = `const server = require('net').connect(${target}, '${ADDRESSES.mail}').on('close', () => process.exit());
        process.stdin.pipe(server).pipe(process.stdout)`;
      const listener = createServer((client) => {
        const relay = spawn('ip', ['netns', 'exec', rig.mail.world.outside, process.execPath, '-e', script]);
        client.pipe(relay.stdin.on('error', () => undefined));
        relay.stdout.on('data', (chunk: Buffer) =>
          (sentBytes += chunk.length) > breaksAfterBytes ? client.destroy() : client.write(chunk),
        );
        relay.on('close', () => client.end());
        client.on('error', () => undefined).on('close', () => relay.kill());
      }).listen(0, '127.0.0.1');
      onTestFinished(() => void listener.close());
      await once(listener, 'listening');
      return (listener.address() as AddressInfo).port;
    }

    async function fetch(
      pairs: readonly (readonly [from: string, to: string, password?: string])[],
      change: Partial<ImapFetch> = {},
    ) {
      [sentBytes, lines.length] = [0, 0];
      const order = imapFetch.parse({
        siteId: rig.site.id,
        host: 'localhost',
        port: await openPort(change.encryption === 'starttls' ? MAIL_PORTS.imap : MAIL_PORTS.imaps),
        encryption: 'tls',
        caPem: rig.section.certificate.certificatePem,
        skippedFolders: [],
        addresses: pairs.map(([, to]) => `${to}@${DOMAIN}`),
        credentials: JSON.stringify(
          pairs.map(([from, , password = PASSWORD]) => ({ user: `${from}@${DOMAIN}`, password })),
        ),
        ...change,
      });
      const context = {
        commandId: rig.site.id,
        origin: {},
        progress: (_percent: number, line: string) => void lines.push(line),
      };
      return (await rig.mail.commands['mail.fetch-imap'](order, context)).messageCount;
    }

    beforeAll(async () => {
      const odd = { passwordHash: await hashPassword(ODD_PASSWORD) };
      await rig.setMailboxes({
        old: { layout: 'slashes' },
        new: { layout: 'slashes' },
        dotted: {},
        odd,
        copy: {},
        large: {},
        resumed: {},
      });
      const folders = ['example.com/Entw&APw-rfe', '100%', '100% sure', '~a R&-D', '-x', 'All Mail'];
      await rig.imap(
        'old',
        ...['deleted', 'unread'].map((subject) => append('INBOX', subject)),
        append('INBOX', 'read', `${SEEN} Work`, 'A form feed\r\n\f\r\nuid: 9\r\nand no end of line: é'),
        'SELECT INBOX',
        String.raw`STORE 1 +FLAGS \Deleted`,
        'EXPUNGE',
        ...folders.flatMap((folder) => [`CREATE "${folder}"`, append(folder, folder)]),
        'CREATE Empty',
      );
    });

    it('copies folders, flags, dates and UIDs, and changes nothing there', async () => {
      const readTexts = async (name: string) =>
        (await rig.imap(name, 'EXAMINE INBOX', 'FETCH 1:* (INTERNALDATE RFC822.SIZE BODY.PEEK[])')).match(
          /\* 1 FETCH[^]*(?=a OK)/,
        )?.[0];
      expect(await fetch([['old', 'new']], { skippedFolders: ['All Mail'] })).toBe(7);
      expect(lines.at(-1)).toBe(`new@${DOMAIN} got 7 new messages, and is complete`);
      const folders = (await rig.listFolders('old')).filter((folder) => folder !== 'All Mail');
      expect(await rig.listFolders('new')).toEqual(folders);
      expect(await rig.listFolders('new', 'LSUB')).toEqual(folders.filter((folder) => folder !== 'INBOX'));
      for (const folder of folders)
        expect(await rig.listMessages('new', folder)).toEqual(await rig.listMessages('old', folder));
      expect(await listSubjects('old')).toEqual(['unread', `read ${SEEN} Work`]);
      expect(await readTexts('new')).toBe((await readTexts('old')) ?? 'nothing');
    });

    it('copies only what is new in a second pass, and loses nothing that has arrived here', async () => {
      await rig.imap(
        'new',
        append('INBOX', 'arrived here'),
        'SELECT -x',
        String.raw`STORE 1 +FLAGS \Deleted`,
        'EXPUNGE',
      );
      await rig.imap('old', append('INBOX', 'arrived there'), 'SELECT INBOX', `UID STORE 2 +FLAGS ${SEEN}`, String.raw`UID STORE 3 +FLAGS \Deleted`, 'EXPUNGE'); // prettier-ignore
      expect(await fetch([['old', 'new']], { skippedFolders: ['All Mail'], encryption: 'starttls' })).toBe(1);
      expect(await listSubjects('new')).toEqual([
        `unread ${SEEN}`,
        `read ${SEEN} Work`,
        'arrived here',
        'arrived there',
      ]);
      expect(await listSubjects('new', '-x')).toEqual([]);
    });

    it.each(['dots', 'slashes', 'cpanel'] as const)(
      'brings folders whose names end with dots into the layout %s',
      async (layout) => {
        const [from, to] = [`dots-for-${layout}`, `dots-in-${layout}`];
        const folders = ['Customer K.', 'Customer K', 'Later...', 'Offers/No. 7', '.NET'];
        await rig.setMailboxes({ [from]: { layout: 'slashes' }, [to]: { layout } });
        await rig.imap(from, ...folders.flatMap((folder) => [`CREATE "${folder}"`, append(folder, folder)]));
        expect(await fetch([[from, to]])).toBe(folders.length);
        const subjects: string[] = [];
        for (const folder of await rig.listFolders(to)) subjects.push(...(await listSubjects(to, folder)));
        expect(subjects.toSorted()).toEqual(folders.toSorted());
      },
    );

    it('adds no message that a client or a backup has already brought', async () => {
      const backup = `${rig.mail.root}/imports/both/homedir/mail/${DOMAIN}`;
      await mkdir(backup, { recursive: true });
      execFileSync('cp', ['-a', rig.maildirOf('from-directory'), `${backup}/copy`]);
      await rig.mail.commands['mail.import-cpanel']({
        source: 'both',
        siteId: rig.site.id,
        addresses: [`copy@${DOMAIN}`],
      });
      const dated = (folder: string) => append(folder, 'dragged').replace(' {', ' "01-Feb-2020 10:00:00 +0000" {');
      await rig.imap('from-directory', dated('INBOX.Sent'), append('INBOX.Sent', 'only there'));
      await rig.imap('copy', dated('Sent'));
      expect(await fetch([['from-directory', 'copy']])).toBe(1);
      expect(await listSubjects('copy', 'Sent')).toEqual(['dragged', 'only there']);
    });

    it('recognizes a message that a backup has brought compressed', async () => {
      await rig.setMailboxes({ plain: {}, packed: {} });
      const backup = `${rig.mail.root}/imports/packed/homedir/mail/${DOMAIN}/packed`;
      const same = `Subject: same\n\n${'a long text\n'.repeat(20_000)}`;
      await writeMessage(backup, 1, gzipSync(same));
      const order = { source: 'packed', siteId: rig.site.id, addresses: [`packed@${DOMAIN}`] };
      await rig.mail.commands['mail.import-cpanel'](order);
      await rig.imap('plain', 'SELECT INBOX');
      await writeMessage(rig.maildirOf('plain'), 1, `${same}and more\n`);
      await writeMessage(rig.maildirOf('plain'), 2, same);
      expect(await fetch([['plain', 'packed']])).toBe(1);
      const sizes = (await rig.imap('packed', 'EXAMINE INBOX', 'FETCH 1:* RFC822.SIZE')).match(/SIZE \d+/g);
      expect(sizes?.sort()).toEqual(['SIZE 260017', 'SIZE 260027']);
    });

    it('keeps the name of a folder below INBOX when the other server gets a folder beside INBOX', async () => {
      await rig.setMailboxes({ nested: { layout: 'slashes' }, steady: {} });
      await rig.imap('nested', 'CREATE INBOX/Work', append('INBOX/Work', 'filed'));
      // The rig's server always has Sent and some others.
      const list = vi.spyOn(ImapSource.prototype, 'listFolders');
      list.mockImplementationOnce(async function (this: ImapSource) {
        list.mockRestore();
        return (await this.listFolders()).filter(({ name }) => name.startsWith('INBOX'));
      });
      expect([await fetch([['nested', 'steady']]), await fetch([['nested', 'steady']])]).toEqual([1, 0]);
      expect(await listSubjects('steady', 'INBOX.Work')).toEqual(['filed']);
    });

    it.each(['tls', 'starttls'] as const)(
      'drops the prefix INBOX in spite of a shared folder, by %s',
      async (encryption) => {
        const [from, to] = [`prefixed-${encryption}`, `moved-${encryption}`];
        await rig.setMailboxes({ [from]: { layout: 'cpanel' }, [to]: { layout: 'cpanel' } });
        await rig.imap(from, append('INBOX.Sent', 'sent'));
        await rig.setMailboxes({ [from]: { layout: 'cpanel', passwordHash: await hashPassword(ODD_PASSWORD) } });
        // The rig's server has no shared namespace.
        const list = vi.spyOn(ImapSource.prototype, 'listFolders');
        list.mockImplementationOnce(async function (this: ImapSource) {
          list.mockRestore();
          return [...(await this.listFolders()), { name: 'shared', messageCount: 0, uidValidity: 1, uidNext: 1 }];
        });
        await fetch([[from, to, ODD_PASSWORD]], { encryption, skippedFolders: ['shared'] });
        expect(await listSubjects(to, 'INBOX.Sent')).toEqual(['sent']);
      },
    );

    it('adds nothing to a mailbox that is removed meanwhile, and does not erase it until the end', async () => {
      await rig.setMailboxes({ former: {}, gone: {}, next: {} });
      await rig.imap('former', append('INBOX', 'private'));
      let refusal: unknown;
      const download = vi.spyOn(ImapSource.prototype, 'fetchMessages');
      download.mockImplementationOnce(async function (this: ImapSource, ...args) {
        download.mockRestore();
        await rig.setMailboxes({ gone: null });
        refusal = await erase('gone').catch(messageOf);
        return this.fetchMessages(...args);
      });
      const fetching = fetch([['former', 'gone'], ['former', 'next']]); // prettier-ignore
      await expect(fetching).rejects.toThrow(/^1 of 2 .*The mailbox was removed/);
      expect(refusal).toContain('still being copied');
      await rig.setMailboxes({ gone: {} });
      expect([await listSubjects('gone'), await listSubjects('next')]).toEqual([[], ['private']]);
    });

    it('goes on after a wrong password, and names the mailbox without showing the password', async () => {
      const failure = await fetch([
        ['old', 'copy', 'not the password'],
        ['odd', 'copy', ODD_PASSWORD],
        ['old', 'dotted'],
      ]).catch(messageOf);
      expect(failure).toMatch(/^1 of 3 mailboxes could not .* copy@shop.example: .*Authentication failed/);
      expect(`${failure} ${lines.join()}`).not.toContain('not the password');
      expect(await listSubjects('dotted', 'example.com.Entw&APw-rfe')).toHaveLength(1);
      expect(await readdir(`${rig.mail.places.run}/imap-clients`)).toEqual([]);
    });

    it.each([
      ['no CA has signed', { caPem: null }],
      ['is for another name', { host: '127.0.0.1' }],
    ])('sends no password to a server with a certificate that %s', async (_what, change) => {
      const countLogins = async () =>
        (await readFile(mailPathsOf(rig.mail.places).dovecotLog, 'utf8')).split('user=<old@').length;
      const before = await countLogins();
      await expect(fetch([['old', 'copy']], change)).rejects.toThrow(/certificate/i);
      expect(await countLogins()).toBe(before);
    });

    it('names a message that the other server cannot read, and copies the others', async () => {
      await rig.setMailboxes({ damaged: {}, rescued: {} });
      await rig.imap(
        'damaged',
        ...['first', 'second', 'third'].map((subject) => append('INBOX', subject)),
        'SELECT INBOX',
      );
      const damaged = execFileSync('grep', ['-rl', 'Subject: second', `${rig.maildirOf('damaged')}/cur`]);
      await chmod(damaged.toString().trim(), 0);
      await expect(fetch([['damaged', 'rescued']])).rejects.toThrow(/INBOX failed: The message with UID 2 could not/);
      expect(await listSubjects('rescued')).toEqual(['first', 'third']);
    });

    it('goes on after several unreadable messages or damaged folders in a row', async () => {
      await rig.setMailboxes({ rotten: {}, saved: {} });
      const folders = ['a', 'b', 'c', 'd', 'e', 'f'];
      await rig.imap(
        'rotten',
        ...['bad', 'bad', 'bad', 'bad', 'good'].map((subject) => append('INBOX', subject)),
        ...folders.flatMap((folder) => [`CREATE ${folder}`, append(folder, 'bad'), append(folder, 'good')]),
        ...['INBOX', ...folders].map((folder) => `SELECT ${folder}`),
      );
      const damaged = execFileSync('grep', ['-rl', '--include=*:2,*', 'Subject: bad', rig.maildirOf('rotten')]);
      for (const path of damaged.toString().trim().split('\n')) await chmod(path, 0);
      await expect(fetch([['rotten', 'saved']])).rejects.toThrow(/could not be copied/);
      for (const folder of ['INBOX', ...folders]) expect(await listSubjects('saved', folder)).toEqual(['good']);
    });

    it('does not try every message while the disk is full', async () => {
      await rig.setMailboxes({ bulky: {}, cramped: {} });
      await rig.imap('bulky', 'SELECT INBOX');
      for (const index of [1, 2, 3, 4]) await writeMessage(rig.maildirOf('bulky'), index, `\n${'x'.repeat(200_000)}\n`);
      const download = vi.spyOn(ImapSource.prototype, 'fetchMessages');
      onTestFinished(() => download.mockRestore());
      // The other server reads from the same site, so only the staging directory is small.
      const staging = `${dirname(dirname(dirname(rig.maildirOf('cramped'))))}/.import`;
      const clear = vi.spyOn(MaildirStaging.prototype, 'clear').mockImplementation(async () => {
        for (const name of await readdir(staging)) await rm(`${staging}/${name}`, { recursive: true });
      });
      await mkdir(staging);
      execFileSync('mount', ['-t', 'tmpfs', '-o', `size=64k,uid=${rig.site.uid}`, 'site', staging]);
      try {
        await expect(fetch([['bulky', 'cramped']])).rejects.toThrow(/No space left/);
      } finally {
        clear.mockRestore();
        execFileSync('umount', ['--lazy', staging]);
      }
      expect(download).toHaveBeenCalledTimes(1);
    });

    it('reports a broken connection, keeps the complete messages, and continues with the others', async () => {
      await rig.imap('large', 'SELECT INBOX');
      const subjects = Array.from({ length: 60 }, (_, index) => `part ${index + 10}`);
      for (const [index, subject] of subjects.entries()) {
        const path = `${rig.maildirOf('large')}/cur/${index + 10}.M1P1.old:2,`;
        await writeFile(path, `Subject: ${subject}\n\n${`${'x'.repeat(99)}\n`.repeat(500)}`, { mode: 0o644 });
        await utimes(path, 1e9 + index, 1e9 + index);
      }
      breaksAfterBytes = 2_000_000;
      await expect(fetch([['large', 'resumed']])).rejects.toThrow(/could not be fetched completely.*INBOX failed/);
      breaksAfterBytes = Infinity;
      const { length: keptCount } = await listSubjects('resumed');
      expect(keptCount).toBeGreaterThan(0);
      expect(await fetch([['large', 'resumed']])).toBe(subjects.length - keptCount);
      expect(await listSubjects('resumed')).toEqual(subjects);
      const sizes = (await rig.imap('resumed', 'EXAMINE INBOX', 'FETCH 1:* RFC822.SIZE')).match(/SIZE \d+/g);
      expect(new Set(sizes)).toEqual(new Set(['SIZE 50520']));
      await fetch([['large', 'resumed']]);
      expect(sentBytes).toBeLessThan(50_000);
    });
  });
});
