import { execFileSync } from 'node:child_process';
import { join } from 'node:path';
import { afterAll, afterEach, beforeAll, expect, it } from 'vitest';
import { CommandRefused } from '../../../apps/node-agent/src/shared/command-errors.js';
import { runCli } from '../redundancy/command-line.js';
import { ImportingCluster } from './importing-cluster.js';

let node: ImportingCluster;

const cli = (line: string, expected = 0) => runCli(node.cluster.manager, node.cluster.stores, line, expected);
const listCommands = () => node.received.map(({ type }) => type).filter((type) => type.endsWith('.import'));
const countDatabases = async () =>
  ((await node.cluster.admin.get('/databases')).body as { items: unknown[] }).items.length;

beforeAll(async () => {
  node = await ImportingCluster.start({ agentVersion: '0.5.0' });
  await cli('login');
  await cli('sites add acme.example --quota 2M');
  await node.pack('large', { 'homedir/public_html/film.mp4': 'x'.repeat(3 * 1024 ** 2) });
  const backup = await node.pack('acme', { 'homedir/public_html/Menü.txt': '' });
  execFileSync('bsdtar', ['-cf', 'acme.zip', '--format=zip', '--options=zip:hdrcharset=CP850', `@${backup}`], {
    cwd: join(node.directory, 'imports'),
    env: { PATH: '/usr/bin', LC_ALL: 'C.UTF-8' },
  });
  await cli('sites add large.example --quota 2M');
});
afterEach(() => {
  node.before = () => undefined;
  node.received.length = 0;
});
afterAll(() => node.stop());

it.each([
  ['acme acme.zip', 1, '--encoding cp850'],
  ['acme cpmove-acme.tar.gz --encoding cp850', 5, 'is not a ZIP archive'],
  ['acme cpmove-acme.tar.gz --from public-html', 5, 'There are no files in public-html'],
  ['large cpmove-large.tar.gz', 5, 'large has only 2 MiB left'],
])('refuses the files of "sites import %s --cpanel" before it imports a database', async (words, status, reason) => {
  expect(await cli(`sites import ${words} --cpanel --wait`, status)).toContain(reason);
  expect([listCommands(), await countDatabases()]).toEqual([[], 0]);
});

it('imports the databases before the files, once the encoding is known', async () => {
  await cli('sites import acme acme.zip --cpanel --encoding cp850 --wait');
  expect(listCommands()).toEqual(['cpanel.import', 'site.import']);
  expect(await countDatabases()).toBeGreaterThan(0);
});

it('says that it could not check the files of a very large backup, and imports it', async () => {
  const tooLarge = new CommandRefused('command-timeout', 'The backup is too large to preview.');
  node.before = (type) => (type === 'import.examine' ? Promise.reject(tooLarge) : undefined);
  expect(await cli('sites import acme cpmove-acme.tar.gz --cpanel --wait')).toContain('too large to check');
  expect(listCommands()).toEqual(['cpanel.import', 'site.import']);
});
