import { execFileSync } from 'node:child_process';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { cpanelAccount } from '#libs/contracts';
import { withSql } from '../../apps/node-agent/src/databases/server/sql.js';
import {
  DatabaseNode,
  newDatabase,
  newServer,
  newUser,
} from '../../apps/node-agent/src/databases/testing/database-node.js';
import { readSource } from '../../apps/node-agent/src/site-imports/files/import-source.js';
import { ACCOUNT, writeCpanelSettings } from '../shared/cpanel-backup.js';

const server = newServer({});
const database = newDatabase(ACCOUNT.database);
let node: DatabaseNode;
let imports: string;

beforeAll(async () => {
  node = await DatabaseNode.create('127.0.0.1');
  imports = join(node.directory, 'imports');
  await writeCpanelSettings(join(imports, 'cpmove-moved'), {
    'mysql/moved_wp.sql': `CREATE TABLE posts (title text) ENGINE=MyISAM; INSERT INTO posts VALUES ('hello');`,
    'mysql/moved_wp.create': 'CREATE DATABASE moved_wp;',
    'mysql/moved_lost.create': 'CREATE DATABASE moved_lost;',
    'homedir/mysql/other_customer.sql': 'SELECT 1;',
    'homedir/public_html/blog/index.php': 'the blog',
  });
  execFileSync('tar', ['-czf', 'cpmove-moved.tar.gz', 'cpmove-moved'], { cwd: imports });
});
afterAll(() => node.remove());

describe.each(['cpmove-moved', 'cpmove-moved.tar.gz'])('the cPanel backup %s', { timeout: 300_000 }, (source) => {
  const examine = (domain: string) => node.agent.cpanel.examine({ source, site: 'blog', domains: [domain] });

  it('gives an addon domain its own document root', async () => {
    const findRoot = async (domain: string) =>
      (await readSource(join(imports, source), { domains: [domain] })).pages?.from;
    expect(await findRoot(ACCOUNT.domain)).toMatch(/homedir\/public_html\/blog$/);
    expect(await findRoot('first.example')).toMatch(/homedir\/public_html$/);
  });

  it('is refused for the site of another customer', async () => {
    await expect(examine('other.example')).rejects.toThrow('that has the domain other.example');
  });

  it('has a database that the former password opens, although the command overtakes the document', async () => {
    const account = cpanelAccount.parse(await examine(ACCOUNT.domain));
    expect(account).toMatchObject({
      databases: ['moved_lost', database.name],
      dumpBytes: { moved_lost: 0, [database.name]: 82 },
      cronJobs: [{ command: 'php /srv/www/blog/html/wp-cron.php' }],
      zones: [{ domain: ACCOUNT.domain, text: expect.stringContaining('198.51.100.7') as string }],
      notes: [],
    });
    await node.apply(server);
    await Promise.all([
      node.agent.cpanel.importDatabases({ source, serviceId: server.id, databases: [database.name] }, () => undefined),
      sleep(300).then(() =>
        node.apply({
          ...server,
          databases: [database],
          users: account.users.map((user) => ({ ...newUser(user.name, database), ...user })),
        }),
      ),
    ]);
    const login = { user: ACCOUNT.database, password: ACCOUNT.password, host: '127.0.0.1', port: server.port };
    expect(await withSql(login, (sql) => sql('SELECT * FROM moved_wp.posts'))).toEqual([{ title: 'hello' }]);
  });
});
