import { execFileSync } from 'node:child_process';
import { mkdir, mkdtemp, readFile, rm, symlink, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, describe, expect, it } from 'vitest';
import { guardAgainstLinks } from './link-guard.js';

const NOBODY = 65_534;

/** Runs a script in a mount namespace whose mounts are shared, as under systemd. `"$@"` is the guard. */
const runOnHost = (script: string, guard: readonly string[], cwd: string): string =>
  execFileSync('unshare', ['--mount', 'sh', '-ec', `mount --make-rshared /; ${script}`, 'sh', ...guard], {
    cwd,
    encoding: 'utf8',
    env: { PATH: process.env.PATH },
  });

describe.runIf(process.getuid?.() === 0)(guardAgainstLinks.name, { timeout: 120_000 }, () => {
  let base: string;
  let store: string;

  beforeEach(async () => {
    base = await mkdtemp(join(tmpdir(), 'directorate-guard-'));
    store = join(base, 'store');
    await mkdir(store);
    await writeFile(join(base, 'secret'), 'secret');
  });
  afterEach(() => rm(base, { recursive: true }));

  it('stops links on the store and on mounts below it, for the command only', async () => {
    const script = `mount -t tmpfs -o nosuid tmpfs store; mkdir store/sub; mount -t tmpfs tmpfs store/sub
      for link in store/link store/sub/link; do
        ln -s "$PWD/secret" $link
        "$@" cat "$PWD/$link" 2>&1 | sed 's/.*: //'; "$@" readlink "$PWD/$link"; cat $link; echo
      done
      "$@" findmnt -n -o VFS-OPTIONS "$PWD/store"`;
    const ofOneLink = `Too many levels of symbolic links\n${base}/secret\nsecret\n`;
    expect(runOnHost(script, await guardAgainstLinks([store]), base)).toBe(
      `${ofOneLink}${ofOneLink}rw,nosuid,relatime,nosymfollow\n`,
    );
  });

  it('accepts a store whose own path leads through a link', async () => {
    await symlink(base, join(base, 'moved'));
    await writeFile(join(store, 'page'), 'page');
    const guard = await guardAgainstLinks([join(base, 'moved/store')]);
    expect(runOnHost('"$@" cat "$PWD/moved/store/page"', guard, base)).toBe('page');
  });

  it('does not keep another store mounted', async () => {
    const script = `mkdir other; mount -t tmpfs tmpfs other; touch other/file; mkfifo started unmounted
      "$@" sh -c "echo >$PWD/started; read line <$PWD/unmounted; ls $PWD/other; echo listed" &
      read line <started; umount other; echo >unmounted; wait`;
    expect(runOnHost(script, await guardAgainstLinks([store]), base)).toBe('listed\n');
  });

  it('refuses to go on without the right to mount', async () => {
    process.seteuid?.(NOBODY);
    const guarding = guardAgainstLinks([store]);
    process.seteuid?.(0);
    await expect(guarding).rejects.toMatchObject({
      code: 'unavailable',
      message: expect.stringMatching(/Linux 5\.14.*Operation not permitted/) as string,
    });
  });

  it('does not run the command if the store is gone', async () => {
    const guard = await guardAgainstLinks([store]);
    await rm(store, { recursive: true });
    expect(runOnHost('"$@" rm "$PWD/secret" 2>&1 || true', guard, base)).toContain('No such file');
    expect(await readFile(join(base, 'secret'), 'utf8')).toBe('secret');
    await expect(guardAgainstLinks([store])).rejects.toMatchObject({ code: 'command-failed' });
  });
});
