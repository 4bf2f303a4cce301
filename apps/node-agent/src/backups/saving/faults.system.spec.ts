import { spawn } from 'node:child_process';
import { randomBytes } from 'node:crypto';
import { once } from 'node:events';
import { mkdir, readdir, readFile, rm, writeFile } from 'node:fs/promises';
import { afterAll, beforeAll, describe, expect, it, vi } from 'vitest';
import { freePort } from '#libs/testing';
import { systemClock } from '../../shared/clock.js';
import { BackupRig, MIB, run } from '../../testing/backup-rig.js';
import { SCRATCH, withScratchDirectory } from '../extraction/scratch.js';
import { Restic } from '../restic.js';
import { StoreBackups } from '../store-backups.js';

let rig: BackupRig;
let backups: StoreBackups;

async function backUp(): Promise<string> {
  await backups.make(rig.store);
  const { state, detail } = backups.statusOf(rig.store.id);
  return `${state}: ${detail}`;
}

const hasLock = async () => (await readdir(`${rig.repository}/locks`)).some((name) => name.length === 64);

/** Kills a restic while it has its lock. */
async function leaveLock(hostName: string): Promise<void> {
  const restic = ['restic', '--no-cache', '-r', rig.repository, '-p', rig.passwordFile, 'backup', '--stdin'];
  const child = spawn('unshare', ['--uts', 'sh', '-c', 'hostname "$0" && exec "$@"', hostName, ...restic]);
  await vi.waitUntil(hasLock, { timeout: 100_000 });
  child.kill('SIGKILL');
  await once(child, 'exit');
}

describe.runIf(process.getuid?.() === 0)('a backup', { timeout: 400_000 }, () => {
  beforeAll(async () => {
    rig = await BackupRig.create();
    for (const site of ['shop', 'blog']) await rig.addSite(site);
    backups = new StoreBackups({ ...rig.composeOptions(), stores: () => [rig.store], rootOf: () => rig.root });
    expect(await backUp()).toMatch(/^done/);
  }, 200_000);
  afterAll(() => rig.remove());

  it('names a read-only destination, which can still be verified', async () => {
    await run('mount', ['-o', 'bind,ro', rig.disk, rig.disk]);
    try {
      expect(await backUp()).toMatch(/^failed: The backup destination \S+ is read-only/);
      const asked = { keys: ['shop'], readsAll: true, discardsDamaged: false, onProgress: () => undefined };
      expect(await backups.verify(rig.store.id, asked)).toEqual([]);
    } finally {
      await run('umount', ['--lazy', rig.disk]);
    }
  });

  it.each(['sftp', 's3'] as const)('names an unreachable destination (%s)', async (kind) => {
    const port = await freePort();
    const to =
      kind === 'sftp'
        ? { kind, user: 'backup', host: '127.0.0.1', port, path: '/srv', privateKey: '' }
        : { kind, url: `http://127.0.0.1:${port}/bucket`, accessKeyId: 'id', secretAccessKey: 'secret' };
    const restic = new Restic({ to, password: 'password' }, `${rig.base}/remote`, systemClock);
    await expect(restic.readRepositoryId('main')).rejects.toThrow(
      /is unreachable(.*connection refused|, or has refused the login)/i,
    );
  });

  it("is made despite a dead host's lock, which is named when it blocks a prune", async () => {
    await leaveLock('dead-host');
    expect(await backUp()).toMatch(/^done/);
    await expect(rig.composeOptions().restic.forget('main', [], false)).rejects.toThrow('on dead-host has locked');
    await rig.restic('unlock', '--remove-all');
  });

  it('that is killed midway fails, and hinders neither the next one nor a prune', async () => {
    const before = await backups.listSnapshots(rig.store);
    await rig.write('shop', 'video', randomBytes(100 * MIB));
    const measureRepository = async () => Number.parseInt((await run('du', ['-sb', rig.repository])).stdout);
    const outcome = backUp();
    await vi.waitUntil(async () => (await measureRepository().catch(() => 0)) > 5 * MIB, {
      timeout: 100_000,
      interval: 20,
    });
    const child = await run('pgrep', ['--parent', String(process.pid), '--full', `${rig.repository} backup`]);
    process.kill(Number.parseInt(child.stdout), 'SIGKILL');
    expect(await outcome).toMatch(/^failed: restic was killed/);
    expect([await backups.listSnapshots(rig.store), await hasLock()]).toEqual([before, true]);

    await rm(`${rig.root}/shop/video`);
    expect(await backUp()).toMatch(/^done/);
    await rig.composeOptions().restic.forget('main', [], false);
    expect([backups.verifications.get(rig.store.id).damage, await hasLock()]).toEqual([null, false]);
  });

  it('loop removes the test restore of a killed agent, but not a running one', async () => {
    const root = rig.state.pathOf('verification');
    const killed = spawn('sleep', ['60']);
    killed.kill('SIGKILL');
    await once(killed, 'exit');
    const restarted = new StoreBackups({ ...rig.composeOptions(), stores: () => [], rootOf: () => rig.root });
    await withScratchDirectory(root, async (running) => {
      await writeFile(`${running}/page`, 'text');
      await run('cp', ['-r', running, running.replace(`.${process.pid}.`, `.${killed.pid}.`)]);
      expect(await readdir(`${root}/${SCRATCH}`)).toHaveLength(2);
      restarted.start();
      await vi.waitUntil(async () => (await readdir(`${root}/${SCRATCH}`)).length < 2, { timeout: 100_000 });
      await restarted.stop();
      expect(await readFile(`${running}/page`, 'utf8')).toBe('text');
    });
  });

  it('is made despite an unreadable lock', async () => {
    await writeFile(`${rig.repository}/locks/${'1'.repeat(64)}`, Buffer.alloc(150));
    expect(await backUp()).toMatch(/^done/);
  });

  it('is complete although files and directories vanish all the time', async () => {
    const churn = 'while :; do mkdir $(seq -f d%g 200); touch $(seq -f f%g 200); rm -r d* f*; done';
    const child = spawn('sh', ['-c', churn], { cwd: `${rig.root}/shop/html` });
    expect(await backUp().finally(() => child.kill())).toMatch(/^done/);
  });

  it('is partial for the site whose file cannot be read', async () => {
    const [before] = backups.verifications.get(rig.store.id).parts;
    const deep = `${rig.root}/shop/deep`;
    await mkdir(deep);
    // No path can be this long, so this fails for root too.
    await run('mkdir', ['-p', deep + `/${'d'.repeat(200)}`.repeat(21)]);
    const outcome = await backUp().finally(() => run('rm', ['-r', deep]));
    expect(outcome).toMatch(/^failed: .* lacks files of shop: /);
    const [shop, blog] = backups.verifications.get(rig.store.id).parts;
    expect([shop?.backedUpAt === before?.backedUpAt, blog?.backedUpAt === before?.backedUpAt]).toEqual([true, false]);
  });
});
