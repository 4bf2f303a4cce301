import { createHash } from 'node:crypto';
import { mkdir, readdir, rename } from 'node:fs/promises';
import { Readable } from 'node:stream';
import { text } from 'node:stream/consumers';
import type { BackupPlace } from '#libs/config';
import type { BackupLocation } from '#libs/contracts';
import { DomainError } from '#libs/errors';
import { writeWhole } from '../files/whole-file.js';
import { type PipedProgram, pipeProgram } from '../processes/pipe-program.js';
import { lowerPriority } from '../processes/priority.js';
import { wrapCommand } from '../processes/run-as.js';
import { stopFutileRetries } from './futile-retries.js';
import { listPrefixes, renameObject } from './s3-objects.js';

/**
 * Matches the stack trace that restic prints after some errors. The trace is removed, because it would push the error
 * itself out of the message.
 */
const STACK_FRAME = /^\S+\n\t\S+:\d+\n/gm;
const READING_COMMANDS = new Set(['cat', 'diff', 'dump', 'find', 'list', 'ls', 'restore', 'snapshots', 'stats']);
const SSH_OPTIONS = ['BatchMode=yes', 'ConnectTimeout=20', 'ServerAliveInterval=15', 'ServerAliveCountMax=4'];

/** A node's own setting names files with its secrets. The cluster's destination contains them. */
export type ResticAccess = (
  | { readonly to: BackupPlace | BackupLocation; readonly passwordFile: string; readonly sshKeyFile: string | null }
  | { readonly to: BackupLocation; readonly password: string }
) & {
  /** If true, nothing is written to a repository, not even a lock. */
  readonly isReadOnly?: boolean;
};

type SftpPlace = Extract<ResticAccess['to'], { kind: 'sftp' }>;

/** Starts restic(1) on the repositories at one destination. */
export class ResticProgram {
  /** Where the repositories are, for messages. */
  readonly place: string;

  constructor(
    private readonly access: ResticAccess,
    /** A private directory for restic's cache and for SSH keys. */
    private readonly directory: string,
    /** By default restic runs at a low priority, so that it does not slow down the sites. */
    private readonly hasLowPriority = true,
  ) {
    const { to } = access;
    if (to.kind === 'sftp') this.place = `${to.user}@${to.host}:${to.path}`;
    else this.place = to.kind === 's3' ? to.url : to.path;
  }

  /** Where the key of an SFTP host is recorded if the destination names none. */
  get knownHostsFile(): string {
    return `${this.directory}/known-hosts`;
  }

  /** `guard` is a command that starts restic, for example in a mount namespace. */
  async pipe(
    repository: string,
    args: readonly string[],
    io: Pick<PipedProgram, 'input' | 'output' | 'signal' | 'onErrorLine'>,
    guard: readonly string[] = [],
  ): Promise<void> {
    await mkdir(this.directory, { recursive: true, mode: 0o700 });
    const command = wrapCommand(
      { program: 'restic', args: [...(await this.locate(repository)), ...this.restrict(args)] },
      { prefix: [...(this.hasLowPriority ? lowerPriority() : []), ...guard], deathSignal: 'TERM' },
    );
    await pipeProgram({
      ...command,
      environment: this.buildEnvironment(),
      errorNoise: STACK_FRAME,
      ...io,
      ...stopFutileRetries(io),
    });
  }

  /** Renames a file of a repository, for which restic has no command. */
  async renameFile(repository: string, from: string, name: string, signal: AbortSignal): Promise<void> {
    this.restrict(['rename']);
    const { to } = this.access;
    const [source, target] = [`${repository}/${from}`, `${repository}/${name}`];
    if (to.kind === 's3') return renameObject(to, source, target, signal);
    if (to.kind === 'folder') return rename(`${to.path}/${source}`, `${to.path}/${target}`);
    await this.runSftp([`rename "${to.path}/${source}" "${to.path}/${target}"`], signal);
  }

  /** Lists the names at the destination. Not all of them need be repositories. */
  async listEntries(signal: AbortSignal): Promise<string[]> {
    const { to } = this.access;
    if (to.kind === 's3') return listPrefixes(to, signal);
    if (to.kind === 'folder') return readdir(to.path);
    return (await this.runSftp([`cd "${to.path}"`, 'ls -1'], signal)).split('\n').filter(Boolean);
  }

  /** Runs commands of sftp(1) at an SFTP destination until one fails, and returns their output. */
  async runSftp(commands: readonly string[], signal: AbortSignal): Promise<string> {
    const { to } = this.access;
    if (to.kind !== 'sftp') throw new Error(`${this.place} is not an SFTP destination`);
    let printed = '';
    await pipeProgram({
      program: 'sftp',
      args: ['-b', '-', '-D', await this.renderSshCommand(to)],
      // The @ keeps sftp from repeating each command in its output.
      input: Readable.from(commands.map((command) => `@${command}\n`)),
      output: async (from) => void (printed = await text(from)),
      signal,
    });
    return printed;
  }

  private restrict(args: readonly string[]): readonly string[] {
    if (this.access.isReadOnly !== true) return args;
    if (READING_COMMANDS.has(args[0] ?? '')) return ['--no-lock', ...args];
    throw new DomainError('conflict', `This cluster is a rehearsal, so it only reads the backups in ${this.place}.`);
  }

  private buildEnvironment(): Record<string, string> {
    const { access } = this;
    const { to } = access;
    return {
      ...('password' in access ? { RESTIC_PASSWORD: access.password } : { RESTIC_PASSWORD_FILE: access.passwordFile }),
      ...(to.kind === 's3' && { AWS_ACCESS_KEY_ID: to.accessKeyId, AWS_SECRET_ACCESS_KEY: to.secretAccessKey }),
      ...(to.kind === 's3' && to.region !== undefined && { AWS_DEFAULT_REGION: to.region }),
      RESTIC_CACHE_DIR: `${this.directory}/cache`,
      RESTIC_PROGRESS_FPS: '0.01',
      HOME: '/root',
    };
  }

  private async locate(repository: string): Promise<string[]> {
    const { to } = this.access;
    if (to.kind === 'folder') return ['-r', `${to.path}/${repository}`];
    if (to.kind === 's3') return ['-r', `s3:${to.url}/${repository}`];
    const host = to.host.includes(':') ? `[${to.host}]` : to.host;
    const ssh = await this.renderSshCommand(to);
    return ['-o', `sftp.command=${ssh}`, '-r', `sftp:${to.user}@${host}:${to.path}/${repository}`];
  }

  private async renderSshCommand(to: SftpPlace): Promise<string> {
    const ownKeyFile = 'sshKeyFile' in this.access ? this.access.sshKeyFile : null;
    const keyFile = 'privateKey' in to ? await this.writeSshFile(to.privateKey) : ownKeyFile;
    const key = keyFile === null ? '' : ` -i '${keyFile}' -o IdentitiesOnly=yes`;
    const known =
      'knownHosts' in to && to.knownHosts !== undefined
        ? ['StrictHostKeyChecking=yes', `UserKnownHostsFile=${await this.writeSshFile(to.knownHosts)}`]
        : ['StrictHostKeyChecking=accept-new', `UserKnownHostsFile=${this.knownHostsFile}`];
    const options = [...SSH_OPTIONS, ...known].map((option) => ` -o ${option}`).join('');
    // The cluster's destination must work on an empty host too, so it relies on no alias and no key of this one.
    const isolation = 'privateKey' in to ? ' -F none -o GlobalKnownHostsFile=/dev/null' : '';
    return `ssh -p ${to.port}${isolation}${key}${options} ${to.user}@${to.host} -s sftp`;
  }

  /** The file is named after its content, so that a test of a new destination does not disturb a running backup. */
  private async writeSshFile(content: string): Promise<string> {
    const file = `${this.directory}/ssh-${createHash('sha256').update(content).digest('hex').slice(0, 16)}`;
    await writeWhole(file, content, { mode: 0o600 });
    return file;
  }
}
