import { stat } from 'node:fs/promises';
import type { CheckFilePort } from '#libs/checks';
import type { CommandRunner } from '../command/command-runner.js';
import type { AllowedChecks } from './allowed-checks.js';
import { wrapForCheck } from './check-user.js';

const READ_TIMEOUT_MS = 10_000;

/** Reads the files of `file` checks that root has allowed on this node, as the user whom the list names. */
export class LinuxCheckFiles implements CheckFilePort {
  /** Every server of a service asks for the same file, and a read starts a process. */
  private readonly runningReads = new Map<string, Promise<string>>();

  constructor(
    private readonly commands: CommandRunner,
    private readonly allowed: AllowedChecks,
  ) {}

  async read(path: string, maxBytes: number): Promise<string | null> {
    const user = await this.allowed.findReader(path);
    const found = await stat(path).catch((error: unknown) => {
      if ((error as NodeJS.ErrnoException).code === 'ENOENT') return null;
      throw error;
    });
    if (found === null) return null;
    // Reading a pipe might never end.
    if (!found.isFile()) throw new Error(`${path} is not a plain file`);
    if (maxBytes === 0) return '';
    const key = `${user} ${maxBytes} ${path}`;
    const reading =
      this.runningReads.get(key) ??
      readAsUser(this.commands, user, path, maxBytes).finally(() => this.runningReads.delete(key));
    this.runningReads.set(key, reading);
    return reading;
  }
}

export async function readAsUser(
  commands: CommandRunner,
  user: string,
  path: string,
  maxBytes: number,
): Promise<string> {
  const { exitCode, stdout } = await commands.run({
    ...(await wrapForCheck({ program: '/usr/bin/head', args: [`--bytes=${maxBytes}`, '--', path] }, user)),
    timeoutMs: READ_TIMEOUT_MS,
    maxOutputBytes: maxBytes + 4096,
    expectedExitCodes: [0, 1],
  });
  if (exitCode !== 0) throw new Error(`the user ${user} cannot read ${path}`);
  return stdout;
}
