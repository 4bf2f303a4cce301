import type { VirtualServiceKey } from '#libs/domain';
import { DomainError } from '#libs/errors';
import { renderStep, type IpvsStep } from '#libs/ipvs';
import { describe, expect, it, onTestFinished, vi } from 'vitest';
import type { CommandResult, CommandRunner, HostCommand } from '../command/command-runner.js';
import { SpawnRunner } from '../command/spawn-runner.js';
import { IpvsModules } from './ipvs-modules.js';
import { IpvsadmDriver } from './ipvsadm-driver.js';

const key = (port: number): VirtualServiceKey => ({ kind: 'address', protocol: 'tcp', address: '10.0.0.1', port });
const add = (port: number): IpvsStep => ({
  kind: 'add-service',
  service: key(port),
  reason: '',
  config: { scheduler: 'rr', schedulerFlags: [], persistence: null, onePacket: false },
});
const steps = (count: number): IpvsStep[] => Array.from({ length: count }, (_, n) => add(n + 1));
const answer = (stdout = '', stderr = '', exitCode = 0): CommandResult => ({ stdout, stderr, exitCode });

/** Answers as ipvsadm does when the kernel rejects some ports. */
class Ipvsadm implements CommandRunner {
  readonly calls: HostCommand[] = [];

  constructor(private readonly refusedPorts: readonly number[]) {}

  run(command: HostCommand): Promise<CommandResult> {
    if (command.program !== 'ipvsadm') return Promise.resolve(answer());
    this.calls.push(command);
    const refused = (text: string): boolean => this.refusedPorts.some((port) => text.includes(`10.0.0.1:${port} `));
    const text = `${command.args.join(' ')} `;
    if (command.args[0] === '-R') {
      const lines = String(command.stdin).split('\n');
      return Promise.resolve(lines.some(refused) ? answer('', 'Invalid argument\n') : answer());
    }
    if (command.args[0] === '-Sn') {
      const batch = String(this.calls.find(({ args }) => args[0] === '-R')?.stdin).split('\n');
      return Promise.resolve(answer(batch.filter((line) => !refused(line)).join('\n')));
    }
    if (refused(text)) return Promise.reject(new DomainError('command-failed', `ipvsadm ${text}: Invalid argument`));
    return Promise.resolve(answer());
  }
}

describe(IpvsadmDriver.name, () => {
  it('says what to do where the kernel has no IPVS', async () => {
    const words = "ipvsadm -Sn: exit 2: Can't initialize ipvs: Protocol not available\nAre you sure that …";
    const run = (): Promise<CommandResult> => Promise.reject(new DomainError('command-failed', words));
    await expect(new IpvsadmDriver({ run }).table()).rejects.toThrow(
      'apt install linux-image-$(dpkg --print-architecture)',
    );
  });

  it('says what to do where ipvsadm is not installed', async () => {
    const start = () => {
      throw Object.assign(new Error('spawn ipvsadm ENOENT'), { code: 'ENOENT' });
    };
    const runner = new SpawnRunner({ start, detach: start });
    await expect(new IpvsadmDriver(runner).table()).rejects.toThrow('apt install ipvsadm');
  });

  describe('apply', () => {
    it('loads the FTP helper, which neither ipvsadm nor the kernel does', async () => {
      const load = vi.spyOn(IpvsModules.prototype, 'load');
      onTestFinished(() => load.mockRestore());
      await new IpvsadmDriver(new Ipvsadm([])).apply([add(21)]);
      expect(load).toHaveBeenCalledWith('ip_vs_ftp');
    });

    it('runs a few steps one by one', async () => {
      const runner = new Ipvsadm([2]);
      const { applied, failures } = await new IpvsadmDriver(runner).apply(steps(3));
      expect(runner.calls.map(({ args }) => args)).toEqual(steps(3).map(renderStep));
      expect(applied).toBe(2);
      expect(failures).toMatchObject([
        { step: { service: { port: 2 } }, message: expect.stringContaining('Invalid argument') as string },
      ]);
    });

    it('passes many steps to one process', async () => {
      const runner = new Ipvsadm([]);
      expect(await new IpvsadmDriver(runner).apply(steps(500))).toEqual({ applied: 500, failures: [] });
      expect(runner.calls).toHaveLength(1);
    });

    it('repeats only the missing steps after a rejection, to get the reason', async () => {
      const runner = new Ipvsadm([77, 78]);
      const { applied, failures } = await new IpvsadmDriver(runner).apply(steps(100));
      expect(applied).toBe(98);
      expect(failures.map(({ step }) => step)).toEqual([add(77), add(78)]);
      expect(runner.calls.map(({ args }) => args[0])).toEqual(['-R', '-Sn', '-Ln', '-A', '-A']);
    });

    it('leaves out the servers of a service that was refused', async () => {
      const server = { address: '10.0.0.2', port: 1 };
      const deletion: IpvsStep = { kind: 'delete-server', service: key(1), server, reason: '' };
      const { applied, failures } = await new IpvsadmDriver(new Ipvsadm([1])).apply([add(1), deletion, add(2)]);
      expect(applied).toBe(1);
      expect(failures).toHaveLength(1);
    });

    it('does not pass a batch with an invalid step to ipvsadm', async () => {
      const runner = new Ipvsadm([]);
      const hostile = add(1);
      const service = { ...hostile.service, address: '10.0.0.1\n-C' } as VirtualServiceKey;
      const { applied, failures } = await new IpvsadmDriver(runner).apply([{ ...hostile, service }, ...steps(50)]);
      expect(applied).toBe(50);
      expect(failures).toHaveLength(1);
      expect(runner.calls.some(({ args }) => args[0] === '-R')).toBe(false);
    });
  });

  describe('stopDaemon', () => {
    const left = (daemons: string): CommandRunner => ({
      run: ({ args }) =>
        args.includes('--stop-daemon')
          ? Promise.reject(new DomainError('command-timeout', 'ipvsadm: no end after 10000 ms.'))
          : Promise.resolve(answer(daemons)),
    });

    it('succeeds when the daemon is gone, even though ipvsadm timed out', async () => {
      await new IpvsadmDriver(left('')).stopDaemon('master');
    });

    it('fails when the daemon is still running', async () => {
      const still = 'master sync daemon (mcast=lo, syncid=7, maxlen=1472, group=224.0.0.81, port=8848, ttl=1)';
      await expect(new IpvsadmDriver(left(still)).stopDaemon('master')).rejects.toThrow('no end after');
    });
  });
});
