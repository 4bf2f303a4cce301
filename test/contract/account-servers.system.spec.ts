import { type ChildProcess, execFileSync, spawn } from 'node:child_process';
import { once } from 'node:events';
import { existsSync, readdirSync, readFileSync, statSync } from 'node:fs';
import { chmod, rm } from 'node:fs/promises';
import { connect, createServer } from 'node:net';
import { join } from 'node:path';
import { randomBytes } from 'node:crypto';
import { afterAll, beforeAll, describe, expect, it, onTestFinished } from 'vitest';
import { freePort } from '#libs/testing';
import { FORMER_PASSWORD, FormerAccount, writeFiles } from '../shared/former-account.js';
import { FormerServer } from '../shared/servers/former-server.js';
import { AccountNode } from './account-node.js';

const children: ChildProcess[] = [];
const nodes: AccountNode[] = [];

async function startServer(account: { user: string; home: string }, write: (backup: string) => Promise<void>) {
  const node = await AccountNode.create();
  nodes.push(node);
  const [backup, port] = [join(node.directory, 'backup'), await freePort()];
  await write(backup);
  const start = ([program = '', ...args]: readonly string[]) =>
    children.push(spawn(program, args, { stdio: 'ignore' }));
  const server = await FormerServer.start({
    directory: join(node.directory, 'server'),
    backup,
    account,
    address: '127.0.0.1',
    port,
    spawn: start,
  });
  const asUser = { host: '127.0.0.1', port, user: account.user, login: account.user, credential: FORMER_PASSWORD };
  const asRoot = {
    ...asUser,
    login: 'root',
    credential: readFileSync(server.keyFile, 'utf8').replaceAll('\n', '\r\n'),
  };
  const staged = (part: string, path: string) => join(node.imports, `staged-${node.importId}-${part}`, path);
  return { node, backup, server, asUser, asRoot, staged };
}

afterAll(async () => {
  await Promise.all(children.map((child) => (child.kill('SIGKILL'), once(child, 'exit'))));
  for (const node of nodes) await node.remove();
});

describe('an account on a running cPanel server', { timeout: 180_000 }, () => {
  const account = new FormerAccount('acme');
  let former: Awaited<ReturnType<typeof startServer>>;

  beforeAll(async () => {
    former = await startServer(account, (backup) => account.write(backup));
    const names = [...account.blogs.map(({ database }) => database), 'acme_unused', 'other_shop'];
    former.server.sql(
      names.map((name) => `CREATE DATABASE ${name}; CREATE TABLE ${name}.posts AS SELECT 'Grüße' AS title;`).join('\n'),
    );
    former.server.sql(readFileSync(join(former.backup, 'mysql.sql'), 'utf8'));
  }, 180_000);

  it("is read whole by root, but without another customer's database that a configuration file names", async () => {
    const { node, backup, asRoot, staged } = former;
    await writeFiles(backup, {
      'homedir/news/old/wp-config.php': `<?php define('DB_NAME', 'other_shop'); define('DB_USER', 'acme_main'); define('DB_PASSWORD', 'x');`,
    });
    const survey = await node.fetch(asRoot);
    expect(survey).toMatchObject({
      user: 'acme',
      homes: ['/home2/acme'],
      hostKey: expect.stringMatching(/^SHA256:/) as string,
      notes: [],
    });
    expect(survey.hosts.map(({ domains }) => domains[0])).toEqual([
      ...account.blogs.map(({ domain }) => domain),
      account.staff,
    ]);
    expect(survey.databases.map(({ name }) => name)).toEqual(['acme_unused', 'acme_wp226', 'acme_wp70', 'acme_wp9']);
    expect([survey.databaseUsers.length, survey.zones.length, survey.mail.length, survey.cronJobs.length]).toEqual([
      2, 3, 2, 2,
    ]);
    expect(readFileSync(staged('databases', 'mysql/acme_wp9.sql'), 'utf8')).toContain('Grüße');
    expect([
      existsSync(staged('files', 'homedir/ssl')),
      existsSync(staged('mail', 'homedir/mail/acme.example/info/cur')),
    ]).toEqual([false, true]);
    expect(readdirSync(node.imports).filter((name) => name.endsWith('-work'))).toEqual([]);
  });

  it("is not tricked into reading another database with root's socket login", async () => {
    const { node, backup, server, asRoot } = former;
    server.sql('ALTER USER root@localhost IDENTIFIED VIA unix_socket');
    await writeFiles(backup, {
      'homedir/news/old/wp-config.php': `<?php define('DB_NAME', 'other_shop'); define('DB_USER', 'root'); define('DB_PASSWORD', 'x');`,
    });
    expect((await node.fetch(asRoot)).databases.map(({ name }) => name)).not.toContain('other_shop');
  });

  it('is copied again only where it has changed', async () => {
    const { node, backup, server, asRoot, staged } = former;
    const before = statSync(staged('files', 'homedir/shared/logo.txt'));
    await writeFiles(backup, { 'homedir/news/today.html': 'new' });
    await rm(join(backup, 'homedir/news/old'), { recursive: true });
    server.sql(`INSERT INTO acme_wp9.posts VALUES ('later')`);
    await node.fetch(asRoot);
    expect(statSync(staged('files', 'homedir/shared/logo.txt'))).toMatchObject({
      ino: before.ino,
      ctimeMs: before.ctimeMs,
    });
    expect(readdirSync(staged('files', 'homedir/news'))).toEqual(['today.html', 'wp-config.php']);
    expect(readFileSync(staged('databases', 'mysql/acme_wp9.sql'), 'utf8')).toContain('later');
  });

  it('is dumped exactly, also where mysqldump would change values', async () => {
    const { node, server, asUser, staged } = former;
    server.sql(String.raw`SET NAMES utf8mb4, sql_mode = ''; USE acme_wp70;
      CREATE TABLE votes (id serial, lat float NOT NULL DEFAULT 1234567, vote enum('👍 yes', '👎 no', '🤷') DEFAULT '👎 no',
        code varchar(3) CHARSET cp932, note text, photo blob, twice int AS (lat * 2)) CHARSET utf8mb4;
      INSERT INTO votes (lat, vote, code, note, photo) VALUES (52.520008, 1, 0x8790, 'NULL', 0x00095C0AFF), (1, 2, 'a', NULL, '');
      CREATE TABLE prices WITH SYSTEM VERSIONING SELECT 1 AS cents; UPDATE prices SET cents = 2;
      CREATE TRIGGER mark BEFORE INSERT ON votes FOR EACH ROW SET NEW.note = 'new';
      CREATE VIEW places AS SELECT lat FROM votes;`);
    await node.fetch(asUser);
    onTestFinished(
      () =>
        void server.sql('DROP DATABASE copy; DROP TABLE acme_wp70.votes, acme_wp70.prices; DROP VIEW acme_wp70.places'),
    );
    server.sql(`CREATE DATABASE copy; USE copy;\n${readFileSync(staged('databases', 'mysql/acme_wp70.sql'), 'utf8')}`);
    const read = (database: string): string =>
      execFileSync('mariadb', ['--no-defaults', '-S', server.socket, database], {
        encoding: 'utf8',
        input: `INSERT INTO votes () VALUES (), (); UPDATE votes SET vote = 3 WHERE id = 4; SELECT hex(title) FROM posts;
          SELECT id, lat + 0e0, hex(vote), hex(code), hex(note), hex(photo), twice FROM votes; SELECT count(*) FROM places;
          SELECT cents, row_start, row_end FROM prices FOR SYSTEM_TIME ALL`,
      });
    expect(read('copy')).toBe(read('acme_wp70'));
  });

  it("is read with the account's own password, which names what that cannot read", async () => {
    const { node, backup, asUser } = former;
    await writeFiles(backup, { 'homedir/news/of-root.txt': '' });
    await chmod(join(backup, 'homedir/news/of-root.txt'), 0o600);
    const survey = await node.fetch(asUser);
    expect(survey.databases.map(({ name }) => name)).toEqual(['acme_wp226', 'acme_wp70', 'acme_wp9']);
    expect(survey.databaseUsers).toHaveLength(2);
    expect(survey.notes).toEqual([
      expect.stringContaining('news/of-root.txt'),
      expect.stringContaining('cannot list the databases'),
    ]);
  });

  it.each([
    ['the shell greets every login', '.bashrc', String.raw`printf 'Welcome!\n\033[0m\000'`],
    ['the login has outdated database settings', '.my.cnf', '[client]\npassword=outdated\ndatabase=acme_wp70\n'],
    [
      "a copy of an application names a developer's database server",
      'news/local/wp-config.php',
      `<?php define('DB_NAME', 'dev'); define('DB_USER', 'dev'); define('DB_PASSWORD', 'x'); define('DB_HOST', 'localhost:/run/dev.sock');`,
    ],
  ])('is read although %s', async (title, path, text) => {
    const { node, backup, asUser, staged } = former;
    await writeFiles(join(backup, 'homedir'), { [path]: text, 'news/today.html': title });
    onTestFinished(() => rm(join(backup, 'homedir', path)));
    expect((await node.fetch(asUser)).databases).toHaveLength(3);
    expect(readFileSync(staged('files', 'homedir/news/today.html'), 'utf8')).toBe(title);
    expect(readFileSync(staged('databases', 'mysql/acme_wp9.sql'), 'utf8')).toMatch(/^(\/\*|--)[\s\S]*Grüße/);
  });

  it('shows the answer of a shell that runs no commands', async () => {
    const { node, backup, asUser } = former;
    await writeFiles(backup, { 'homedir/.bashrc': 'echo; echo Shell access is not enabled.; exit 0' });
    onTestFinished(() => rm(join(backup, 'homedir/.bashrc')));
    await expect(node.fetch(asUser)).rejects.toThrow(/runs no commands for this login\.\s+Shell access is not enabled/);
  });

  it('says what is wrong with a login', async () => {
    const { node, asUser, asRoot } = former;
    await expect(node.fetch({ ...asUser, credential: 'wrong' })).rejects.toThrow(
      '127.0.0.1 refused the login as acme.',
    );
    await expect(node.fetch({ ...asRoot, user: 'nobody-here' })).rejects.toThrow('There is no user nobody-here');
    await expect(node.fetch({ ...asRoot, port: await freePort() })).rejects.toThrow('Connection refused');
  });

  it('is not called complete after a connection has broken halfway, and is completed by the next pass', async () => {
    const { node, backup, asRoot, staged } = former;
    const large = randomBytes(3 * 2 ** 20).toString('base64');
    await writeFiles(backup, { 'homedir/news/video.txt': large });
    let allowedBytes = 2 ** 20;
    const proxy = createServer((client) => {
      const upstream = connect(asRoot.port, asRoot.host);
      client
        .on('error', () => undefined)
        .pipe(upstream)
        .pipe(client);
      upstream
        .on('error', () => undefined)
        .on('data', ({ length }) => (allowedBytes -= length) < 0 && [client, upstream].forEach((one) => one.destroy()));
    });
    const port = await freePort();
    await once(proxy.listen(port, '127.0.0.1'), 'listening');
    onTestFinished(() => void proxy.close());
    await expect(node.fetch({ ...asRoot, port })).rejects.toThrow('The files could not be copied from 127.0.0.1');
    await expect(
      node.agent.readSite({ importId: node.importId, site: 'shop', domains: [], databaseUsers: [], cronJobs: [] }),
    ).rejects.toThrow('no longer has its copy');
    allowedBytes = Infinity;
    await node.fetch({ ...asRoot, port });
    expect(readFileSync(staged('files', 'homedir/news/video.txt'), 'utf8')).toBe(large);
  });

  it('is refused if the key of the server has changed', async () => {
    const { node, server, asRoot } = former;
    const hostKey = join(server.terms.directory, 'host');
    await rm(hostKey);
    execFileSync('ssh-keygen', ['-q', '-t', 'ed25519', '-N', '', '-f', hostKey], { input: 'y\n' });
    await expect(node.fetch(asRoot)).rejects.toThrow('has another SSH key than at the first import');
  });
});

describe('an account on an InterWorx server', { timeout: 180_000 }, () => {
  it("gets a site for each domain's directory and subdomain, and none for the placeholder", async () => {
    const { node, server, asRoot, staged } = await startServer(
      { user: 'shopexam', home: '/home/shopexam' },
      async (backup) => {
        await writeFiles(backup, {
          'homedir/html/index.html': "the host's placeholder",
          'homedir/shop.example/html/index.php': '',
          'homedir/shop.example/html/blog/index.php': '',
          'homedir/shop.example/iworx-backup/old.tgz': '',
          'homedir/second.example/html/index.html': '',
          'homedir/other.example/html/index.html': "named after a neighbour's domain",
          'homedir/var/shop.example/mail/info/Maildir/cur/1': '',
        });
        await writeFiles(join(backup, '../server'), {
          'etc/httpd/conf.d/vhost_shop.example.conf': `DocumentRoot /home/shopexam/shop.example/html\nServerAlias www.shop.example blog.shop.example www.blog.shop.example pointer.example\nSetHandler proxy:unix:/opt/remi/php81/root/var/run/php-fpm/shopexam.sock\n`,
          'etc/httpd/conf.d/vhost_second.example.conf': 'DocumentRoot "/home/shopexam/second.example/html"\n',
          'etc/httpd/conf.d/vhost_other.example.conf': 'DocumentRoot /home/otherexa/other.example/html\n',
        });
      },
    );
    server.sql('CREATE DATABASE shopexam_wp; CREATE DATABASE shopexamx_wp');
    const survey = await node.fetch(asRoot);
    expect(survey.hosts).toMatchObject([
      {
        domains: ['shop.example', 'pointer.example'],
        root: 'shop.example/html',
        project: 'shop.example',
        phpVersion: '8.1',
      },
      { domains: ['blog.shop.example'], root: 'shop.example/html/blog' },
      { domains: ['second.example'], root: 'second.example/html' },
    ]);
    expect([survey.databases.map(({ name }) => name), survey.notes]).toEqual([
      ['shopexam_wp'],
      [expect.stringContaining('other.example is not imported'), expect.stringContaining('IMAP')],
    ]);
    expect(readdirSync(staged('files', 'homedir/shop.example'))).toEqual(['html']);
  });
});
