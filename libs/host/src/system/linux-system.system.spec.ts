import { spawn } from 'node:child_process';
import { hash } from 'node:crypto';
import { once } from 'node:events';
import { appendFile, mkdir, mkdtemp, readdir, readFile, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { basename, dirname, join } from 'node:path';
import { afterEach, beforeEach, describe, expect, it } from 'vitest';
import type { CommandRunner, HostCommand } from '../command/command-runner.js';
import { SpawnRunner } from '../command/spawn-runner.js';
import type { FilePort } from '../files/file-port.js';
import { LinuxSystem } from './linux-system.js';
import { UPGRADE_LOG } from './system-port.js';

/** A Debian system of its own for apt and dpkg. */
let root: string;
let system: LinuxSystem;

const runInRoot: CommandRunner['run'] = ({ program, args, ...rest }) =>
  new SpawnRunner().run({
    timeoutMs: 60_000,
    ...rest,
    program: 'env',
    args: [`APT_CONFIG=${root}/apt.conf`, `DPKG_ROOT=${root}`, `HOME=${root}`, program, ...args],
  });
const run = async (program: string, ...args: string[]): Promise<string> => (await runInRoot({ program, args })).stdout;

/** Runs the commands of a transient unit in their order. The install chapter `rolling` does so with systemd. */
async function runUnit({ args }: HostCommand): Promise<void> {
  for (const option of args) {
    const [, mayFail, line] = /^--property=ExecStartPre=(-?)(.+)$/.exec(option) ?? [];
    const [program = '', ...words] = line?.replace(UPGRADE_LOG, `${root}/log`).split(' ') ?? ['true'];
    await runInRoot({ program, args: words, expectedExitCodes: mayFail === '-' ? [0, 1, 2, 100] : [0] });
  }
  await run('env', ...args.slice(args.indexOf('--') + 1));
}

const commands: CommandRunner = {
  async run(command) {
    if (!command.program.startsWith('system')) return runInRoot(command);
    if (command.program === 'systemd-run') await runUnit(command);
    return { exitCode: 0, stdout: '', stderr: '' };
  },
};
const refuse = (): Promise<void> => Promise.reject(new Error('No file may change'));
const files: FilePort = { read: () => Promise.resolve(null), write: refuse, remove: refuse };

async function put(path: string, text: string, mode = 0o644): Promise<void> {
  await mkdir(dirname(join(root, path)), { recursive: true });
  await writeFile(join(root, path), text, { mode });
}

/** Builds a package in `place`. Its configuration file /etc/NAME says where it is from. */
async function build(place: string, name: string, version: number, fields = '', preinst = ''): Promise<string> {
  const source = `sources/${place}-${name}-${version}`;
  const control = `Package: ${name}\nVersion: ${version}\nArchitecture: all\nMaintainer: none\nDescription: none\n${fields}`;
  await put(`${source}/DEBIAN/control`, `${control.trimEnd()}\n`);
  await put(`${source}/DEBIAN/conffiles`, `/etc/${name}\n`);
  await put(`${source}/DEBIAN/preinst`, `#!/bin/sh\n${preinst}\n`, 0o755);
  await put(`${source}/etc/${name}`, place);
  const file = join(root, place, `${name}_${version}_all.deb`);
  await run('dpkg-deb', '-Znone', '--build', join(root, source), file);
  return file;
}

/** Makes the packages in `mirror` the host's apt source. */
async function publish(): Promise<void> {
  await put('Packages', '');
  for (const name of await readdir(`${root}/mirror`)) {
    const file = `${root}/mirror/${name}`;
    const data = await readFile(file);
    const place = `Filename: mirror/${name}\nSize: ${data.length}\nSHA256: ${hash('sha256', data)}\n\n`;
    await appendFile(`${root}/Packages`, `${await run('dpkg-deb', '--field', file)}${place}`);
  }
  await put('etc/apt/sources.list', `deb [trusted=yes] copy:${root} ./\n`);
  await system.updatePackageLists();
}

const buildRelease = async (place: string, fields = '', preinst = ''): Promise<string[]> => [
  await build(place, 'directorate-runtime', 2),
  await build(place, 'directorate-agent', 2, `Depends: directorate-runtime (>= 2)${fields}`, preinst),
];
const upgrade = (paths: readonly string[], needsSources = false): Promise<void> =>
  system.startUpgrade('FIRST', '2', { paths, needsSources });
const readOrigin = (name: string): Promise<string> => readFile(`${root}/etc/${name}`, 'utf8');

async function expectUpgraded(...others: string[]): Promise<void> {
  const lines = await run('dpkg-query', '--show', '--showformat=${db:Status-Abbrev}${Package} ${Version}\\n');
  const wanted = ['directorate-agent 2', 'directorate-runtime 2', ...others].toSorted();
  expect(lines.trim().split('\n')).toEqual(wanted.map((line) => `ii ${line}`));
}

/** Holds a lock of apt for three seconds. */
async function lock(path: string): Promise<void> {
  const script =
    'use Fcntl; open my $f, ">", shift or die; fcntl $f, F_SETLK, my $l = pack "s x62", F_WRLCK or die; $| = 1; print 1; sleep 3';
  await once(spawn('perl', ['-e', script, join(root, path)]).stdout, 'data');
}

beforeEach(async () => {
  root = await mkdtemp(`${tmpdir()}/dtest-apt-`);
  system = new LinuxSystem(commands, files);
  const directories = ['etc/apt/apt.conf.d', 'var/lib/apt/lists', 'var/cache/apt/archives', 'var/log/apt'];
  for (const path of [...directories, 'former', 'mirror', 'manager'])
    await mkdir(join(root, path), { recursive: true });
  await put('var/lib/dpkg/status', '');
  await put('.dpkg.cfg', 'log /dev/null\nforce-script-chrootless\n');
  const settings = { Dir: root, 'Dir::State::status': `${root}/var/lib/dpkg/status`, 'APT::Sandbox::User': 'root' };
  // apt's cache would miss a change of dpkg's database within the same second.
  const lines = Object.entries({ ...settings, 'Dir::Cache::pkgcache': '' }).map(([key, value]) => `${key} "${value}";`);
  await put('apt.conf', `${lines.join('\n')}\n`);
  const former = ['directorate-runtime', 'directorate-agent'].map((name) => build('former', name, 1));
  await run('dpkg', '--install', ...(await Promise.all(former)));
});
afterEach(() => rm(root, { recursive: true }));

describe("an upgrade from the manager's files", () => {
  it('ignores a pin and a malformed source, and keeps an edited configuration file', async () => {
    await put('etc/apt/preferences', 'Package: directorate-*\nPin: version 1\nPin-Priority: 1001\n');
    await put('etc/apt/sources.list', 'malformed\n');
    await put('etc/directorate-agent', 'edited');
    await upgrade(await buildRelease('manager'));
    await expectUpgraded();
    expect([await readOrigin('directorate-runtime'), await readOrigin('directorate-agent')]).toEqual([
      'manager',
      'edited',
    ]);
  });

  it.each([false, true])(
    "takes only dependencies from the host's source, which lists the same release (deleted there: %j)",
    async (isDeleted) => {
      const fields = ', missing (>= 1) | extra (>= 1)\nBreaks: library (<< 2)';
      await run('dpkg', '--install', await build('former', 'library', 1));
      const listed = await buildRelease('mirror', fields);
      await Promise.all([build('mirror', 'extra', 1), build('mirror', 'library', 2)]);
      await publish();
      if (isDeleted) await Promise.all(listed.map((file) => rm(file)));
      const paths = await buildRelease('manager', fields);
      await upgrade(paths, true);
      await expectUpgraded('extra 1', 'library 2');
      for (const path of paths) expect(await readOrigin(basename(path, '_2_all.deb'))).toBe('manager');
    },
  );

  it('repairs itself when it is repeated after dpkg was killed', async () => {
    const paths = await buildRelease('manager', '', 'if mkdir "$DPKG_ROOT/killed"; then kill -KILL $PPID; fi');
    await expect(upgrade(paths)).rejects.toThrow('dpkg exited unexpectedly');
    await upgrade(paths);
    await expectUpgraded();
  });
});

it.each(['manager', 'mirror'])('upgrades from the %s after a half-done update of other packages', async (place) => {
  const buildOthers = async (where: string, version: number): Promise<[string, string]> => [
    await build(where, 'library', version),
    await build(where, 'program', version, `Depends: library (= ${version})`),
  ];
  await run('dpkg', '--install', ...(await buildOthers('former', 1)));
  const [library] = await buildOthers('mirror', 2);
  const paths = await buildRelease(place);
  await publish();
  await run('dpkg', '--unpack', library);
  await (place === 'manager' ? upgrade(paths, true) : system.startUpgrade('FIRST', '2'));
  await expectUpgraded('library 2', 'program 2');
});

describe("while apt's daily job runs", () => {
  it('waits before it updates the lists', async () => {
    await build('mirror', 'extra', 1);
    await lock('var/lib/apt/lists/lock');
    await publish();
    expect(await run('apt-cache', 'show', 'extra')).toContain('Version: 1');
  });

  it('waits before it upgrades or installs', async () => {
    const paths = await buildRelease('manager');
    await build('mirror', 'extra', 1);
    await publish();
    await lock('var/cache/apt/archives/lock');
    await upgrade(paths);
    await lock('var/cache/apt/archives/lock');
    await system.installPackages(['extra'], []);
    await expectUpgraded('extra 1');
  });
});

it('reports a package that is on hold', async () => {
  await run('apt-mark', 'hold', 'directorate-runtime');
  expect(await system.listInstalledPackages()).toEqual([
    { name: 'directorate-agent', version: '1', architecture: 'all' },
    { name: 'directorate-runtime', version: '1', architecture: 'all', isHeld: true },
  ]);
});
