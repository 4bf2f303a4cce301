import { userInfo } from 'node:os';
import { basename } from 'node:path';
import type { BackupPlace } from '#libs/config';
import { DomainError, messageOf } from '#libs/errors';
import type { CommandRunner } from '#libs/installation';
import type { Copies } from './copies.js';

export interface SftpAccess {
  readonly commands: CommandRunner;
  /** The user that runs sftp when root runs the backup. Undefined means the current user. */
  readonly user: string | undefined;
  /** Undefined uses the default SSH keys of the user that runs sftp. */
  readonly keyFile: string | undefined;
  /** The known_hosts file. A server's key is recorded on first contact, and a different key is refused afterwards. */
  readonly knownHosts: string;
}

/** The timeout for one run of sftp. It is long enough to transfer a large backup over a slow connection. */
const TIMEOUT_MS = 3_600_000;
/** sftp prints this after any failure of ssh. The cause is in the line before it. */
const CONNECTION_ENDED = /^(Connection closed\.?\s*$|Couldn't read packet)/;

/** Keeps copies on another host, using sftp(1) from OpenSSH. */
export class SftpCopies implements Copies {
  constructor(
    private readonly place: Extract<BackupPlace, { kind: 'sftp' }>,
    private readonly access: SftpAccess,
  ) {}

  async add(file: string): Promise<void> {
    const [name, beside] = [basename(file), `.${basename(file)}.part`];
    await this.run([
      // The leading hyphen makes sftp ignore the error if the directory exists.
      `-mkdir ${quoted(this.place.path)}`,
      `cd ${quoted(this.place.path)}`,
      `put ${quoted(file)} ${quoted(beside)}`,
      `chmod 600 ${quoted(beside)}`,
      `rename ${quoted(beside)} ${quoted(name)}`,
    ]);
  }

  async list(): Promise<string[]> {
    const listed = await this.run([`cd ${quoted(this.place.path)}`, 'ls -1']);
    return listed.split('\n').map((line) => line.trim());
  }

  async remove(names: readonly string[]): Promise<void> {
    if (names.length === 0) return;
    await this.run([`cd ${quoted(this.place.path)}`, ...names.map((name) => `rm ${quoted(name)}`)]);
  }

  private async run(lines: readonly string[]): Promise<string> {
    const { host, port, user: account } = this.place;
    const { commands, user, keyFile, knownHosts } = this.access;
    const asUser = user === undefined ? [] : ['-u', user, '--', 'sftp'];
    const key = keyFile === undefined ? [] : ['-i', keyFile, '-o', 'IdentitiesOnly=yes'];
    const options = [
      'BatchMode=yes',
      'LogLevel=ERROR',
      'ConnectTimeout=20',
      'ServerAliveInterval=15',
      'ServerAliveCountMax=4',
      'StrictHostKeyChecking=accept-new',
      `UserKnownHostsFile=${knownHosts}`,
    ].flatMap((option) => ['-o', option]);
    const destination = `${account}@${host.includes(':') ? `[${host}]` : host}`;
    const { exitCode, stdout, stderr } = await commands
      .run({
        program: user === undefined ? 'sftp' : 'runuser',
        args: [...asUser, '-b', '-', '-P', String(port), ...key, ...options, destination],
        stdin: `${lines.join('\n')}\n`,
        timeoutMs: TIMEOUT_MS,
        // Failures are handled below, with the whole output. A thrown error holds only its start, but ssh names a
        // changed host key at the end of a long warning.
        expectedExitCodes: [0, 1, 255],
      })
      .catch((error: unknown) => {
        throw this.explainFailure(messageOf(error));
      });
    if (exitCode !== 0) throw this.explainFailure(stderr);
    // In batch mode, sftp echoes each command.
    return stdout.replaceAll(/^sftp> .*$/gm, '');
  }

  private explainFailure(output: string): DomainError {
    const { host, port, user: account } = this.place;
    const { user = userInfo().username, keyFile } = this.access;
    const lines = output.trim().split(/\r?\n/);
    const reason = lines.findLast((line) => !CONNECTION_ENDED.test(line)) ?? lines[0];
    const key = keyFile === undefined ? '' : ` -i ${keyFile}`;
    return new DomainError('unavailable', `The backup could not be copied to ${account}@${host}: ${reason}`, {
      hint: `Test the connection from this host: runuser -u ${user} -- sftp -P ${port}${key} ${account}@${host}`,
    });
  }
}

const quoted = (text: string): string => `"${text.replaceAll(/["\\]/g, String.raw`\$&`)}"`;
