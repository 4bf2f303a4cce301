import { describe, expect, it, vi } from 'vitest';
import type { HostCommand } from '../command/command-runner.js';
import { LinuxModules } from './linux-modules.js';

describe(LinuxModules.name, () => {
  it('gives a busy host more than half a minute to load a module', async () => {
    const run = vi.fn((_command: HostCommand) => Promise.resolve({ exitCode: 0, stdout: '', stderr: '' }));
    await new LinuxModules({ run }).load('nfsd');
    expect(run.mock.lastCall?.[0].timeoutMs).toBeGreaterThan(30_000);
  });
});
