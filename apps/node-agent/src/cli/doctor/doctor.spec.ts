import { mkdir, mkdtemp, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, describe, expect, it } from 'vitest';
import { readAgentConfig } from '#libs/config';
import { FakeHost } from '#libs/testing';
import type { CommandRunner } from '#libs/installation';
import { Log } from '../../shared/log.js';
import { examineNode } from './doctor.js';

const log = new Log('error', () => undefined, () => new Date()); // prettier-ignore
const named = (findings: readonly { what: string; state: string }[], state: string): string[] =>
  findings.filter((finding) => finding.state === state).map(({ what }) => what);

let dir: string;
beforeEach(async () => {
  dir = await mkdtemp(join(tmpdir(), 'dtest-doctor-'));
  await mkdir(join(dir, 'bin'));
});
afterEach(() => rm(dir, { recursive: true }));

describe(examineNode.name, () => {
  /** A host that offers these roles and has these programs. systemctl prints `unit`. */
  async function examine(roles: string, programs: readonly string[], unit: string): ReturnType<typeof examineNode> {
    for (const program of programs) await writeFile(join(dir, 'bin', program), '');
    const config = readAgentConfig({
      DIRECTORATE_AGENT_DIR: join(dir, 'state'),
      DIRECTORATE_AGENT_ROLES: roles,
      DIRECTORATE_AGENT_DEVICE: 'eth0',
      DIRECTORATE_AGENT_SERVICES_DIR: join(dir, 'services'),
    });
    const commands: CommandRunner = { run: () => Promise.resolve({ exitCode: 0, stdout: unit, stderr: '' }) };
    const host = Object.assign(new FakeHost(), { commands });
    const ipvsadmSettings = join(dir, 'ipvsadm');
    await writeFile(ipvsadmSettings, '# AUTO="false"\nAUTO="true"\n');
    const clock = { now: () => new Date() } as never;
    return examineNode({ config, host, clock, log, programDirectories: [join(dir, 'bin')], ipvsadmSettings });
  }

  it('reports only that the agent is not running when everything else is healthy', async () => {
    const findings = await examine(
      'app-server',
      ['ip', 'modprobe', 'arping'],
      'KillMode=process\nUnitFileState=enabled\n',
    );
    expect(named(findings, 'fault')).toEqual(['Agent']);
    expect(named(findings, 'warning')).toEqual([]);
  });

  it('reports what a director lacks, and what would interfere with it', async () => {
    const findings = await examine('director', ['ip', 'modprobe'], 'KillMode=mixed\nUnitFileState=disabled\n');
    expect(findings.find(({ what }) => what === 'Programs')?.mend).toBe('apt install iputils-arping ipvsadm nftables');
    expect(named(findings, 'warning')).toEqual(expect.arrayContaining(['Service', 'Service', 'ipvsadm']));
  });
});
