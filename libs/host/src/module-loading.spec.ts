import { describe, expect, it, vi } from 'vitest';
import type { CommandRunner, HostCommand } from './command/command-runner.js';
import { IpvsModules } from './ipvs/ipvs-modules.js';
import { LinuxLayout } from './network/linux-layout.js';
import { LinuxModules } from './network/linux-modules.js';

const LOADERS: Record<string, (runner: CommandRunner) => Promise<unknown>> = {
  'the NFS server': (runner) => new LinuxModules(runner).load('nfsd'),
  'a scheduler': (runner) => new IpvsModules(runner).load('ip_vs_not_loaded'),
  bonding: (runner) => new LinuxLayout(runner).apply(['link add bond1 type bond mode active-backup']),
};

describe('loading a kernel module', () => {
  it.each(Object.entries(LOADERS))('gives a busy host more than half a minute for %s', async (_name, load) => {
    const run = vi.fn((_command: HostCommand) => Promise.resolve({ exitCode: 0, stdout: '', stderr: '' }));
    await load({ run });
    const modprobe = run.mock.calls.map(([command]) => command).find(({ program }) => program === 'modprobe');
    expect(modprobe?.timeoutMs).toBeGreaterThan(30_000);
  });
});
