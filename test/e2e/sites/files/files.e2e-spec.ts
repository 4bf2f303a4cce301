import { randomBytes } from 'node:crypto';
import { once } from 'node:events';
import { chmod, mkdir, readFile, stat, writeFile } from 'node:fs/promises';
import { type IncomingMessage, request as httpRequest } from 'node:http';
import { request as httpsRequest } from 'node:https';
import type { AddressInfo } from 'node:net';
import { join } from 'node:path';
import { buffer, json } from 'node:stream/consumers';
import { gunzipSync } from 'node:zlib';
import * as fc from 'fast-check';
import { afterAll, beforeAll, beforeEach, describe, expect, it } from 'vitest';
import { escapeFileName, type Schemas } from '#libs/api-client';
import { FILES_PATH, FILES_PROTOCOL } from '#libs/contracts';
import { type CommandLine, startFileWorker } from '#libs/host';
import { run } from '../../../../apps/cli/src/run.js';
import { type ApiClient, problemOf } from '../../harness/api-client.js';
import { FileHost } from '../../harness/file-host.js';

const MIB = 2 ** 20;
const ANY = { 'if-match': '*' };

let host: FileHost;
let files: string;

const shell = (script: string) => host.shell(script);
const contentOf = (path: string) => `${files}/content?path=${encodeURIComponent(path)}`;
const origin = () => `http://127.0.0.1:${(host.cluster.manager.server.address() as AddressInfo).port}`;
const listAll = () => shell('find . -mindepth 1 -printf "%P\\n" | sort | paste -s -d " "');
const upload = (path: string, contents: string | Buffer, headers = {}) =>
  host.owner.call('put', contentOf(path), { 'content-type': 'application/octet-stream', ...headers }).send(contents);
const download = (path: string) => host.owner.get(contentOf(path));
const list = async (query: string) => (await host.owner.get(`${files}?${query}`)).body as Schemas['DirectoryView'];

/** Returns `done`, or the reason for the refusal. */
async function act(action: string, body: object): Promise<string> {
  const answer = await host.owner.post(`${files}/${action}`, body);
  const isDone = answer.status === 204 || (action === 'unpack' && answer.status === 200);
  return isDone ? 'done' : problemOf(answer).detail;
}

function startRequest(method: string, path: string, headers = {}) {
  const authorization = `Bearer ${host.owner.token ?? ''}`;
  const call = httpRequest(`${origin()}/api/v1${contentOf(path)}`, { method, headers: { authorization, ...headers } });
  const answer = new Promise<IncomingMessage>((resolve) => call.on('response', resolve).on('error', () => undefined));
  return { call, answer };
}

/** Sends the first of 8 MiB over `html/page`, and waits until the node has written it. */
async function startSave() {
  await shell('echo old > html/page');
  const started = startRequest('PUT', 'html/page', { ...ANY, 'content-length': 8 * MIB });
  started.call.write(Buffer.alloc(MIB));
  await expect.poll(() => shell('find html -name ".directorate*" -printf "%s %m"')).toBe(`${MIB} 600`);
  return started;
}

async function expectOldPage(): Promise<void> {
  await expect.poll(listAll).toBe('html html/page');
  expect(await shell('cat html/page')).toBe('old');
}

async function directorate(client: ApiClient, ...args: string[]): Promise<string> {
  let output = '';
  const print = (text: string): void => void (output += text);
  const status = await run(args, {
    environment: {
      DIRECTORATE_URL: origin(),
      DIRECTORATE_TOKEN: client.token ?? '',
      DIRECTORATE_CLI_CONFIG: join(host.rig.root, 'cli.yaml'),
    },
    streams: { out: print, err: print },
    prompt: { isInteractive: false, secret: () => Promise.resolve(''), confirm: () => Promise.resolve(false) },
    sleep: () => Promise.resolve(),
  });
  return `${status}: ${output.trim()}`;
}

beforeAll(async () => {
  host = await FileHost.start(61_871);
  files = `/sites/${host.siteId}/files`;
});
beforeEach(() => host.clear());
afterAll(() => host.stop());

describe('uploads and downloads', () => {
  it.each([0, 3, 9 * MIB])("stores %i bytes as the site's user, in a new directory", async (size) => {
    const contents = randomBytes(size);
    expect((await upload('html/a/b.bin', contents)).status).toBe(204);
    expect(await shell('stat -c "%u %a" html/a html/a/b.bin')).toBe(`${host.uid} 755\n${host.uid} 644`);
    expect(contents.equals((await download('html/a/b.bin')).body as Buffer)).toBe(true);
    expect(problemOf(await upload('html/a/b.bin', 'x')).code).toBe('name-taken');
  });

  it('does not parse a JSON file, and never lets a browser show a page', async () => {
    await upload('html/"ä".html', '{ <script>', { 'content-type': 'application/json' });
    const { headers, body } = (await download('html/"ä".html')) as { headers: Record<string, string>; body: Buffer };
    expect(String(body)).toBe('{ <script>');
    expect(headers).toMatchObject({
      'content-type': 'application/octet-stream',
      'x-content-type-options': 'nosniff',
      'content-disposition': `attachment; filename="___.html"; filename*=UTF-8''%22%C3%A4%22.html`,
    });
    expect(headers['content-security-policy']).toMatch(/^sandbox;/);
  });

  it('keeps the mode of a saved file, and a link to it', async () => {
    await shell('echo old > config.php; chmod 400 config.php; ln -s ../config.php html/link');
    await upload('html/link', 'new', ANY);
    expect(await shell('stat -c "%a %F" config.php html/link; cat config.php')).toBe(
      '400 regular file\n777 symbolic link\nnew',
    );
  });

  it('lets only one of several editors save the version that they opened', async () => {
    await shell('echo x > html/page');
    const opened = { 'if-match': (await download('html/page')).headers['etag'] };
    const saves = await Promise.all([0, 1, 2, 3].map((editor) => upload('html/page', `${editor}\n`, opened)));
    const statuses = saves.map(({ status }) => status);
    expect(statuses.toSorted()).toEqual([204, 412, 412, 412]);
    expect(await shell('ls -A html; cat html/page')).toBe(`page\n${statuses.indexOf(204)}`);
  });

  it('keeps the old file when the space runs out during a save', async () => {
    const { call, answer } = await startSave();
    await shell('fallocate -l 45M filler');
    call.end(Buffer.alloc(7 * MIB));
    expect(JSON.stringify(await json(await answer))).toContain('not enough free space for html/page');
    await shell('rm filler');
    await expectOldPage();
  });

  it('says in advance whether a file would fit', async () => {
    const check = (bytes: number) => host.owner.call('put', `${contentOf('new/big')}&checkBytes=${bytes}`);
    expect(problemOf(await check(99 * MIB)).detail).toContain('not enough free space');
    expect((await check(9 * MIB)).status).toBe(204);
    expect(await listAll()).toBe('html');
  });

  it('keeps the old file when the client leaves', async () => {
    (await startSave()).call.destroy();
    await expectOldPage();
  });

  it("keeps the old file when the node's processes die, and hides what is left", async () => {
    const { call, answer } = await startSave();
    await host.rig.port.killAllOf(new Set([host.uid]));
    expect(await json(await answer)).toMatchObject({ code: 'node-unreachable' });
    call.destroy();
    expect((await list('path=html')).entries).toMatchObject([{ name: 'page', bytes: 4 }]);
  });

  it('deletes an unfinished file only after an hour', async () => {
    const listAfter = async (minutes: number): Promise<string> => {
      const clock = ['LD_PRELOAD=/usr/$LIB/faketime/libfaketime.so.1', 'NO_FAKE_STAT=1', `FAKETIME=+${minutes}m`];
      const enter = ({ program, args }: CommandLine) => ({
        program: '/usr/bin/env',
        args: [`--chdir=${host.home}`, ...clock, program, ...args],
      });
      const order = { action: 'list', path: 'html', search: '', offset: 0, limit: 1 } as const;
      const worker = startFileWorker(order, { enter, newMode: '644', usableShare: 1, packsDirectories: true });
      worker.stdout.once('data', () => worker.stdin.end('\n'));
      worker.stderr.resume();
      await worker.ended;
      return listAll();
    };
    await shell('touch html/page html/.directorate-unfinished-0123456789abcdef');
    expect(await listAfter(30)).toContain('unfinished');
    expect(await listAfter(61)).toBe('html html/page');
  });

  it('fails a download that the node does not finish', async () => {
    await shell('truncate -s 1G html/big');
    const { call, answer } = startRequest('GET', 'html/big');
    call.end();
    const contents = await answer;
    host.actions.endAll();
    await expect(buffer(contents)).rejects.toThrow('aborted');
  });
});

describe('names and directories', () => {
  it('can address every name that it lists', async () => {
    const odd = [
      '"\'<b>',
      'a\nb\tc',
      '-rf',
      '@x',
      ' $(id) ',
      '#?%41+&',
      'a\\x41',
      'a\\b',
      'grüß',
      '\u202egnp.php',
      '0',
    ];
    const byte = fc.integer({ min: 1, max: 255 }).filter((one) => one !== 47);
    const random = await fc.sample(fc.array(byte, { minLength: 3 }), { seed: 11, numRuns: 200 });
    for (const name of odd) expect((await upload(`html/${escapeFileName(name)}`, name)).status, name).toBe(204);
    for (const name of odd) expect(await readFile(join(host.home, 'html', name), 'utf8')).toBe(name);
    for (const bytes of random)
      await writeFile(Buffer.concat([Buffer.from(`${host.home}/html/`), Buffer.from(bytes)]), '');
    const names = (await list('path=html&limit=1000')).entries.map(({ name }) => name);
    expect(names).toEqual(expect.arrayContaining(['a\\x0ab\\x09c', 'grüß', '\\xe2\\x80\\xaegnp.php', 'a\\x5cx41']));
    const paths = names.map((name) => `html/${name}`);
    expect(await act('pack', { paths, to: 'all.zip' })).toContain('Use .tar.gz');
    expect(await act('pack', { paths, to: 'all.tar.gz' })).toBe('done');
    expect(await act('unpack', { path: 'all.tar.gz', to: 'unpacked' })).toBe('done');
    expect(await act('copy', { paths, to: 'copied' })).toBe('done');
    expect(await act('move', { paths, to: 'moved' })).toBe('done');
    expect(await shell('diff -r moved unpacked; diff -r moved copied; ls -A html')).toBe('');
    expect(await act('remove', { paths: names.map((name) => `moved/${name}`) })).toBe('done');
    expect(await shell('ls -A moved')).toBe('');
  });

  it('pages, searches and deletes a directory with 100,000 files', async () => {
    await shell('mkdir -p html/many/zoo; cd html/many; seq -f "Ä%06g" 100000 | xargs touch');
    expect(await list('path=html/many&limit=2')).toMatchObject({
      total: 100_001,
      entries: [{ name: 'zoo' }, { name: 'Ä000001' }],
    });
    expect((await list('path=html/many&offset=100000')).entries).toMatchObject([{ name: 'Ä100000' }]);
    expect((await list(`path=html/many&search=${encodeURIComponent('ä05432')}`)).total).toBe(10);
    expect(await act('remove', { paths: ['html/many'] })).toBe('done');
    expect(await listAll()).toBe('html');
  });

  it('renames without replacing, and deletes a link but not its target', async () => {
    await shell(
      'mkdir -p kept html/locked; touch kept/a html/{a,b,locked/c}; chmod 500 html/locked; ln -s ../kept html/link',
    );
    expect(await act('move', { paths: ['html/a'], to: 'html/b' })).toBe('html/b already exists.');
    expect(await act('move', { paths: ['html'], to: 'html/locked/' })).toBe('html cannot be put into itself.');
    expect(await act('move', { paths: ['html/a'], to: '/' })).toBe('done');
    expect(await act('remove', { paths: ['html/link/', 'html/locked'] })).toBe('done');
    expect(await listAll()).toBe('a html html/b kept kept/a');
  });

  it('keeps directories open when it sets the mode of all contents', async () => {
    await shell('umask 077; mkdir html/d; touch html/d/f secret; ln -s ../secret html/link; chmod 0 html/d');
    expect(await act('set-mode', { paths: ['html'], mode: '644', isRecursive: true })).toBe('done');
    expect(await shell('stat -c %a html/d html/d/f secret')).toBe('755\n644\n600');
  });

  it('stays in the site, and leaves its top directory alone', async () => {
    await shell('ln -s /etc out; ln -s . top; mkfifo fifo');
    expect(problemOf(await download('out/passwd')).detail).toContain('leads out of the site');
    expect(problemOf(await download('html/\\x2e\\x2e/../x')).detail).toContain('must not contain ".."');
    expect(problemOf(await download('fifo')).detail).toBe('fifo is not a regular file.');
    expect(await act('remove', { paths: ['/'] })).toContain('top directory');
    expect(await act('set-mode', { paths: ['top'], mode: '777' })).toContain('top directory');
  });
});

describe('archives', () => {
  it('packs relative names, hidden files and modes into an archive that visitors cannot read', async () => {
    await shell('mkdir -p html/app/empty; cd html/app; touch .htaccess grüß run; chmod 755 run; ln -s ./run link');
    expect(await act('pack', { paths: ['html/app'], to: 'html/app/file (1).zip' })).toBe('done');
    expect(await shell('mv html/app/*.zip .; stat -c %a *.zip')).toBe('600');
    expect(await act('unpack', { path: 'file (1).zip', to: 'out' })).toBe('done');
    const describeTree = (top: string) => shell(`find ${top} -printf "%P %m %l\\n" | sort`);
    expect(await describeTree('out')).toBe(await describeTree('html'));
  });

  it('replaces files only when asked, keeps the others, and closes modes of 777', async () => {
    await shell(
      'mkdir -p s/d html/d; echo new | tee s/a s/d/b; echo old | tee html/d/{b,c}; tar cf a.tar --mode 4777 -C s .',
    );
    expect(await act('unpack', { path: 'a.tar', to: 'html' })).toBe(
      'Nothing was unpacked, because html/d/b already exists.',
    );
    expect(await shell('ls -A html')).toBe('d');
    expect(await act('unpack', { path: 'a.tar', to: 'html', replacesFiles: true })).toBe('done');
    expect(await shell('cat html/a html/d/{b,c}; stat -c %a html/a')).toBe('new\nnew\nold\n755');
  });

  it.each(['a.zip', 'a.tar.gz'])('lets visitors read the pages in %s if all its modes are private', async (archive) => {
    await shell(`umask 077; mkdir -p s/css; touch s/{index.html,css/a.css}; bsdtar -caf ${archive} -C s .`);
    const unpack = (to: string) => directorate(host.owner, 'files', 'unpack', 'shop', archive, to);
    expect(await unpack('html')).toContain('so its files got the permissions 644');
    expect(await shell('stat -c %a html/{index.html,css,css/a.css}')).toBe('644\n755\n644');
    expect(await unpack('data')).toBe(`0: Unpacked ${archive}.`);
    expect(await shell('stat -c %a data/{index.html,css}')).toBe('600\n700');
  });

  it.each([
    ['among public ones', 'touch index.html .env; chmod 600 .env'],
    ['without pages', 'true'],
  ])('keeps a private file %s closed, and says so', async (_what, script) => {
    await shell(`mkdir s; cd s; touch dump.sql; chmod 600 dump.sql; ${script}; bsdtar -caf ../a.zip .`);
    expect(await directorate(host.owner, 'files', 'unpack', 'shop', 'a.zip', 'html')).toMatch(
      /Visitors get 403 for .* Examples: html\/dump.sql$/,
    );
    expect(await shell('stat -c %a html/dump.sql')).toBe('600');
  });

  it.each(['.', '/'])('packs the whole site as %s, without the archive itself', async (top) => {
    await shell('mkdir data mail; chmod 0 mail; touch html/page data/doc .hidden');
    expect(await directorate(host.owner, 'files', 'pack', 'shop', 'all.tar.gz', top)).toMatch(/^0:/);
    expect(await shell('tar tf all.tar.gz | sort | xargs')).toBe('./.hidden ./data/ ./data/doc ./html/ ./html/page');
  });

  it('downloads a directory as a ZIP archive that needs no free space', async () => {
    await shell('mkdir html/app; head -c 30M /dev/urandom > html/app/large; touch html/app/.grüß');
    const before = await listAll();
    expect(await directorate(host.owner, 'files', 'download', 'shop', 'html/app', host.rig.root)).toMatch(/app\.zip/);
    expect(await listAll()).toBe(before);
    const local = join(host.rig.root, 'app.zip');
    await chmod(local, 0o644);
    expect(await shell(`bsdtar -tf ${local} | sort | xargs`)).toBe('app/ app/.grüß app/large');
    await shell(`bsdtar -xOf ${local} app/large | cmp - html/app/large`);
    // Some programs refuse an archive with padding after its last record.
    expect((await readFile(local)).subarray(-22, -18).toString('hex')).toBe('504b0506');
  });

  it('downloads a directory as .tar.gz if ZIP cannot hold its names, and refuses one with an unreadable file', async () => {
    await shell(String.raw`touch html/$'Men\xfc'`);
    const answer = await download('');
    expect(answer.headers['content-disposition']).toContain('filename="shop.tar.gz"');
    expect(gunzipSync(answer.body as Buffer).includes(Buffer.from('html/Men\xfc', 'latin1'))).toBe(true);
    await shell('touch html/closed; chmod 0 html/closed');
    expect(problemOf(await download('html')).detail).toContain('Cannot read html/closed');
  });

  it('fails the download of a directory that the node does not finish', async () => {
    await shell('head -c 40M /dev/urandom > html/large');
    const { call, answer } = startRequest('GET', 'html');
    call.end();
    const response = await answer;
    host.actions.endAll();
    await expect(buffer(response)).rejects.toThrow('aborted');
  });

  it('reads the backslashes and the code page of a ZIP archive from Windows', async () => {
    const asWindows = String.raw`s/d_l_o/d\\l\x82o/g; s/(PK\x01\x02.)\x03/$1\0/gs`;
    await shell(`echo x > d_l_o; bsdtar -caf a.zip d_l_o; perl -0777 -pi -e '${asWindows}' a.zip`);
    expect(await directorate(host.owner, 'files', 'unpack', 'shop', 'a.zip', 'html')).toMatch(
      /^1: .*is not UTF-8.*with --encoding cp850/s,
    );
    expect(await directorate(host.owner, 'files', 'unpack', 'shop', 'a.zip', 'html', '--encoding', 'cp850')).toMatch(
      /^0:/,
    );
    expect(await shell('find html -type f -printf "%P %m"')).toBe('d/léo 644');
  });

  it.each([
    ['a path with ..', 'tar cPf ../a page ../s/page', 'leads out of the directory'],
    ['a link out of the site', 'ln -s ../../blog l; tar cf ../a page l', 'the link l leads out of the site'],
    [
      'a file behind a link',
      'ln -s ../.. l; touch x; tar cf ../a --transform s,^x,l/page, l x',
      'leads out of the directory',
    ],
    [
      'more than the free space',
      'yes | head -c 20M > x; tar czf ../a --hard-dereference --transform s,/,-,g page x ./x ././x',
      'not enough free space',
    ],
    [
      'a missing end',
      'head -c 1M /dev/urandom > x; tar czf ../a page x; truncate -s 500K ../a',
      'Nothing was unpacked',
    ],
    [
      'a password',
      'bsdtar -cf ../a --format zip --options zip:encryption=aes256 --passphrase p page',
      'has a password',
    ],
    ['no archive in it', 'echo "<html>" > ../a', 'is not an archive'],
  ])('changes nothing for a file with %s', async (_what, script, reason) => {
    await shell(`echo old > html/page; mkdir s; cd s; echo new > page; ${script}; rm -r ../s`);
    expect(await act('unpack', { path: 'a', to: 'html', replacesFiles: true })).toContain(reason);
    await shell('rm a');
    await expectOldPage();
  });
});

describe('the command line', () => {
  it('transfers a file both ways, and replaces neither side unasked', async () => {
    const [local, contents] = [join(host.rig.root, 'a b.bin'), randomBytes(12 * MIB)];
    const cli = (verb: string, ...words: string[]) => directorate(host.owner, 'files', verb, 'shop', ...words);
    await writeFile(local, contents);
    expect(await cli('upload', local, 'html/')).toMatch(/^0: Uploaded html\/a b.bin \(12/);
    expect(await cli('upload', local, 'html/')).toMatch(/^[1-9].*already exists/);
    expect(await cli('list', 'html', '-o', 'name')).toBe('0: a b.bin');
    expect(await cli('move', 'html/a b.bin', '/')).toMatch(/^0: Moved/);
    await writeFile(local, '');
    expect(await cli('upload', local, 'empty')).toMatch(/^0: /);
    expect(await cli('download', 'empty', '-')).toBe('0: ');
    expect(await cli('download', 'a b.bin', local)).toMatch(/^[1-9].*already exists/);
    expect(await cli('download', 'a b.bin', host.rig.root, '--replace')).toMatch(/^0: /);
    expect(contents.equals(await readFile(local))).toBe(true);
  });

  it("gives an operator the top of a node's import directory", async () => {
    const local = join(host.rig.root, 'shop.sql (1).gz');
    const cli = (verb: string, ...words: string[]) =>
      directorate(host.cluster.admin, 'files', 'imports', verb, 'node-1', ...words);
    await writeFile(local, 'dump');
    expect(await cli('upload', local)).toMatch(/^0: Uploaded shop-1.sql.gz/);
    expect((await stat(join(host.rig.root, 'imports/shop-1.sql.gz'))).mode & 0o777).toBe(0o600);
    expect(await cli('download', 'shop-1.sql.gz', '-')).toBe('0: dump');
    expect(await cli('download', 'a\\x2fb', '-')).toContain('no slash');
    expect(await cli('list', '-o', 'name')).toBe('0: shop-1.sql.gz');
    expect(await cli('remove', 'shop-1.sql.gz')).toMatch(/^0: /);
    expect(await cli('list', '-o', 'name')).toBe('0: ');
    await mkdir(join(host.rig.root, 'imports/home'));
    expect(await cli('download', 'home', '-')).toContain('is not a regular file');
    expect((await host.owner.get(`/nodes/${host.node.id}/import-files`)).status).toBe(403);
  });
});

describe('access', () => {
  it('records who read and wrote which file, but not its contents', async () => {
    await upload('audited', 'a secret');
    await download('audited');
    const entries = await host.cluster.manager.query(
      `SELECT action, after FROM audit_entry WHERE after ->> 'path' = 'audited' ORDER BY position`,
    );
    expect(entries).toEqual([
      { action: 'files.write', after: { path: 'audited', bytes: 8, replaces: 'nothing' } },
      { action: 'files.read', after: { path: 'audited' } },
    ]);
  });

  it('is refused by the node to a client without the certificate of the manager', async () => {
    const { port } = host.server.address() as AddressInfo;
    const headers = { connection: 'Upgrade', upgrade: FILES_PROTOCOL };
    const call = httpsRequest({ host: '127.0.0.1', port, path: FILES_PATH, headers, rejectUnauthorized: false }).end();
    expect(await once(call, 'response')).toMatchObject([{ statusCode: 403 }]);
  });

  it('ends with the suspension of the site, also for a running upload', async () => {
    const { call } = await startSave();
    expect(await directorate(host.cluster.admin, 'sites', 'suspend', 'shop', '--wait')).toMatch(/^0: /);
    host.actions.endRevoked();
    await expectOldPage();
    call.destroy();
    expect(problemOf(await download('html/page')).detail).toContain('suspended');
  });
});
