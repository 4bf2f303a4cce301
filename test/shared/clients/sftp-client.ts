import { writeFile } from 'node:fs/promises';
import type { Schemas } from '#libs/api-client';
import { mustRun, type ProgramRunner } from '../../../lab/src/index.js';

/** OpenSSH's `sftp` with a key of its own. It accepts only the host keys that the API shows. */
export class SftpClient {
  private constructor(
    private readonly machine: ProgramRunner,
    private readonly keyFile: string,
    readonly publicKey: string,
  ) {}

  /** `keyFile` must not exist yet. */
  static async create(machine: ProgramRunner, keyFile: string): Promise<SftpClient> {
    await mustRun(machine, ['ssh-keygen', '-q', '-t', 'ed25519', '-N', '', '-f', keyFile]);
    return SftpClient.open(machine, keyFile);
  }

  /** Uses the key that `create` has made. */
  static async open(machine: ProgramRunner, keyFile: string): Promise<SftpClient> {
    return new SftpClient(machine, keyFile, await mustRun(machine, ['ssh-keygen', '-y', '-f', keyFile]));
  }

  /** Connects to the site's virtual IP, and rejects if one of the commands fails. */
  async run({ status }: Schemas['UploadAccountView'], commands: string): Promise<string> {
    const knownHostsFile = `${this.keyFile}.known-hosts`;
    const knownHosts = status.hostKeys.map(({ publicKey }) => `[${status.address}]:${status.port} ${publicKey}\n`);
    await writeFile(knownHostsFile, knownHosts.join(''));
    const settings = [
      `UserKnownHostsFile=${knownHostsFile}`,
      'StrictHostKeyChecking=yes',
      'IdentitiesOnly=yes',
      'ConnectTimeout=30',
    ].flatMap((setting) => ['-o', setting]);
    const login = ['-i', this.keyFile, '-P', String(status.port), `${status.login}@${status.address}`];
    return mustRun(this.machine, ['sftp', '-F', 'none', '-b', '-', ...settings, ...login], { stdin: commands });
  }
}
