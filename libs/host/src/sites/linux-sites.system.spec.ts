import { chmod, chown, mkdir, mkdtemp, readdir, readFile, rm, stat, symlink, writeFile } from 'node:fs/promises';
import { createServer, type AddressInfo } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, it, vi } from 'vitest';
import { FakeHost } from '#libs/testing';
import { SpawnRunner } from '../command/spawn-runner.js';
import { LinuxSites } from './linux-sites.js';

let folder: string;
beforeAll(async () => {
  folder = await mkdtemp(join(tmpdir(), 'directorate-site-files-'));
});
afterAll(async () => rm(folder, { recursive: true }));

const real = new LinuxSites(new SpawnRunner());

describe.each([
  ['real', () => real],
  ['fake', () => new FakeHost().sites],
])('links and files of sites, %s', (name, make) => {
  const port = make();

  it('can be created, retargeted and removed', async () => {
    const www = join(folder, name, 'www');
    expect(await port.entries(www)).toEqual(new Map());
    await port.setLink(join(www, 'shop'), '/srv/stores/s1/shop');
    await port.setLink(join(www, 'shop'), '/srv/stores/s2/shop');
    await port.share(join(www, 'file'), 'text');
    expect(await port.entries(www)).toEqual(new Map([['shop', '/srv/stores/s2/shop'], ['file', null]])); // prettier-ignore
    await port.remove(join(www, 'shop'));
    await port.remove(join(www, 'shop'));
    expect([...(await port.entries(www)).keys()]).toEqual(['file']);
  });
});

describe(LinuxSites.name, () => {
  it('retargets a link while a reader is using it', async () => {
    const link = join(folder, 'moving');
    for (const store of ['one', 'two']) {
      await mkdir(join(folder, store));
      await writeFile(join(folder, store, 'page'), store);
    }
    await real.setLink(link, join(folder, 'one'));
    let isMoving = true;
    const seen = new Set<string>();
    const read = async (): Promise<void> => {
      while (isMoving) seen.add(await readFile(join(link, 'page'), 'utf8'));
    };
    const reading = Promise.all([read(), read()]);
    for (let n = 0; n < 200; n += 1) await real.setLink(link, join(folder, n % 2 === 0 ? 'two' : 'one'));
    isMoving = false;
    await reading;
    expect([...seen].sort()).toEqual(['one', 'two']);
  });

  it('does not replace a directory with a link', async () => {
    await mkdir(join(folder, 'taken', 'inside'), { recursive: true });
    await expect(real.setLink(join(folder, 'taken'), '/srv')).rejects.toThrow(/EISDIR|EEXIST|ENOTEMPTY/);
    expect([...(await real.entries(folder)).keys()].filter((name) => name.endsWith('.new'))).toEqual([]);
  });

  it('makes files readable for everybody or for one group', async () => {
    await real.share(join(folder, 'open'), '');
    expect((await stat(join(folder, 'open'))).mode & 0o777).toBe(0o644);
    const group = process.getgid?.();
    await real.share(join(folder, 'closed'), '', group);
    expect(await stat(join(folder, 'closed'))).toMatchObject({ gid: group });
    expect((await stat(join(folder, 'closed'))).mode & 0o777).toBe(0o640);
  });

  it('names the process that listens on a port', async () => {
    const server = createServer();
    await new Promise<void>((resolve) => server.listen(0, '127.0.0.1', resolve));
    const { port } = server.address() as AddressInfo;
    const [holder] = await real.holders([port]);
    server.close();
    expect(holder).toMatchObject({ port, isFreshNginx: false });
    expect(holder?.pid).toBe(process.pid);
    expect(await real.holders([])).toEqual([]);
  });

  it('finds the processes of a user and identifies them', async () => {
    const found = await real.processesOf(new Set([process.geteuid?.() ?? 0]));
    expect(found.map(({ pid }) => pid)).toContain(process.pid);
    const { users, groups } = await real.accounts();
    expect([users.get('root'), groups.get('www-data')]).toEqual([0, 33]);
  });
});

describe.runIf(process.getuid?.() === 0)('the directory of a site on an external store', () => {
  const uid = 30_077;
  const shown = async (path: string): Promise<string> => {
    const found = await stat(path);
    return `${found.uid}:${found.gid} ${(found.mode & 0o7777).toString(8)}`;
  };

  it('is created by the site’s user, or by root where only root may, and is then left unchanged', async () => {
    // The user must be able to traverse the parent directories.
    await chmod(folder, 0o755);
    for (const [name, mode] of [
      ['shared', 0o1777],
      ['for-root', 0o755],
    ] as const) {
      const store = join(folder, name);
      await mkdir(store);
      await chmod(store, mode);
      const path = join(store, 'shop');
      await real.makeExternalDirectory(uid, path);
      await real.makeExternalDirectory(uid, path);
      expect([await shown(path), await shown(join(path, 'html'))]).toEqual([`${uid}:33 710`, `${uid}:${uid} 755`]);
    }
  });

  it('is completed if another node has created it as root and not yet handed it to the site', async () => {
    const path = join(folder, 'for-root', 'half-made');
    await mkdir(path, { mode: 0o710 });
    await real.makeExternalDirectory(uid, path);
    expect(await shown(path)).toBe(`${uid}:33 710`);
  });

  it('is refused if it belongs to root and has contents', async () => {
    const path = join(folder, 'for-root', 'used');
    await mkdir(join(path, 'data'), { recursive: true, mode: 0o710 });
    await expect(real.makeExternalDirectory(uid, path)).rejects.toThrow(`${path} belongs to the user 0`);
  });

  it('is refused if another user created it or its html directory first', async () => {
    const path = join(folder, 'shared', 'taken');
    await mkdir(join(path, 'html'), { recursive: true });
    await chmod(path, 0o777);
    for (const made of [path, join(path, 'html')]) await chown(made, uid + 1, uid + 1);
    await expect(real.makeExternalDirectory(uid, path)).rejects.toThrow(`${path} belongs to the user ${uid + 1}`);
    await chown(path, uid, uid);
    await expect(real.makeExternalDirectory(uid, path)).rejects.toThrow(`${path}/html belongs to the user ${uid + 1}`);
  });

  it('is refused if it is a link, whose target stays as it is', async () => {
    const target = join(folder, 'private', 'secrets');
    await mkdir(target, { recursive: true, mode: 0o700 });
    await symlink(target, join(folder, 'shared', 'linked'));
    await expect(real.makeExternalDirectory(uid, join(folder, 'shared', 'linked'))).rejects.toThrow('symbolic link');
    expect([await shown(target), await readdir(target)]).toEqual(['0:0 700', []]);
  });

  it.each([0o777, 0o755, 0o710, 0])('is closed to other sites and opened to nginx, from mode %i', async (mode) => {
    const path = join(folder, 'shared', `open-${mode}`);
    await mkdir(path);
    await chown(path, uid, uid);
    await chmod(path, mode);
    await real.makeExternalDirectory(uid, path);
    expect(await shown(path)).toBe(`${uid}:33 710`);
  });

  it.each([
    ['chgrp', 0o755, `${uid}:${uid} 755`, /open to other sites.*group 33 and the mode 0710/],
    ['chmod', 0o755, `${uid}:33 755`, /open to other sites.*group 33 and the mode 0710/],
    ['chgrp', 0o710, `${uid}:${uid} 710`, /closed to nginx.*group 33 and the mode 0710/],
    ['chgrp', 0, `${uid}:${uid} 710`, /closed to nginx/],
  ])('is used with a warning if the server refuses %s, from mode %i', async (refused, mode, access, warning) => {
    const path = join(folder, 'shared', `no-${refused}-${mode}`);
    await mkdir(path);
    await chown(path, uid, uid);
    await chmod(path, mode);
    const runner = new SpawnRunner();
    const run = runner.run.bind(runner);
    vi.spyOn(runner, 'run').mockImplementation((command) =>
      command.args.includes(`/usr/bin/${refused}`)
        ? Promise.reject(new Error('Operation not permitted'))
        : run(command),
    );
    expect(await new LinuxSites(runner).makeExternalDirectory(uid, path)).toMatch(warning);
    expect([await shown(path), await readdir(path)]).toEqual([access, ['html']]);
    expect(await real.makeExternalDirectory(uid, path)).toBeNull();
  });

  it('is found by the check once its site has opened it, or replaced it with a link', async () => {
    const directories = ['sound', 'opened', 'swapped', 'gone'].map((name) => ({
      path: join(folder, 'shared', name),
      uid,
    }));
    const [sound = '', opened = '', swapped = '', gone = ''] = directories.map(({ path }) => path);
    for (const { path } of directories) await real.makeExternalDirectory(uid, path);
    expect(await real.findAlteredDirectories(directories)).toEqual([]);
    await chmod(opened, 0o755);
    for (const path of [swapped, gone]) await rm(path, { recursive: true });
    await symlink(sound, swapped);
    expect((await real.findAlteredDirectories(directories)).map(({ path }) => path)).toEqual([opened, swapped]);
  });

  it('refuses writes once the site has moved away, until it moves back', async () => {
    const path = join(folder, 'shared', 'moved');
    await real.makeExternalDirectory(uid, path);
    await real.closeExternalCopy(uid, path);
    await expect(real.makeFolderAs(uid, join(path, 'html/orders'))).rejects.toThrow('Permission denied');
    await real.makeExternalDirectory(uid, path);
    await real.makeFolderAs(uid, join(path, 'html/orders'));
  });

  it('counts as an open copy only while it belongs to the site', async () => {
    const directories = ['left', 'locked', 'deleted'].map((name) => ({ path: join(folder, 'shared', name), uid }));
    for (const { path } of directories.slice(0, 2)) await real.makeExternalDirectory(uid, path);
    await chown(join(folder, 'shared', 'locked'), 0, uid);
    expect(await real.findOpenCopies(directories)).toEqual(directories.slice(0, 1));
  });

  it('says what to do when the NFS server lets nobody create it', async () => {
    await writeFile(join(folder, 'file'), '');
    await expect(real.makeExternalDirectory(uid, join(folder, 'file', 'shop'))).rejects.toThrow(
      /chmod 1777.*user 30077/,
    );
  });
});
