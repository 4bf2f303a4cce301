import { describe, expect, it } from 'vitest';
import type { CommandRunner } from '../command/command-runner.js';
import type { FilePort } from '../files/file-port.js';
import { LinuxSystem } from './linux-system.js';

const PACKAGED = { '/var/lib/dpkg/info/directorate-agent.list': '/usr/sbin/directorate-agent\n' };
const NO_UNIT = 'Description=directorate-upgrade.service\nSubState=dead\n';
const unitIn = (subState: string): string => `Description=Directorate upgrade FIRST\nSubState=${subState}\n`;

/** Builds the adapter on programs that only print the given texts, and returns the command lines that it runs. */
function scripted(
  printed: Readonly<Record<string, string>>,
  contents: Readonly<Record<string, string>> = {},
): { system: LinuxSystem; lines: string[] } {
  const lines: string[] = [];
  const commands: CommandRunner = {
    run: ({ program, args }) => {
      lines.push([program, ...args].join(' '));
      return Promise.resolve({ exitCode: 0, stdout: printed[program] ?? '', stderr: '' });
    },
  };
  const refuse = (): Promise<void> => Promise.reject(new Error('No file may change'));
  const files: FilePort = { read: (path) => Promise.resolve(contents[path] ?? null), write: refuse, remove: refuse };
  return { system: new LinuxSystem(commands, files), lines };
}

describe(LinuxSystem.name, () => {
  it.each([
    ['0::/system.slice/directorate-agent.service\n', PACKAGED, ['reboot', 'upgrade']],
    ['0::/system.slice/directorate-agent.service\n', {}, ['reboot']],
    ['0::/user.slice/user-1000.slice/session-2.scope\n', PACKAGED, []],
    ['0::/\n', PACKAGED, []],
  ])('acts on the host only from the unit of the agent: %j', async (cgroup, more, abilities) => {
    expect(await scripted({}, { '/proc/self/cgroup': cgroup, ...more }).system.abilities()).toEqual(abilities);
  });

  it.each([
    [NO_UNIT, null],
    [unitIn('running'), { attemptId: 'FIRST', state: 'running' }],
    [unitIn('exited'), { attemptId: 'FIRST', state: 'succeeded' }],
    [unitIn('failed'), { attemptId: 'FIRST', state: 'failed' }],
  ])('reads the upgrade from its unit: %j', async (systemctl, upgrade) => {
    expect(await scripted({ systemctl }).system.readUpgrade()).toEqual(upgrade);
  });

  it('pins the installed packages to the version, except for the runtime', async () => {
    const known = [
      'directorate-agent half-configured 0.3.0',
      'directorate-cli not-installed ',
      'directorate-manager config-files 0.2.0',
      'directorate-runtime installed 24.1.0+0.3.0',
    ];
    const { system, lines } = scripted({ systemctl: NO_UNIT, 'dpkg-query': `${known.join('\n')}\n` });
    await system.startUpgrade('SECOND', '0.3.1');
    expect(lines.at(-1)).toMatch(
      /^systemd-run .* -- apt-get install .*confold directorate-agent=0.3.1 directorate-runtime$/,
    );
  });

  it.each([
    ['exited', 'stop'],
    ['failed', 'reset-failed'],
  ])('releases the unit of an upgrade that has %s before the next one', async (subState, verb) => {
    const { system, lines } = scripted({ systemctl: unitIn(subState) });
    await system.startUpgrade('SECOND', null);
    expect(lines.at(-2)).toBe(`systemctl ${verb} directorate-upgrade.service`);
  });

  it.each([
    ['no mask', '', {}, true],
    ["an admin's mask", 'masked\n', {}, false],
    [
      'the mask of an interrupted installation',
      'masked\n',
      { '/etc/systemd/system/.etcd.service.masked-by-directorate': '' },
      true,
    ],
  ])('removes only its own masks after an installation: %s', async (_case, systemctl, files, unmasks) => {
    const { system, lines } = scripted({ systemctl }, files);
    await system.installPackages(['etcd-server'], ['etcd.service']);
    expect(lines.at(-1)?.includes('systemctl unmask')).toBe(unmasks);
  });
});
