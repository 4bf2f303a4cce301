import { writeFile } from 'node:fs/promises';
import type { Schemas } from '#libs/api-client';
import { mustRun, type ProgramRunner } from '../../../lab/src/index.js';

/** OpenSSH's `ssh` for the shell of one site. It accepts only the host keys that the API shows. */
export class SshClient {
  private constructor(
    private readonly machine: ProgramRunner,
    /** The command line up to the host, which is called `site`. rsync and git accept it as their SSH command. */
    readonly argv: readonly string[],
  ) {}

  static async create(machine: ProgramRunner, keyFile: string, shell: Schemas['SiteShellView']): Promise<SshClient> {
    await writeFile(`${keyFile}.hosts`, shell.hostKeys.map(({ publicKey }) => `cluster ${publicKey}\n`).join(''));
    const settings = [
      `HostName ${shell.address}`,
      `Port ${shell.port}`,
      `User ${shell.logins[0] ?? ''}`,
      `IdentityFile ${keyFile}`,
      `UserKnownHostsFile ${keyFile}.hosts`,
      'HostKeyAlias cluster',
      'StrictHostKeyChecking yes',
      'IdentitiesOnly yes',
      'BatchMode yes',
      'ConnectTimeout 30',
    ];
    await writeFile(`${keyFile}.config`, settings.join('\n'));
    return new SshClient(machine, ['ssh', '-F', `${keyFile}.config`]);
  }

  /** Rejects if the command fails. */
  run(command: string, ...options: string[]): Promise<string> {
    return mustRun(this.machine, [...this.argv, ...options, 'site', command], { timeoutMs: 120_000 });
  }
}
