import { existsSync } from 'node:fs';
import { mkdtemp, rm, writeFile } from 'node:fs/promises';
import { basename, join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import type { FenceDevice } from '#libs/contracts';
import type { CommandRunner } from '#libs/host';
import type { Fence } from '#libs/redundancy';
import { oneLine } from '../../shared/one-line.js';

export type Power = 'on' | 'off';

const HURRIED_MS = 5000;
const POLL_MS = 500;
export const ANY_EXIT_CODE = Array.from({ length: 256 }, (_, code) => code);

export interface Tool {
  readonly program: string;
  readonly packageName: string;
  readonly secretFile: string;
}

/** What all kinds of fence device have in common. */
export abstract class PowerSwitch implements Fence {
  constructor(
    readonly device: FenceDevice,
    protected readonly commands: CommandRunner,
  ) {}

  /** Rejects unless the device gives a clear answer. */
  abstract power(limitMs: number): Promise<Power>;

  abstract switchOff(limitMs: number): Promise<void>;

  async isOff(limitMs = HURRIED_MS): Promise<boolean> {
    return (await this.power(limitMs).catch(() => null)) === 'off';
  }

  /** A device confirms the command before the power is off, and some ignore the command altogether. */
  protected async waitUntilOff(untilMs: number): Promise<void> {
    while (performance.now() < untilMs) {
      if (await this.isOff(untilMs - performance.now())) return;
      await sleep(POLL_MS);
    }
    throw new Error('The device has accepted the command, but does not report that the power is off.');
  }

  /** Runs a tool in a private directory in memory, which has the secret in a file. */
  protected async runWithSecret(
    { program, packageName, secretFile }: Tool,
    args: readonly string[],
    secret: string,
    timeoutMs: number,
  ): Promise<string> {
    if (!existsSync(program)) throw new Error(`${program} is missing: apt install ${packageName}`);
    const directory = await mkdtemp('/run/directorate-fence-');
    const { exitCode, stdout, stderr } = await writeFile(join(directory, secretFile), `${secret}\n`)
      .then(() =>
        this.commands.run({
          program: 'env',
          args: [`--chdir=${directory}`, `SNMPCONFPATH=${directory}`, program, ...args],
          timeoutMs,
          expectedExitCodes: ANY_EXIT_CODE,
        }),
      )
      .finally(() => rm(directory, { recursive: true }));
    if (exitCode === 0) return stdout;
    const words = oneLine(stderr.replaceAll(this.device.password, '…').trim(), 300);
    throw new Error(`${basename(program)} failed (${words}). Check the address, the login and its permissions.`);
  }
}
