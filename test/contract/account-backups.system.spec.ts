import { execFileSync } from 'node:child_process';
import { existsSync, readdirSync, readFileSync, readlinkSync, statSync } from 'node:fs';
import { chmod, mkdir, rm, symlink, truncate, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { gzipSync } from 'node:zlib';
import { afterEach, beforeEach, describe, expect, it } from 'vitest';
import { accountSiteSecrets } from '#libs/contracts';
import { createCa, hashDatabasePassword, issueServerCertificate } from '#libs/pki';
import { FORMER_PASSWORD, FormerAccount, writeFiles } from '../shared/former-account.js';
import { AccountNode, SITE_UID } from './account-node.js';

const account = new FormerAccount('acme');
const SOURCE = 'cpmove-acme.tar.gz';
let node: AccountNode;
let backup: string;

const pack = (...members: string[]) =>
  execFileSync('tar', [
    '-czf',
    join(node.imports, SOURCE),
    ...(members.length > 0 ? members : ['-C', node.directory, 'cpmove-acme']),
  ]);
const unpack = (more = {}) => (pack(), node.unpack(SOURCE, more));
const read = (path: string) => readFileSync(join(node.html, path), 'utf8');
const readSite = async (question: object) =>
  accountSiteSecrets.parse(
    await node.agent.readSite({
      importId: node.importId,
      site: 'shop',
      domains: [],
      databaseUsers: [],
      cronJobs: [],
      ...question,
    }),
  );

beforeEach(async () => {
  node = await AccountNode.create();
  backup = join(node.directory, 'cpmove-acme');
  await account.write(backup, '127.0.0.1');
  await writeFiles(
    backup,
    Object.fromEntries(
      [...account.blogs.map(({ database }) => database), 'roundcube'].map((name) => [`mysql/${name}.sql`, 'SELECT 1;']),
    ),
  );
});
afterEach(() => node.remove());

describe('the backup of a cPanel account', { timeout: 120_000 }, () => {
  it('lists a database whose dump has failed as empty, which is an obstacle', async () => {
    const names = ['acme_lost', 'acme_wp9', 'horde'];
    await writeFiles(backup, Object.fromEntries(names.map((name) => [`mysql/${name}.create`, 'CREATE DATABASE x;'])));
    expect((await unpack()).databases.filter(({ bytes }) => bytes === 0)).toEqual([{ name: 'acme_lost', bytes: 0 }]);
  });

  it('is described with each domain, its application and what that needs', async () => {
    const survey = await unpack();
    expect(survey).toMatchObject({ user: 'acme', email: 'owner@acme.example', homes: ['/home2/acme'], notes: [] });
    expect(survey.hosts).toMatchObject([
      { domains: ['acme.example'], root: 'public_html', phpVersion: '7.4', apacheReason: null, unsupported: null },
      { domains: ['acme-shop.example'], root: 'public_html/shop.example', references: ['shop-library'] },
      { domains: ['acme-news.example'], root: 'news', references: [] },
      {
        domains: ['staff.acme.example'],
        references: ['.htpasswds/public_html/staff/passwd'],
        apacheReason: expect.stringContaining('staff/.htaccess') as string,
      },
    ]);
    expect(survey.entries).toEqual(['.htpasswds', 'news', 'public_html', 'shared', 'shop-library']);
    expect(survey.applications.map(({ file, database, host }) => [file, database, host?.text])).toEqual([
      ['news/wp-config.php', 'acme_wp9', '127.0.0.1'],
      ['public_html/wp-config.php', 'acme_wp70', undefined],
      ['public_html/shop.example/wp-config.php', 'acme_wp226', undefined],
    ]);
    expect(survey.databases.map(({ name }) => name)).toEqual(['acme_wp226', 'acme_wp70', 'acme_wp9']);
    expect(survey.mail).toMatchObject([
      { domain: 'acme.example', mailboxes: 1, forwarders: 1 },
      { domain: 'acme-shop.example' },
    ]);
    expect(survey.cronJobs).toEqual([
      { path: 'public_html/shop.example', domain: null },
      { path: null, domain: 'acme-news.example' },
    ]);
    expect(JSON.stringify(survey)).not.toMatch(/former 'password|\$6\$|\*[0-9A-F]{40}|job\.php/);
  });

  it('gives the secrets of one site only, and a certificate only if browsers accept it', async () => {
    const now = new Date();
    const ca = await createCa({ clusterId: 'former', now, years: 1 });
    const issue = async (name: string, at: Date) => {
      const { keyPem, certificatePem } = await issueServerCertificate({ ...ca, dnsNames: [name], now: at, days: 30 });
      return `${keyPem}\n${certificatePem}\n${ca.caPem}`;
    };
    await writeFiles(backup, {
      'apache_tls/addon0.acme.example': await issue('acme-shop.example', now),
      'apache_tls/acme.example': await issue('acme.example', new Date(now.getTime() - 60 * 86_400_000)),
    });
    expect((await unpack()).hosts.map(({ hasCertificate }) => hasCertificate)).toEqual([false, true, false, false]);
    expect(
      await readSite({ domains: ['acme-shop.example'], databaseUsers: ['acme_shop'], cronJobs: [0] }),
    ).toMatchObject({
      users: [{ name: 'acme_shop', passwordHash: hashDatabasePassword(FORMER_PASSWORD) }],
      cronJobs: [{ command: 'cd html && php public_html/shop.example/job.php' }],
      zones: [{ domain: 'acme-shop.example' }],
      certificate: { key: expect.stringContaining('PRIVATE KEY') as string },
      passwordHash: expect.stringMatching(/^\$6\$/) as string,
    });
  });

  it("takes the password from the application if MySQL 8's hash is of no use", async () => {
    await writeFile(
      join(backup, 'mysql.sql'),
      'GRANT ALL PRIVILEGES ON `acme\\_wp226`.* TO `acme_shop`@`localhost`;\n',
    );
    await writeFiles(backup, {
      'homedir/public_html/shop.example/a-copy/wp-config.php': `<?php define('DB_NAME', 'acme_wp226'); define('DB_USER', 'acme_shop'); define('DB_PASSWORD', 'outdated');`,
    });
    expect((await unpack()).notes).toEqual([]);
    const { users } = await readSite({ databaseUsers: ['acme_shop'] });
    expect(users).toEqual([
      {
        name: 'acme_shop',
        passwordHash: hashDatabasePassword(FORMER_PASSWORD),
        databases: ['acme_wp226'],
        isReadOnly: false,
      },
    ]);
  });

  it('gives the same as a directory, without its top directory, with a packed home and with compressed dumps', async () => {
    const describeAgain = async (source: string) => ({
      ...(await node.unpack(source)),
      version: '',
      madeAt: '',
      databases: [],
    });
    await unpack();
    const usual = await describeAgain(SOURCE);
    execFileSync('cp', ['-a', backup, node.imports]);
    expect(await describeAgain('cpmove-acme')).toEqual(usual);
    expect(existsSync(join(node.imports, 'cpmove-acme/homedir/mail'))).toBe(true);
    execFileSync('tar', ['-cf', join(backup, 'homedir.tar'), '-C', join(backup, 'homedir'), '.']);
    await rm(join(backup, 'homedir'), { recursive: true });
    await rm(join(backup, 'mysql/acme_wp9.sql'));
    await writeFile(join(backup, 'mysql/acme_wp9.sql.gz'), gzipSync('SELECT 1;'));
    pack('-C', backup, '.');
    expect(await describeAgain(SOURCE)).toEqual(usual);
    expect(statSync(join(node.imports, `staged-${node.importId}-files`)).mode & 0o777).toBe(0o700);
  });

  it('is refused if it is truncated or of another panel, and leaves nothing behind', async () => {
    pack();
    await truncate(join(node.imports, SOURCE), statSync(join(node.imports, SOURCE)).size - 20);
    await expect(node.unpack(SOURCE)).rejects.toThrow(`${SOURCE} is truncated or damaged.`);
    pack('-C', backup, 'homedir');
    await expect(node.unpack(SOURCE)).rejects.toThrow('is not the full backup of a cPanel account');
    expect(readdirSync(node.imports)).toEqual([SOURCE]);
  });

  it('names what cannot be imported', async () => {
    await writeFiles(backup, {
      'homedir/news/passenger_wsgi.py': '',
      'psql/acme_geo.tar': '',
      proftpdpasswd: 'acme:x\nacme_logs:x\ndesigner@acme.example:x\n',
      'httpfiles/ssl/2_4/acme.example/office-only.conf': 'Require ip 192.0.2.1\n',
      'userdata/home.acme.example': '---\ndocumentroot: /home2/acme\nservername: home.acme.example\n',
      'userdata/keys.acme.example': '---\ndocumentroot: /home2/acme/ssl\nservername: keys.acme.example\n',
    });
    const { hosts, notes } = await unpack();
    expect(hosts.map(({ unsupported }) => unsupported)).toEqual([null, null, 'Python', null]);
    for (const part of [
      'home.acme.example is not',
      'keys.acme.example is not',
      'acme_geo',
      ': designer@acme.example',
      'httpfiles',
    ])
      expect(notes.join('\n')).toContain(part);
  });

  it('counts a mailbox of the format mdbox, and names the mail and the settings that stay behind', async () => {
    const shadow = readFileSync(join(backup, 'homedir/etc/acme.example/shadow'), 'utf8');
    await writeFiles(backup, {
      'homedir/etc/acme.example/shadow': shadow + shadow.replace('info', 'orders'),
      'homedir/mail/acme.example/orders/storage/m.1': '',
      'homedir/mail/acme-shop.example/info/storage/m.7': '',
      'homedir/mail/.Archive/cur/1.M1P1.old:2,S': 'Subject: kept by the owner\n',
      'homedir/etc/acme.example/info/filter':
        '# Exim filter\nif\n $h_subject: contains "bill"\nthen\n deliver x@example.org\nendif\n',
      'homedir/etc/acme.example/orders/filter':
        '# Exim filter\nif not first_delivery and error_message then finish endif\n',
      'homedir/etc/acme-shop.example/info.rcube.db': '',
      'dnszones/acme-shop.example.db': '@ MX 1 smtp.provider.example.\n',
    });
    // cPanel shows each mailbox as a mail directory of the system mailbox.
    await symlink('acme.example/info', join(backup, 'homedir/mail/.info@acme_example'));
    const { mail, notes } = await unpack();
    expect(mail.map(({ mailboxes }) => mailboxes)).toEqual([2, 1]);
    expect(notes).toEqual([
      expect.stringContaining('does not accept mail for acme-shop.example'),
      expect.stringMatching(/mdbox.*: orders@acme.example, info@acme-shop.example$/),
      expect.stringMatching(/filters.*: info@acme.example$/),
      expect.stringMatching(/Contacts.*: info@acme-shop.example$/),
      expect.stringMatching(/system mailbox.* 1 message\b/),
    ]);
  });

  it('has mail for a domain that only forwards to another one', async () => {
    await writeFiles(backup, { 'vad/acme-news.example': 'acme-news.example: acme.example\n' });
    const { mail } = await unpack();
    expect(mail[2]).toEqual({ domain: 'acme-news.example', mailboxes: 0, forwarders: 2, bytes: 0 });
  });

  it("gives a site what its links and its parent's .htaccess need, and names what the panel withholds", async () => {
    await writeFiles(backup, {
      'homedir/uploads/a.png': '',
      'homedir/.htpasswds/all': '',
      'homedir/.htaccess': 'AuthType Basic\nAuthUserFile /home2/acme/.htpasswds/all\nRequire valid-user\n',
      'homedir/news/config.php': `<?php $key = '/home2/acme/ssl/keys/old.key';`,
    });
    await symlink('../uploads', join(backup, 'homedir/news/uploads'));
    const { hosts, notes } = await unpack();
    expect(hosts[2]?.references.toSorted()).toEqual(['.htpasswds/all', 'uploads']);
    expect(notes).toEqual([expect.stringContaining('acme-news.example refers to ssl/keys/old.key')]);
  });

  it('follows no link out of the account', async () => {
    const secret = join(node.directory, 'secret');
    await writeFiles(secret, {
      'wp-config.php': `<?php define('DB_NAME', 'theirs'); define('DB_USER', 'theirs');`,
      'theirs.sql': '',
      root: '* * * * * theirs\n',
    });
    for (const path of ['homedir/news', 'mysql', 'cron']) {
      await rm(join(backup, path), { recursive: true });
      await symlink(secret, join(backup, path));
    }
    const survey = await unpack({ paths: ['news/root'] });
    expect(JSON.stringify(survey)).not.toContain('theirs');
    expect(survey.notes.join()).toContain('acme-news.example is not imported');
    await expect(node.install({ root: 'public_html', includes: ['public_html', 'news/root'] })).rejects.toThrow(
      'no longer has its copy',
    );
  });

  it('finds the application above a document root that is a link, and accepts a corrected root', async () => {
    await rm(join(backup, 'homedir/news'), { recursive: true });
    await writeFiles(backup, {
      'homedir/apps/news/artisan': '',
      'homedir/apps/news/public/index.php': '',
      'homedir/extra/index.html': '',
    });
    await symlink('/home2/acme/apps/news/public', join(backup, 'homedir/news'));
    const { hosts } = await unpack({ roots: [{ domain: 'extra.example', root: 'extra' }] });
    expect(hosts[2]).toMatchObject({ root: 'apps/news/public', project: 'apps/news' });
    expect(hosts[4]).toMatchObject({ domains: ['extra.example'], root: 'extra' });
  });
});

describe('the files of an imported site', { timeout: 120_000 }, () => {
  const MAIN = {
    root: 'public_html',
    homes: ['/home2/acme'],
    includes: ['public_html', 'shared', '#drafts'],
    excludes: ['public_html/shop.example', 'public_html/[old]'],
  };
  beforeEach(() =>
    writeFiles(backup, { 'homedir/#drafts/a': '', 'homedir/public_html/[old]/a': '', 'homedir/public_html/o/a': '' }),
  );

  it("are its share of the home, belong to its user, and keep the owner's private files private", async () => {
    await writeFiles(backup, { 'homedir/public_html/notes.txt': 'private', 'homedir/public_html/group.css': '' });
    for (const [path, mode] of [
      ['', 0o750],
      ['notes.txt', 0o600],
      ['wp-config.php', 0o400],
      ['group.css', 0o640],
      ['paths.php', 0o4777],
    ] as const)
      await chmod(join(backup, 'homedir/public_html', path), mode);
    await symlink('/etc/passwd', join(backup, 'homedir/public_html/users'));
    await unpack();
    const warnings = await node.install(MAIN);
    expect(readdirSync(node.html)).toEqual(['#drafts', 'logs', 'public_html', 'shared', 'tmp', 'www']);
    expect(readdirSync(join(node.html, 'public_html')).filter((name) => /shop|^\[|^o$/.test(name))).toEqual(['o']);
    const modes = ['', 'notes.txt', 'wp-config.php', 'group.css', 'paths.php'].map((path) =>
      statSync(join(node.html, 'public_html', path)),
    );
    expect(modes.map(({ mode, uid }) => [mode & 0o7777, uid])).toEqual(
      [0o755, 0o600, 0o444, 0o640, 0o775].map((mode) => [mode, SITE_UID]),
    );
    expect([readlinkSync(join(node.html, 'public_html/logo.txt')), read('public_html/logo.txt')]).toEqual([
      '../shared/logo.txt',
      'the logo',
    ]);
    expect(read('public_html/.user.ini')).toMatch(/^; session\.save_path/);
    for (const part of ['public_html/notes.txt', 'public_html/users', 'error_log'])
      expect(warnings.join('\n')).toContain(part);
  });

  it('get the database host that works here, and the protection of their parent directories', async () => {
    await writeFiles(backup, { 'homedir/.htaccess': 'Require ip 192.0.2.1\n' });
    const { applications, hosts } = await unpack();
    const hostSettings = applications.flatMap(({ file, host }) => (host === null ? [] : { file, ...host }));
    await node.install({ root: 'news', documentRoot: 'document-root', hostSettings, usesApache: true });
    expect(read('document-root/wp-config.php')).toContain(`define( 'DB_HOST', 'localhost' );`);
    expect([hosts[2]?.apacheReason, read('news/.htaccess')]).toEqual([
      '.htaccess',
      expect.stringContaining('Require ip 192.0.2.1'),
    ]);
  });

  it('replace the earlier ones in a second pass, which keeps those and copies only what has changed', async () => {
    await unpack();
    await node.install(MAIN);
    const before = statSync(join(node.html, 'shared/logo.txt')).ino;
    await writeFiles(backup, { 'homedir/public_html/paths.php': 'changed' });
    await rm(join(backup, 'homedir/public_html/o'), { recursive: true });
    await unpack();
    await node.install(MAIN);
    expect([read('public_html/paths.php'), existsSync(join(node.html, 'public_html/o'))]).toEqual(['changed', false]);
    expect(statSync(join(node.html, 'shared/logo.txt')).ino).toBe(before);
    const kept = readdirSync(join(node.html, '..')).filter((name) => name.startsWith('html-before-'));
    expect(kept.map((name) => read(`../${name}/public_html/paths.php`))).toEqual([
      expect.stringContaining('session_start'),
    ]);
  });

  it('leave the live ones alone if the disk fills up', async (context) => {
    const home = join(node.html, '..');
    execFileSync('mount', ['-t', 'tmpfs', '-o', `size=1m,uid=${SITE_UID},mode=0710`, 'none', home]);
    try {
      await mkdir(node.html);
      await writeFile(join(node.html, 'index.html'), 'live');
      await writeFiles(backup, { 'homedir/public_html/large': context.task.name.repeat(100_000) });
      await unpack();
      await expect(node.install(MAIN)).rejects.toThrow('No space left');
      expect([readdirSync(home), read('index.html')]).toEqual([['html'], 'live']);
    } finally {
      execFileSync('umount', [home]);
    }
  });

  it('are gone from the import directory, and from beside the pages, once the import is discarded', async () => {
    await unpack();
    const site = { site: 'shop', store: 'main' };
    await node.agent.copyFiles({
      ...site,
      ...MAIN,
      importId: node.importId,
      documentRoot: MAIN.root,
      hostSettings: [],
      usesApache: false,
    });
    await node.agent.discard({ importId: node.importId, sites: [site] });
    expect(readdirSync(join(node.html, '..'))).toEqual(['html']);
    expect(readdirSync(node.imports)).toEqual([SOURCE]);
  });
});
