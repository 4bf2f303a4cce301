import { execFileSync } from 'node:child_process';
import { once } from 'node:events';
import { existsSync } from 'node:fs';
import {
  appendFile,
  chmod,
  chown,
  link,
  mkdir,
  mkdtemp,
  readdir,
  readFile,
  readlink,
  rm,
  stat,
  symlink,
  truncate,
  utimes,
  writeFile,
} from 'node:fs/promises';
import { createServer, connect, type AddressInfo, type Socket } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, describe, expect, it, onTestFinished } from 'vitest';
import { swapWhenOpened } from '#libs/testing';
import { SpawnRunner } from '../command/spawn-runner.js';
import { DirectoryCopier } from './directory-copier.js';
import type { CopyRound } from './storage-ports.js';

const canCopy = process.getuid?.() === 0 && existsSync('/usr/bin/rsync');

describe.skipIf(!canCopy)(DirectoryCopier.name, () => {
  const copier = new DirectoryCopier(new SpawnRunner());
  let root: string;
  let [from, to] = ['', ''];
  let percents: number[];

  const round = (compare: CopyRound['compare'], way: CopyRound['to'], signal = new AbortController().signal) =>
    copier.copy({ from, to: way, compare, signal, onProgress: ({ percent }) => percents.push(percent) });
  const textOf = (name: string): Promise<string> => readFile(join(to, name), 'utf8');

  beforeEach(async () => {
    root = await mkdtemp(join(tmpdir(), 'directorate-copier-'));
    [from, to, percents] = [join(root, 'from'), join(root, 'to'), []];
    for (const folder of [from, join(from, 'html'), to]) await mkdir(folder);
    await writeFile(join(from, 'html/page'), 'old text');
    await writeFile(join(to, 'left over'), 'of an earlier site');
  });
  afterEach(() => rm(root, { recursive: true }));

  it('preserves owners, modes, times, links, holes and attributes, and deletes removed files', async () => {
    await chown(join(from, 'html/page'), 58_001, 58_002);
    await utimes(join(from, 'html/page'), 1_700_000_000, 1_700_000_000);
    await link(join(from, 'html/page'), join(from, 'html/same'));
    await writeFile(join(from, 'html/sparse'), '');
    await truncate(join(from, 'html/sparse'), 64 * 1024 ** 2);
    execFileSync('python3', [
      '-c',
      `import os; os.setxattr(${JSON.stringify(join(from, 'html/page'))}, 'user.note', b'kept')`,
    ]);
    expect(await round('times', to)).toMatchObject({ isWhole: true });
    const [page, same, sparse] = await Promise.all(
      ['page', 'same', 'sparse'].map((name) => stat(join(to, 'html', name))),
    );
    expect(page).toMatchObject({ uid: 58_001, gid: 58_002, mtimeMs: 1_700_000_000_000, ino: same?.ino });
    expect(sparse?.size).toBe(64 * 1024 ** 2);
    expect(sparse?.blocks).toBeLessThan(1000);
    const note = `import os; print(os.getxattr(${JSON.stringify(join(to, 'html/page'))}, 'user.note').decode())`;
    expect(execFileSync('python3', ['-c', note], { encoding: 'utf8' }).trim()).toBe('kept');
    expect(existsSync(join(to, 'left over'))).toBe(false);
  }, 60_000);

  it('copies as a user, who then owns the copy, and names the files that this user cannot read', async () => {
    const uid = 30_077;
    await chmod(root, 0o755);
    await chown(from, uid, 33);
    await rm(to, { recursive: true });
    await chmod(root, 0o1777);
    for (const name of ['html', 'html/page']) await chown(join(from, name), uid, uid);
    await writeFile(join(from, 'html/of root'), 'readable');
    await copier.makeOutside(to, uid);
    expect([await copier.isMade(to, uid), await copier.isMade(to, 30_078)]).toEqual([true, false]);
    const asUser = (compare: CopyRound['compare']): ReturnType<DirectoryCopier['copy']> =>
      copier.copy({
        from,
        to,
        compare,
        asUser: uid,
        signal: new AbortController().signal,
        onProgress: () => undefined,
      });
    expect(await asUser('times')).toMatchObject({ isWhole: true });
    expect(await stat(join(to, 'html/of root'))).toMatchObject({ uid, gid: uid });
    const { atime, mtime } = await stat(join(from, 'html/page'));
    await writeFile(join(from, 'html/page'), 'NEW text');
    await utimes(join(from, 'html/page'), atime, mtime);
    await asUser({ changedSince: new Date() });
    expect(await textOf('html/page')).toBe('NEW text');
    await chmod(join(from, 'html/of root'), 0o600);
    await writeFile(join(from, 'html/of root'), 'for root alone');
    await expect(asUser('times')).rejects.toThrow(/site's user cannot read.*of root/s);
  }, 60_000);

  it('sends files over a connection to a receiving node', async () => {
    const server = createServer((socket) => void copier.receive(to, socket)).listen(0, '127.0.0.1');
    const way = (): Promise<Socket> =>
      new Promise((resolve) => {
        const socket = connect((server.address() as AddressInfo).port, '127.0.0.1', () => resolve(socket));
      });
    await new Promise((resolve) => server.once('listening', resolve));
    await round('times', way);
    expect(await textOf('html/page')).toBe('old text');
    expect(percents.at(-1)).toBe(100);
    await appendFile(join(from, 'html/page'), ', and more');
    expect(await round('times', way)).toMatchObject({ isWhole: true });
    expect(await textOf('html/page')).toBe('old text, and more');
    server.close();
  }, 60_000);

  it('uses checksums to find changes that timestamps miss, in all files or only in changed ones', async () => {
    await round('times', to);
    const { atime, mtime } = await stat(join(from, 'html/page'));
    const since = new Date();
    const change = async (text: string): Promise<void> => {
      await writeFile(join(from, 'html/page'), text);
      await utimes(join(from, 'html/page'), atime, mtime);
      await utimes(join(to, 'html/page'), atime, mtime);
    };
    await change('NEW text');
    await round('times', to);
    expect(await textOf('html/page')).toBe('old text');
    await round({ changedSince: since }, to);
    expect(await textOf('html/page')).toBe('NEW text');
    await change('new TEXT');
    await round('checksums', to);
    expect(await textOf('html/page')).toBe('new TEXT');
  }, 60_000);

  describe.each(['on this node', 'on another node'])('with a site that swaps in links, and a target %s', (place) => {
    const uid = 30_077;
    let way: CopyRound['to'];
    let other: string;

    beforeEach(async () => {
      other = join(root, 'other');
      await chmod(root, 0o755);
      await mkdir(other, { mode: 0o700 });
      await writeFile(join(other, 'config'), 'the secret of other');
      await mkdir(join(from, 'html/d'));
      for (const name of ['a', 'config']) await writeFile(join(from, 'html/d', name), 'own');
      await symlink('page', join(from, 'html/start'));
      execFileSync('chown', ['-R', '-h', `${uid}:${uid}`, from]);
      way = to;
      if (place === 'on this node') return;
      const server = createServer((socket) => void copier.receive(to, socket)).listen(0, '127.0.0.1');
      onTestFinished(() => void server.close());
      await once(server, 'listening');
      way = () => Promise.resolve(connect((server.address() as AddressInfo).port, '127.0.0.1'));
    });

    const copyDuringSwap = async (home: string): Promise<void> => {
      const swap = { uid, trigger: join(from, 'html/d/a'), directory: join(home, 'html/d'), target: other };
      const { swapped } = await swapWhenOpened(swap);
      // A round may fail because of the swap. The caller then starts the next one.
      await round('times', way).catch(() => undefined);
      await swapped;
    };

    it('reads nothing through them, and copies them as links in the next round', async () => {
      await copyDuringSwap(from);
      expect(await textOf('html/d/config').catch(() => 'missing')).not.toContain('secret');
      expect(await round('times', way)).toMatchObject({ isWhole: true });
      expect([await readlink(join(to, 'html/d')), await readlink(join(to, 'html/start'))]).toEqual([other, 'page']);
      expect(await textOf('html/d.old/config')).toBe('own');
    }, 120_000);

    it('writes nothing through them, and replaces them in the next round', async () => {
      await round('times', way);
      for (const name of ['a', 'planted']) await writeFile(join(from, 'html/d', name), 'changed');
      await copyDuringSwap(to);
      expect(await readdir(other)).toEqual(['config']);
      expect(await round('times', way)).toMatchObject({ isWhole: true });
      expect([await textOf('html/d/planted'), await readdir(other)]).toEqual(['changed', ['config']]);
    }, 120_000);
  });

  it('stops at once when it is aborted, and explains why a copy failed', async () => {
    await expect(round('times', to, AbortSignal.abort(new Error('cancelled')))).rejects.toThrow('cancelled');
    await rm(from, { recursive: true });
    await expect(round('times', to)).rejects.toThrow(/rsync: exit 23: .*No such file/);
  }, 60_000);
});
