import { execFile } from 'node:child_process';
import { mkdirSync, writeFileSync } from 'node:fs';
import { appendFile, chmod, chown, lchown, readFile, rename, rm, symlink, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { setImmediate } from 'node:timers/promises';
import { promisify } from 'node:util';
import { afterAll, beforeAll, describe, expect, it, vi } from 'vitest';
import { NO_MAIL_GROUP, type ServedSite } from '#libs/contracts';
import { canServe, WebRig } from '../../testing/web-rig.js';

const DENY = 'Require all denied ';
const GRANT = 'Require all granted';
const ROUTES = 'RewriteEngine On\nRewriteCond %{REQUEST_FILENAME} !-f\nRewriteRule . /index.php [L]\n';
const CACHEABLE = '<?php header("X-Page-Cache-Seconds: 600"); echo "page";';

describe.skipIf(!canServe)('a denial in an .htaccess', () => {
  let rig: WebRig;
  let shop: ServedSite;
  let cached: ServedSite;
  const pathOf = (name: string, site = shop): string => join(rig.homeOf(site), 'html', name);
  const statusOf = async (path: string, headers = {}, site = shop): Promise<number> =>
    (await rig.get(site, path, 'GET', headers)).status;
  const readWarning = async (): Promise<string | undefined> => {
    await rig.reconcile();
    return rig.part.report().sites?.find(({ id }) => id === shop.id)?.warning;
  };

  beforeAll(async () => {
    rig = await WebRig.create();
    shop = await rig.createSite('shop', 58_261, { 'index.php': '<?php echo "routed";', 'a.txt': 'a' });
    cached = { ...(await rig.createSite('cached', 58_262, { 'members/index.php': CACHEABLE })), usesPageCache: true };
    expect((await rig.serve(shop, cached)).failures).toEqual([]);
  });
  afterAll(() => rig.close());

  it('holds from the first request, for files, scripts and the paths of the application', async () => {
    await rig.write(shop, {
      'invoices/.htaccess': DENY,
      'invoices/1.pdf': '1',
      'invoices/a.php': '',
      'invoices/b.zip': '',
    });
    for (const path of ['1.pdf', 'a.php', 'a.php/b', 'b.zip', '', 'missing', 'missing.php', 'x/.missing'])
      expect(await statusOf(`/invoices/${path}`), path).toBe(403);
    expect([await statusOf('/invoices'), await statusOf('/a.txt')]).toEqual([403, 200]);
  });

  it('holds for a file that is written, after its denial, while the request is being checked', async () => {
    const bodies = new Set<string>();
    for (let round = 0; round < 1000; round += 1) {
      mkdirSync(pathOf(`racing/${round}`), { recursive: true });
      const requests = [0, 1, 2, 3].map(() => rig.get(shop, `/racing/${round}/a.txt`));
      // Sends the requests, and then waits between 0 and 2 ms, which no timer can do.
      await setImmediate();
      await setImmediate();
      for (const endMs = performance.now() + (round % 50) / 25; performance.now() < endMs;);
      writeFileSync(pathOf(`racing/${round}/.htaccess`), DENY);
      writeFileSync(pathOf(`racing/${round}/a.txt`), 'private');
      for (const { body } of await Promise.all(requests)) bodies.add(body);
    }
    expect([...bodies]).not.toContain('private');
  }, 300_000);

  it('follows each edit, replacement and removal at once, also if the size stays', async () => {
    await rig.write(shop, { 'edited/a.txt': 'a' });
    const file = pathOf('edited/.htaccess');
    const replace = (text: string): Promise<void> =>
      writeFile(`${file}.new`, text).then(() => rename(`${file}.new`, file));
    for (const write of [(text: string) => writeFile(file, text), replace])
      for (let round = 0; round < 10; round += 1) {
        await write(round % 2 === 0 ? GRANT : DENY);
        expect(await statusOf('/edited/a.txt')).toBe(round % 2 === 0 ? 200 : 403);
      }
    await rm(file);
    expect(await statusOf('/edited/a.txt')).toBe(200);
  });

  it('holds behind any number of other rules and directories', async () => {
    const deep = 'd/'.repeat(30);
    await rig.write(shop, {
      [`${deep}.htaccess`]: Array.from({ length: 300 }, (_, n) => `RewriteRule ^a${n}\\.txt - [F]`).join('\n'),
      [`${deep}a299.txt`]: 'a',
      [`${deep}b.txt`]: 'b',
    });
    expect([await statusOf(`/${deep}a299.txt`), await statusOf(`/${deep}b.txt`)]).toEqual([403, 200]);
  });

  it('gives visitors no error while a harmless file is rewritten, whatever its mode', async () => {
    for (let round = 0; round < 20; round += 1) {
      const writing = rig
        .write(shop, { '.htaccess': `${ROUTES}# ${round}` })
        .then(() => chmod(pathOf('.htaccess'), 0o600));
      expect(await Promise.all([statusOf('/a.txt'), statusOf('/hello'), writing])).toEqual([200, 200, undefined]);
    }
  });

  it.each([
    ['an unusual pattern', '<FilesMatch "(?>secret)++">\nRequire all denied\n</FilesMatch>'],
    ['an unknown condition', 'RewriteCond %{TIME_HOUR} ^0\nRewriteRule . - [F]'],
    ['an expression', `<If "-R '192.0.2.0/24'">\nRequire all denied\n</If>`],
    ['a pattern that never ends', 'RewriteRule ^(a+)+b - [F]'],
  ])('closes its directory because of %s, and the status says so until it is fixed', async (_what, text) => {
    const name = `odd/${'a'.repeat(60)}.txt`;
    await rig.write(shop, { 'odd/.htaccess': text, [name]: 'a' });
    expect([await statusOf(`/${name}`), await statusOf('/a.txt')]).toEqual([403, 200]);
    await expect.poll(readWarning).toMatch(/^odd\/\.htaccess:1 closes more than it names/);
    await rm(pathOf('odd/.htaccess'));
    await expect.poll(readWarning).toBeUndefined();
  });

  it('is told apart from a start page whose mode keeps visitors out, which the status names', async () => {
    await chmod(pathOf('index.php'), 0o600);
    expect(await statusOf('/')).toBe(403);
    await expect.poll(readWarning).toContain('index.php or its directory has a mode that keeps the web server out');
    await chmod(pathOf('index.php'), 0o644);
    expect(await statusOf('/')).toBe(200);
    await expect.poll(readWarning).toBeUndefined();
  });

  it('closes its directory if it cannot be read, is a FIFO, or leads to a file of another site', async () => {
    await rig.write(shop, { 'locked/.htaccess': '', 'locked/a.txt': 'a', 'fifo/a.txt': 'a', 'linked/a.txt': 'a' });
    await rig.write(cached, { 'rules.txt': GRANT });
    await chmod(pathOf('locked/.htaccess'), 0o000);
    await promisify(execFile)('mkfifo', [pathOf('fifo/.htaccess')]);
    await symlink(join(rig.places.www, 'cached/html/rules.txt'), pathOf('linked/.htaccess'));
    await lchown(pathOf('linked/.htaccess'), shop.uid, shop.uid);
    for (const name of ['locked', 'fifo', 'linked']) expect(await statusOf(`/${name}/a.txt`), name).toBe(403);
  });

  it('closes its directory if it leads into the mailboxes of the site, but not if only its group may read it', async () => {
    await rig.write(shop, { '../mail/box/1': GRANT, 'peeks/a.txt': 'a', 'group/.htaccess': GRANT, 'group/a.txt': 'a' });
    await chown(pathOf('../mail'), 0, NO_MAIL_GROUP);
    await chmod(pathOf('../mail'), 0o707);
    await symlink('../../mail/box/1', pathOf('peeks/.htaccess'));
    await lchown(pathOf('peeks/.htaccess'), shop.uid, shop.uid);
    await chown(pathOf('group/.htaccess'), 0, shop.uid);
    await chmod(pathOf('group/.htaccess'), 0o640);
    expect([await statusOf('/peeks/a.txt'), await statusOf('/group/a.txt')]).toEqual([403, 200]);
  });

  it('closes a page that is in the page cache, without a request that passes the cache', async () => {
    const visit = async (): Promise<unknown> => (await rig.send(cached, '/members/')).headers['x-page-cache'];
    await expect.poll(visit).toBe('HIT');
    await rig.write(cached, { 'members/.htaccess': DENY });
    await expect.poll(() => statusOf('/members/', {}, cached)).toBe(403);
  });

  it('keeps what only some visitors may see out of the page cache', async () => {
    const rules = 'RewriteEngine on\nRewriteCond %{HTTP_REFERER} !^https://partner\nRewriteRule . - [F]';
    await rig.write(cached, { 'partner/.htaccess': rules, 'partner/index.php': CACHEABLE, 'partner/a.png': 'a' });
    for (const path of ['/partner/index.php', '/partner/route', '/partner/a.png']) {
      expect(await statusOf(path, { referer: 'https://partner.example/' }, cached), path).toBe(200);
      expect(await statusOf(path, {}, cached), path).toBe(403);
    }
  });

  it('holds while the agent is down, and while a new agent replaces the checker without failing a request', async () => {
    const name = 'htaccess-checker-s1';
    const readRecord = (): Promise<string> => readFile(join(rig.places.state, 'services.json'), 'utf8');
    const before = await readRecord();
    expect(before).toContain(name);
    await rig.restartAgent();
    await rig.write(shop, { 'later/.htaccess': DENY, 'later/a.txt': 'a' });
    expect(await statusOf('/later/a.txt')).toBe(403);
    await rig.reconcile();
    expect(await readRecord()).toBe(before);

    await appendFile(join(rig.places.state, `${name}.cjs`), '// An older release');
    await rm(join(rig.places.state, 'loaded.json'));
    await rig.restartAgent();
    const ended = vi.fn();
    const replacing = rig.reconcile().finally(ended);
    while (ended.mock.calls.length === 0)
      expect([await statusOf('/a.txt'), await statusOf('/later/a.txt')]).toEqual([200, 403]);
    expect((await replacing).failures).toEqual([]);
    expect(await readRecord()).not.toBe(before);
  });

  it('holds while the checker is down, because nothing is served', async () => {
    await rig.part.storeServers.serversOf('s1')[1].end();
    await expect.poll(() => statusOf('/a.txt')).toBe(503);
    expect([await statusOf('/later/a.txt'), await statusOf('/index.php')]).toEqual([503, 503]);
    await rig.serve(shop, cached);
    await expect.poll(() => statusOf('/a.txt')).toBe(200);
  });
});
