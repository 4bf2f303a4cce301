import { execFile, execFileSync, spawn } from 'node:child_process';
import { once } from 'node:events';
import { existsSync, readdirSync, statSync } from 'node:fs';
import { chmod, mkdir, readFile, rename, rm, symlink, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { afterAll, beforeAll, beforeEach, describe, expect, it, onTestFinished } from 'vitest';
import type { ServedSite } from '#libs/contracts';
import { canServe, WebRig } from '../../testing/web-rig.js';

const SOON = { timeout: 40_000, interval: 100 };
const SECRET = 'private words';

const listProcesses = (): string => execFileSync('ps', ['-eo', 'uid=,comm=']).toString();

describe.skipIf(!canServe || !existsSync('/usr/bin/bwrap'))('the mailboxes of a site', { timeout: 120_000 }, () => {
  let rig: WebRig;
  let shop: ServedSite;
  let home: string;

  const wrap = (line: string) => rig.part.sandboxes.wrap('shop', { program: 'sh', args: ['-c', line] });
  const run = (line: string, uid = 0, prefix: readonly string[] = []): Promise<string> =>
    new Promise((resolve) => {
      const { program, args } = wrap(line);
      execFile('/usr/bin/env', [...prefix, program, ...args], { uid, gid: uid, env: {} }, (_error, stdout, stderr) =>
        resolve(stdout + stderr),
      );
    });
  const inPhp = async (line: string): Promise<string> => {
    const inHome = `exec 2>&1; cd ${rig.places.www}/shop; ${line}`;
    return (await rig.get(shop, `/shell.php?line=${encodeURIComponent(inHome)}`)).body;
  };
  const ways: Record<string, (line: string) => Promise<string>> = {
    PHP: inPhp,
    'a command': run,
    'a login': (line) => run(line, shop.uid),
    'a command on a store that squashes root': (line) =>
      run(line, 0, ['/usr/bin/setpriv', '--bounding-set', '-dac_override,-dac_read_search']),
  };
  /** Starts a command that only SIGKILL ends. */
  async function startLasting(): Promise<{ readonly exit: Promise<unknown> }> {
    const { program, args } = wrap('trap "" HUP TERM; echo up; exec sleep 60');
    const child = spawn(program, args, { env: {}, stdio: ['ignore', 'pipe', 'ignore'] });
    onTestFinished(() => void child.kill('SIGKILL'));
    const exit = once(child, 'exit').then(([status]: unknown[]) => status);
    await once(child.stdout, 'data');
    return { exit };
  }
  async function deliver(): Promise<void> {
    await mkdir(join(home, 'mail/box'), { recursive: true });
    await writeFile(join(home, 'mail/box/letter'), SECRET);
    execFileSync('chown', ['-R', `${shop.uid}:${shop.uid}`, join(home, 'mail')]);
  }

  beforeAll(async () => {
    rig = await WebRig.create();
    const site = await rig.createSite('shop', 58_411, { 'shell.php': '<?php echo shell_exec($_GET["line"]);' });
    shop = { ...site, hasMailboxes: true };
    home = rig.homeOf(shop);
  }, 120_000);
  beforeEach(async () => {
    await deliver();
    expect((await rig.serve(shop)).failures).toEqual([]);
  }, 120_000);
  afterAll(() => rig.close(), 120_000);

  it.each(Object.entries(ways))('are an empty directory for %s, which it cannot change', async (_name, ask) => {
    await expect.poll(() => ask('echo up').catch(() => ''), SOON).toBe('up\n');
    expect(await ask('ls -A mail; tar cf /tmp/all.tar . && rsync -a . /tmp/all && grep -rl private /tmp')).toBe('');
    for (const line of ['mv mail taken', 'rmdir mail', 'touch mail/new', 'chmod 711 mail', 'umount mail'])
      expect(await ask(`${line} 2>/dev/null || echo refused`), line).toBe('refused\n');
    expect(await ask('cat /proc/[0-9]*/root$PWD/mail/box/letter /proc/[0-9]*/fd/*/mail/box/letter')).not.toContain(
      SECRET,
    );
    expect(await ask('id -G')).toBe(`${shop.uid}\n`);
    expect(await readFile(join(home, 'mail/box/letter'), 'utf8')).toBe(SECRET);
  });

  it('are not served through a link, even if the site had opened their directory', async () => {
    for (const path of ['mail', 'mail/box', 'mail/box/letter']) await chmod(join(home, path), 0o755);
    await run('ln -s ../mail/box/letter html/letter.txt');
    expect(statSync(join(home, 'mail')).mode & 0o777).toBe(0o700);
    expect((await rig.get(shop, '/letter.txt')).body).not.toContain(SECRET);
  });

  it('are hidden from the first one on, also from the programs that were running', async () => {
    await rig.serve({ ...shop, hasMailboxes: undefined });
    for (const ask of Object.values(ways)) await expect.poll(() => ask('cat mail/box/letter'), SOON).toBe(SECRET);
    await inPhp('setsid sleep 600 >/dev/null 2>&1 &');
    const { exit } = await startLasting();
    await rig.serve(shop);
    await expect.poll(() => inPhp('ls -A mail; echo up'), SOON).toBe('up\n');
    expect(await exit).toBe(137);
    await expect.poll(listProcesses, SOON).not.toContain('58411 sleep');
  });

  it.each(['missing', 'a file', 'a link'])('get a directory of their own if mail is %s', async (kind) => {
    await rig.part.sandboxes.endOn('s1');
    await rm(join(home, 'mail'), { recursive: true });
    if (kind === 'a file') await writeFile(join(home, 'mail'), 'own');
    if (kind === 'a link') await symlink('html', join(home, 'mail'));
    expect(await run('ls -A mail; ls html/shell.php')).toBe('html/shell.php\n');
    expect(statSync(join(home, 'mail'))).toMatchObject({ uid: shop.uid, gid: shop.uid, mode: 0o4_0700 });
    const kept = readdirSync(home).filter((name) => name.startsWith('mail-before-'));
    expect(kept).toHaveLength(kind === 'missing' ? 0 : 1);
    for (const name of kept) await rm(join(home, name));
  });

  it('end a sandbox when their directory is replaced from outside', async () => {
    const { exit } = await startLasting();
    // The supervisor's first check is over by then.
    await sleep(1500);
    await rename(join(home, 'mail'), join(rig.root, 'former-mail'));
    await deliver();
    expect(await exit).toBe(137);
    await expect.poll(() => inPhp('ls -A mail; echo up'), SOON).toBe('up\n');
  });

  it('do not let a command outlive the program that has started it', async () => {
    const { program, args } = wrap('echo up; exec sleep 600');
    const line = ['-c', '/usr/bin/setpriv --pdeathsig=KILL "$@" & wait', 'sh', program, ...args];
    const parent = spawn('/bin/sh', line, { env: {}, stdio: ['ignore', 'pipe', 'ignore'] });
    await once(parent.stdout, 'data');
    parent.kill('SIGKILL');
    await expect.poll(listProcesses, SOON).not.toContain('58411 sleep');
  });

  it('stay hidden if the site closes its home while a sandbox starts', async () => {
    onTestFinished(() => chmod(home, 0o710));
    await chmod(home, 0);
    expect(await run('chmod 710 ~; cat ~/mail/box/letter')).toContain('cannot hide');
  });

  it('do not stop a site that has no space for their directory, until that exists', async () => {
    await rig.part.sandboxes.endOn('s1');
    execFileSync('mount', ['-t', 'tmpfs', '-o', `nr_inodes=2,uid=${shop.uid},mode=710`, 'full', home]);
    onTestFinished(() => void execFileSync('umount', ['--lazy', home]));
    await writeFile(join(home, 'large'), '');
    const { exit } = await startLasting();
    expect(await run('rm large && echo removed')).toBe('removed\n');
    expect(await run('ls')).toBe('mail\n');
    expect(await exit).toBe(137);
  });
});
