import { execFileSync } from 'node:child_process';
import { chmod, mkdtemp, symlink, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { SpawnRunner } from '../command/spawn-runner.js';
import { AllowedChecks } from './allowed-checks.js';
import { LinuxCheckFiles } from './linux-check-files.js';
import { LinuxPrograms } from './linux-programs.js';

const isRoot = process.getuid?.() === 0;

const folder = await mkdtemp(join(tmpdir(), 'directorate-check-files-'));
const allowed = new AllowedChecks(join(folder, 'list'));
beforeAll(async () => {
  await chmod(folder, 0o755);
  await writeFile(join(folder, 'state'), 'in service\n');
  const list = [
    'program nobody /bin/sh ...',
    'program root /usr/bin/id',
    ...['/state', '/missing', '/pipe', '/link', ''].map((name) => `file nobody ${folder}${name}`),
    `file root ${folder}/list`,
  ];
  await writeFile(join(folder, 'list'), list.join('\n'), { mode: 0o600 });
});
afterAll(() => rm(folder, { recursive: true }));

describe(LinuxPrograms.name, () => {
  const programs = new LinuxPrograms(new SpawnRunner(), allowed);
  const run = (argv: readonly string[], user = 'nobody', timeoutMs = 20_000) =>
    programs.run({ argv, server: ['192.0.2.1', '80'], user, timeoutMs, maxOutputBytes: 1000 });

  it.runIf(isRoot)('runs as the unprivileged user, without groups', async () => {
    expect(await run(['/bin/sh', '-c', 'id'])).toMatchObject({
      exitCode: 0,
      stdout: expect.stringMatching(/^uid=65534\(nobody\) gid=65534\(nogroup\) groups=65534\(nogroup\)\n$/) as string,
    });
  });

  it.runIf(isRoot)('returns every exit status, and cannot gain privileges', async () => {
    expect(await run(['/bin/sh', '-c', 'grep NoNewPrivs /proc/self/status; exit 77'])).toMatchObject({
      exitCode: 77,
      stdout: 'NoNewPrivs:\t1\n',
    });
  });

  it('never runs as root', async () => {
    await expect(run(['/usr/bin/id'], 'root')).rejects.toThrow('never runs a program or reads a file as root');
  });

  it.runIf(isRoot)('reports a program that times out', async () => {
    const endless = run(['/bin/sh', '-c', 'exec sleep 9'], 'nobody', 100);
    await expect(endless).rejects.toMatchObject({ code: 'command-timeout' });
  });
});

describe.runIf(isRoot)(LinuxCheckFiles.name, () => {
  const files = new LinuxCheckFiles(new SpawnRunner(), allowed);

  it("reads nothing with root's rights, even through a link or if the list asks for it", async () => {
    await symlink(join(folder, 'list'), join(folder, 'link'));
    await expect(files.read(join(folder, 'link'), 100)).rejects.toThrow('the user nobody cannot read');
    await expect(files.read(join(folder, 'list'), 100)).rejects.toThrow('reads a file as root');
  });

  it('refuses a list that others can write', async () => {
    await writeFile(join(folder, 'open'), `file nobody ${folder}/state`);
    await chmod(join(folder, 'open'), 0o666);
    await expect(new AllowedChecks(join(folder, 'open')).findReader(`${folder}/state`)).rejects.toThrow('only by root');
  });

  it('reads the beginning of a file', async () => {
    expect(await files.read(join(folder, 'state'), 100)).toBe('in service\n');
    expect(await files.read(join(folder, 'state'), 2)).toBe('in');
  });

  it('returns null for a missing file', async () => {
    expect(await files.read(join(folder, 'missing'), 100)).toBeNull();
  });

  it('does not block on a pipe or read a directory', async () => {
    execFileSync('/usr/bin/mkfifo', [join(folder, 'pipe')]);
    await expect(files.read(join(folder, 'pipe'), 100)).rejects.toThrow('not a plain file');
    await expect(files.read(folder, 100)).rejects.toThrow('not a plain file');
  });
});
