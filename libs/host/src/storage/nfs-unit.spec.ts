import { existsSync, mkdtempSync, readFileSync, rmSync, statSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { describe, expect, it, onTestFinished } from 'vitest';
import { DomainError } from '#libs/errors';
import type { CommandRunner } from '../command/command-runner.js';
import { LinuxFiles } from '../files/file-port.js';
import { NfsUnit } from './nfs-unit.js';

const REPLICATED = { name: 'store-1', isReplicated: true };
const DONE = { exitCode: 0, stdout: '', stderr: '' };

function makeUnit(): { unit: NfsUnit; dropIn: string; verbs: string[]; failing: Set<string> } {
  const directory = mkdtempSync(join(tmpdir(), 'directorate-unit-'));
  onTestFinished(() => rmSync(directory, { recursive: true }));
  const dropIn = join(directory, 'nfs-server.service.d/directorate.conf');
  const [verbs, failing] = [new Array<string>(), new Set<string>()];
  const runner: CommandRunner = {
    run: ({ args: [verb = ''] }) => {
      verbs.push(verb);
      if (failing.delete(verb)) return Promise.reject(new Error('timed out'));
      return Promise.resolve(DONE);
    },
  };
  return { unit: new NfsUnit(runner, new LinuxFiles(), dropIn), dropIn, verbs, failing };
}

describe(NfsUnit.name, () => {
  it('moves a replicated store to and from a prepared standby without reloading systemd', async () => {
    const { unit, dropIn, verbs } = makeUnit();
    await unit.prepareStandby('store-1');
    expect(verbs.splice(0)).toEqual(['stop', 'daemon-reload']);
    await unit.start(REPLICATED);
    await unit.stop();
    await unit.prepareStandby('store-1');
    expect(verbs.splice(0)).toEqual(['stop', 'restart', 'stop']);
    await unit.forgetName();
    expect([verbs, existsSync(dropIn)]).toEqual([['daemon-reload'], false]);
  });

  it('keeps a drop-in that everybody can read for as long as an unreplicated store is served', async () => {
    const { unit, dropIn } = makeUnit();
    await unit.start({ ...REPLICATED, isReplicated: false });
    expect(readFileSync(dropIn, 'utf8')).toContain('hostname store-1');
    await unit.forgetName();
    expect([dirname(dropIn), dropIn].map((path) => statSync(path).mode & 0o777)).toEqual([0o755, 0o644]);
    await unit.stop();
    expect(existsSync(dropIn)).toBe(false);
  });

  it("stops the daemons that a standby's boot has started, although its drop-in is in place", async () => {
    const { unit, dropIn, verbs } = makeUnit();
    await unit.prepareStandby('store-1');
    const run: CommandRunner['run'] = ({ args: [verb = ''] }) => (verbs.push(verb), Promise.resolve(DONE));
    await new NfsUnit({ run }, new LinuxFiles(), dropIn).prepareStandby('store-1');
    expect(verbs.slice(2)).toEqual(['stop']);
  });

  it.each([
    [
      'command-failed',
      ['start nfs-server.service', 'stop nfs-server.service nfsdcld.service', 'restart nfs-server.service'],
    ],
    ['command-timeout', []],
  ] as const)('after a %s of a stop that cancels no pending job, runs %j', async (code, expected) => {
    const lines: string[] = [];
    const run: CommandRunner['run'] = ({ args }) => {
      lines.push(args.join(' '));
      return args.includes('--job-mode=fail') ? Promise.reject(new DomainError(code, code)) : Promise.resolve(DONE);
    };
    await Promise.allSettled([new NfsUnit({ run }, new LinuxFiles(), makeUnit().dropIn).start(REPLICATED)]);
    expect(lines).toEqual(['daemon-reload', 'stop --job-mode=fail nfs-server.service', ...expected]);
  });

  it('repeats a reload that failed', async () => {
    const { unit, verbs, failing } = makeUnit();
    failing.add('daemon-reload');
    await expect(unit.prepareStandby('store-1')).rejects.toThrow('timed out');
    await unit.start(REPLICATED);
    expect(verbs.slice(2)).toEqual(['daemon-reload', 'stop', 'restart']);
  });
});
