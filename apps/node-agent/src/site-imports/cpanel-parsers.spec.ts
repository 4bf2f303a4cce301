import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { cpanelAccount } from '#libs/contracts';
import { parseCrontab } from './cron/parse-crontab.js';
import { parseGrants } from './databases/parse-grants.js';

const HASH = `*${'AB'.repeat(20)}`;
const DATABASES = ['shop_wp', 'shop_crm', 'shopxwp'];
const MOVED = { home: '/home/shop', root: 'public_html', pages: '/srv/www/shop/html' };
const login = (user: string, hash = HASH, host = 'localhost') =>
  `GRANT USAGE ON *.* TO '${user}'@'${host}' IDENTIFIED BY PASSWORD '${hash}';`;
const grant = (user: string, pattern: string, privileges = 'ALL PRIVILEGES') =>
  `GRANT ${privileges} ON \`${pattern}\`.* TO \`${user}\`@\`localhost\`;`;
const parse = (lines: string[], auth = '') => parseGrants(lines.join('\r\n'), auth, DATABASES);

describe(parseGrants.name, () => {
  it('reads each user once, with the password for localhost and the databases of its patterns', () => {
    const lines = [
      login('shop', `*${'0'.repeat(40)}`, '192.0.2.1'),
      login('shop'),
      grant('shop', 'shop\\_%'),
      login('unused'),
    ];
    const users = [{ name: 'shop', passwordHash: HASH, isReadOnly: false, databases: ['shop_wp', 'shop_crm'] }];
    expect(parse(lines)).toEqual({ users, notes: [] });
  });

  it('has no note about a user whose hash is useless, if its password is known from elsewhere', () => {
    const grants = [login('sha2', 'useless'), grant('sha2', 'shop\\_wp')].join('\n');
    expect(parseGrants(grants, '', DATABASES).notes).toHaveLength(1);
    expect(parseGrants(grants, '', DATABASES, ['sha2'])).toEqual({ users: [], notes: [] });
  });

  it('never lets a user write where it could only read', () => {
    const reading = [login('a'), grant('a', 'shop\\_wp', 'SELECT, SHOW VIEW')];
    expect(parse(reading).users).toMatchObject([{ isReadOnly: true, databases: ['shop_wp'] }]);
    const mixed = parse([...reading, grant('a', 'shop\\_crm', 'SELECT, INSERT')]);
    expect(mixed).toMatchObject({
      users: [{ isReadOnly: false, databases: ['shop_crm'] }],
      notes: [expect.stringContaining('could write')],
    });
  });

  it('names a grant that it cannot read', () => {
    const lines = [login('a'), "GRANT SELECT ON `shop_wp`.`orders` TO 'a'@'localhost';"];
    expect(parse(lines)).toEqual({ users: [], notes: [expect.stringContaining('Line 2 of mysql.sql')] });
  });

  it('finds the hashes of MySQL 8, and names the users that cannot be imported', () => {
    const stored = (hash: string) => ({ localhost: { pass_hash: Buffer.from(hash).toString('hex') } });
    const auth = JSON.stringify({ native: stored(HASH), sha2: stored('$A$005$salt'), root: stored(HASH) });
    const { users, notes } = parse(
      ['native', 'sha2', 'root'].map((user) => grant(user, 'shop\\_wp')),
      auth,
    );
    expect(users).toMatchObject([{ name: 'native', passwordHash: HASH }]);
    expect(notes.join()).toMatch(/sha2 was skipped.*root was skipped/);
  });
});

describe(parseCrontab.name, () => {
  it.each([
    [
      '/usr/local/bin/php -q /home/shop/public_html/wp-cron.php >/dev/null',
      'php -q /srv/www/shop/html/wp-cron.php >/dev/null',
    ],
    ['cd ~/public_html; /opt/cpanel/ea-php81/root/usr/bin/php artisan', 'cd /srv/www/shop/html; php artisan'],
    [
      'curl https://shop.example/home/shop/public_html?d=$(date +\\%F)',
      'curl https://shop.example/home/shop/public_html?d=$(date +%F)',
    ],
  ])('adapts %s', (written, command) => {
    const crontab = `MAILTO=""\r\nSHELL="/usr/local/cpanel/bin/jailshell"\r\n\r\n# a comment\r\n*/5\t*  * * * ${written}\r\n`;
    expect(parseCrontab(crontab, MOVED).cronJobs).toEqual([{ schedule: '*/5 * * * *', command }]);
  });

  it.each([
    ['@reboot secret', 'not supported', 0],
    ['0 0 * * * secret +%F', 'without a backslash', 0],
    ['@daily secret gr\uFFFDn.php', 'not in UTF-8', 0],
    ['TOKEN=secret', 'sets the variable TOKEN', 0],
    ['@daily /home/shop/public_html2/secret.sh', 'outside of the document root', 1],
  ])('explains %s without quoting it', (line, reason, jobCount) => {
    const { cronJobs, notes } = parseCrontab(line, MOVED);
    expect(cronJobs).toHaveLength(jobCount);
    expect(notes.join()).toContain(reason);
    expect(notes.join()).not.toContain('secret');
  });
});

it('reads only valid objects from damaged files', async () => {
  const piece = fc.oneof(
    fc.string({ unit: 'binary' }),
    fc.constantFrom('\n', '\n@daily ', '* * ', `\n${login('a')}`, `\n${grant('a', '%')}`),
  );
  const isValid = fc.property(fc.array(piece), fc.json(), (pieces, auth) => {
    const { users } = parseGrants(pieces.join(''), auth, DATABASES);
    const { cronJobs } = parseCrontab(pieces.join(''), MOVED);
    expect(cpanelAccount.safeParse({ databases: DATABASES, users, cronJobs, notes: [] }).error).toBeUndefined();
  });
  await fc.assert(isValid, { seed: 20_261_227, numRuns: 300 });
});

it.each(['\n', '\r\n', '\r'])('reads a crontab whose lines end with %j', (end) => {
  expect(parseCrontab(['MAILTO=""', '@daily one', '@daily two'].join(end), MOVED).cronJobs).toHaveLength(2);
});
