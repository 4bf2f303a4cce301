import { execFile } from 'node:child_process';
import { chmod, mkdir, mkdtemp, readdir, readFile, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { readManagerConfig } from '#libs/config';
import { SpawnRunner } from '#libs/host';
import { freePort } from '#libs/testing';
import { copyBackup } from '../../../apps/manager/src/manager-backup/copies/copy-backup.js';
import { systemClock } from '../../../apps/node-agent/src/shared/clock.js';
import { Restic } from '../../../apps/node-agent/src/backups/restic.js';
import { readBackupRecord } from '../../../apps/manager/src/backups/model/backup-directory.js';
import type { Site } from '../../../apps/manager/src/installation/site.js';
import { type SftpServer, startSftpServer } from '../../shared/servers/sftp-server.js';

const run = promisify(execFile);
const NIGHTS = ['2026-12-01', '2026-12-02', '2026-12-03'].map((day) => `directorate-${day}T03-00-00.backup`);

let dir: string;
let port: number;
let server: SftpServer;

/** The settings of a manager that copies its backups to this place and keeps two. */
const configOf = (place: string) =>
  readManagerConfig({
    DATABASE_URL: 'postgres://manager@127.0.0.1/directorate',
    REDIS_URL: 'redis://127.0.0.1',
    DIRECTORATE_STATE_DIR: join(dir, 'state'),
    DIRECTORATE_BACKUPS_KEPT: '2',
    DIRECTORATE_BACKUP_COPY_TO: place,
    DIRECTORATE_BACKUP_SSH_KEY_FILE: join(dir, 'key'),
  });

async function copy(place: string, name: string, isNewPlace = false): Promise<string | null> {
  const file = join(dir, 'state', 'backups', name);
  await writeFile(file, `the backup ${name}`);
  const site: Site = {
    settingsDir: join(dir, 'etc'),
    stateDir: join(dir, 'state'),
    runDir: join(dir, 'run'),
    commands: new SpawnRunner(),
    now: () => new Date('2026-12-03T03:00:10Z'),
  };
  return copyBackup(site, configOf(place), file, isNewPlace);
}

beforeAll(async () => {
  dir = await mkdtemp(join(tmpdir(), 'dtest-copies-'));
  await chmod(dir, 0o755);
  await mkdir(join(dir, 'state', 'backups'), { recursive: true });
  await mkdir(join(dir, 'disk'));
  await run('ssh-keygen', ['-q', '-t', 'ed25519', '-N', '', '-f', join(dir, 'key')]);
  server = await startSftpServer(dir, await readFile(join(dir, 'key.pub'), 'utf8'));
  ({ port } = server);
});
afterAll(async () => {
  await server.stop();
  await rm(dir, { recursive: true });
});

describe('a copy of a backup', () => {
  it('is copied to another host, where the oldest copies are deleted', async () => {
    const place = `sftp://root@127.0.0.1:${port}${dir}/over there`;
    const name = `root@127.0.0.1:${dir}/over there`;
    for (const night of NIGHTS) expect(await copy(place, night)).toBe(name);
    expect(await readdir(join(dir, 'over there'))).toEqual(NIGHTS.slice(1));
    expect(await readFile(join(dir, 'over there', NIGHTS[2] ?? ''), 'utf8')).toBe(`the backup ${NIGHTS[2]}`);
    expect(await readBackupRecord(join(dir, 'state'))).toMatchObject({
      copy: { at: '2026-12-03T03:00:10.000Z', to: name },
    });
  });

  it('is copied to another disk', async () => {
    for (const night of NIGHTS) await copy(join(dir, 'disk'), night);
    expect(await readdir(join(dir, 'disk'))).toEqual(NIGHTS.slice(1));
  });

  it('does not fill the local disk when the target disk is not mounted', async () => {
    await expect(copy(join(dir, 'unmounted'), NIGHTS[0] ?? '')).rejects.toThrow('for backup copies does not exist');
  });

  it.each(['directory', 'sftp'])('does not start again in an empty mount point unless asked: %s', async (kind) => {
    const path = join(dir, `mount-point-${kind}`);
    const place = kind === 'sftp' ? `sftp://root@127.0.0.1:${port}${path}` : path;
    const [first = '', second = ''] = NIGHTS;
    await mkdir(path);
    await copy(place, first);
    await rm(join(path, first));
    await expect(copy(place, second)).rejects.toThrow('has none of the earlier copies');
    expect(await readdir(path)).toEqual([]);
    await copy(place, second, true);
    expect(await readdir(path)).toEqual([second]);
  });

  it("reports a refused login, and how to test it as the manager's user", async () => {
    await expect(copy(`sftp://nobody@127.0.0.1:${port}/srv`, NIGHTS[0] ?? '')).rejects.toMatchObject({
      message: expect.stringMatching(
        /^The backup could not be copied to nobody@127\.0\.0\.1: .*Permission denied/,
      ) as string,
      hint: expect.stringContaining(`runuser -u root -- sftp -P ${port}`) as string,
    });
  });

  it('reports a host that does not answer', async () => {
    await expect(copy(`sftp://root@127.0.0.1:${await freePort()}/srv`, NIGHTS[0] ?? '')).rejects.toThrow(
      'Connection refused',
    );
  });

  it('reports a host whose key has changed', async () => {
    const knownHosts = join(dir, 'state', 'backup-known-hosts');
    await writeFile(knownHosts, `[127.0.0.1]:${port} ${await readFile(join(dir, 'key.pub'), 'utf8')}`);
    const copying = copy(`sftp://root@127.0.0.1:${port}/srv`, NIGHTS[0] ?? '').finally(() => rm(knownHosts));
    await expect(copying).rejects.toThrow('Host key verification failed');
  });
});

describe('a backup of a store', () => {
  it('is stored on another host, and can be read from there', async () => {
    const to = { kind: 'sftp', user: 'root', host: '127.0.0.1', port, path: join(dir, 'sites') } as const;
    const passwordFile = join(dir, 'password');
    await writeFile(passwordFile, 'a password for tests only');
    const restic = new Restic({ to, passwordFile, sshKeyFile: join(dir, 'key') }, join(dir, 'restic'), systemClock);
    await mkdir(join(dir, 'main/shop'), { recursive: true });
    await writeFile(join(dir, 'main/shop/page'), 'hello');
    expect(await restic.readRepositoryId('main')).toBeNull();
    await restic.createRepository('main');
    const snapshot = { path: join(dir, 'main'), without: [], skipped: [], parentId: undefined, limitMs: 600_000 };
    expect(await restic.save('main', snapshot)).toMatchObject({ files: 1, readErrors: new Map() });
    const [newest] = await restic.snapshots('main');
    let archive = '';
    await restic.dump('main', newest?.id ?? '', join(dir, 'main/shop'), async (from) => {
      for await (const part of from) archive += String(part);
    });
    expect(archive).toContain('hello');
  });
});
