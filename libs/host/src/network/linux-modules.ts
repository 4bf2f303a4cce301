import { existsSync, readFileSync } from 'node:fs';
import type { CommandRunner } from '../command/command-runner.js';
import { modprobeCommand } from '../command/modprobe.js';
import type { ModulePort } from './network-port.js';

/** Kernel modules through /proc, /sys and modprobe(8). */
export class LinuxModules implements ModulePort {
  constructor(private readonly runner: CommandRunner) {}

  async state(module: string): Promise<'loaded' | 'loadable' | 'missing'> {
    if (isPresent(module)) return 'loaded';
    const { exitCode, stdout } = await this.runner.run({
      program: 'modprobe',
      args: ['-n', '--show-depends', module],
      expectedExitCodes: [0, 1],
    });
    if (exitCode !== 0) return 'missing';
    return stdout.includes('builtin') ? 'loaded' : 'loadable';
  }

  async load(module: string): Promise<void> {
    await this.runner.run(modprobeCommand(module));
  }
}

/** Falls back to /proc where /sys is not visible. */
function isPresent(module: string): boolean {
  if (existsSync(`/sys/module/${module}`)) return true;
  try {
    return readFileSync('/proc/modules', 'latin1').includes(`${module} `);
  } catch {
    return false;
  }
}
