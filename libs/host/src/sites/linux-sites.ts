import { closeSync, existsSync, openSync, readdirSync, readFileSync, readlinkSync, readSync, statSync } from 'node:fs';
import { chmod, chown, lstat, mkdir, readdir, rename, rm, symlink, writeFile } from 'node:fs/promises';
import { dirname, join } from 'node:path';
import { setImmediate } from 'node:timers/promises';
import { messageOf } from '#libs/errors';
import { cachesAttributesLong, isNfs, mountAt } from '#libs/storage';
import { errorOutputOf } from '../command/command-failed.js';
import type { CommandRunner } from '../command/command-runner.js';
import { atOnce } from '../files/at-once.js';
import { wrapCommand } from '../processes/run-as.js';
import { LinuxSandboxes, type SandboxPort } from '../sandbox/linux-sandboxes.js';
import { closeExternalCopy, makeExternalDirectory } from '../storage/external-directory.js';
import { readMounts } from '../storage/linux-mounts.js';
import { hasSystemd } from '../systemd/system-state.js';
import { findAlteredDirectories, findOpenCopies } from './directory-checks.js';
import { type DocumentRoot, findRootFault } from './document-root.js';
import { readHtaccessFiles } from './htaccess-files.js';
import { portHolders } from './port-holders.js';
import { findProcessGeneration } from './process-generation.js';
import { type CgroupPort, SiteCgroups } from './site-cgroups.js';
import type { Accounts, OwnedDirectory, PortHolder, SitePort, UserProcess, WebPrograms } from './site-port.js';

const NGINX = '/usr/sbin/nginx';
const APACHE = '/usr/sbin/apache2';
/** The time limit for a configuration test, which reads no site certificates and no store. */
const TEST_TIMEOUT_MS = 60_000;
const USER_TIMEOUT_MS = 30_000;
const FOLDER_TIMEOUT_MS = 3000;
const FLUSH_MS = 10_000;
/** The name, state and uid are in the first nine lines of `/proc/PID/status`. */
const STATUS_BYTES = 512;
const PROCESSES_AT_ONCE = 200;
const LOG_TAIL_BYTES = 65_536;

export class LinuxSites implements SitePort {
  private sequence = 0;

  constructor(private readonly commands: CommandRunner) {}

  accounts(): Promise<Accounts> {
    return atOnce(() => ({ users: numbersIn('/etc/passwd'), groups: numbersIn('/etc/group') }));
  }

  async addUser({ name, uid, home }: Parameters<SitePort['addUser']>[0]): Promise<void> {
    await this.commands.run({
      program: '/usr/sbin/useradd',
      args: [
        '--uid',
        String(uid),
        '--user-group',
        '--no-create-home',
        '--home-dir',
        home,
        '--no-log-init',
        '--shell',
        '/usr/sbin/nologin',
        '--comment',
        'Directorate site',
        name,
      ],
      timeoutMs: USER_TIMEOUT_MS,
    });
  }

  async removeUser(name: string): Promise<void> {
    // Exit status 6 means that the user does not exist.
    const expectedExitCodes = [0, 6];
    await this.commands.run({
      program: '/usr/sbin/userdel',
      args: [name],
      expectedExitCodes,
      timeoutMs: USER_TIMEOUT_MS,
    });
  }

  entries(folder: string): Promise<ReadonlyMap<string, string | null>> {
    return atOnce(() => {
      const found = existsSync(folder) ? readdirSync(folder, { withFileTypes: true }) : [];
      return new Map(found.map((one) => [one.name, one.isSymbolicLink() ? targetOf(join(folder, one.name)) : null]));
    });
  }

  async setLink(path: string, target: string): Promise<void> {
    await mkdir(dirname(path), { recursive: true, mode: 0o755 });
    await this.inOneStep(path, (beside) => symlink(target, beside));
  }

  async remove(path: string): Promise<void> {
    await rm(path, { force: true });
  }

  async rename(path: string, other: string): Promise<void> {
    await rename(path, other);
  }

  async share(path: string, text: string, group?: number): Promise<void> {
    await this.inOneStep(path, async (beside) => {
      await writeFile(beside, text, { mode: 0o600, flag: 'wx' });
      if (group !== undefined) await chown(beside, 0, group);
      await chmod(beside, group === undefined ? 0o644 : 0o640);
    });
  }

  async makeFolder(path: string, group?: number): Promise<void> {
    await mkdir(path, { recursive: true });
    if (group !== undefined) await chown(path, 0, group);
    await chmod(path, group === undefined ? 0o755 : 0o750);
  }

  async makeUnlistedFolder(path: string): Promise<void> {
    await mkdir(path, { recursive: true });
    await chmod(path, 0o711);
  }

  async makeFolderAs(uid: number, path: string): Promise<void> {
    const { program, args } = wrapCommand(
      { program: '/usr/bin/mkdir', args: ['-p', '-m', '0700', path] },
      { user: { uid, gid: uid }, deathSignal: 'KILL' },
    );
    await this.commands.run({ program, args, timeoutMs: FOLDER_TIMEOUT_MS });
  }

  makeExternalDirectory(uid: number, path: string): Promise<string | null> {
    return makeExternalDirectory(this.commands, path, uid);
  }

  findAlteredDirectories(directories: readonly OwnedDirectory[]): Promise<readonly OwnedDirectory[]> {
    return findAlteredDirectories(this.commands, directories);
  }

  closeExternalCopy(uid: number, path: string): Promise<void> {
    return closeExternalCopy(this.commands, path, uid);
  }

  findOpenCopies(copies: readonly OwnedDirectory[]): Promise<readonly OwnedDirectory[]> {
    return findOpenCopies(this.commands, copies);
  }

  async programs(): Promise<WebPrograms> {
    const phpFpm = (await atOnce(() => readdirSync('/usr/sbin')).catch(() => []))
      .filter((name) => /^php-fpm\d{1,2}\.\d{1,2}$/.test(name))
      .sort((one, other) => one.localeCompare(other, 'en', { numeric: true }))
      .map((name) => [name.slice('php-fpm'.length), `/usr/sbin/${name}`] as const);
    return {
      nginx: existsSync(NGINX) ? NGINX : null,
      phpFpm: new Map(phpFpm),
      apache: existsSync(APACHE) && existsSync('/etc/mime.types') ? APACHE : undefined,
      hasMsmtp: existsSync('/usr/bin/msmtp'),
      hasPostfix: existsSync('/usr/sbin/postdrop'),
    };
  }

  async objection(
    program: string,
    args: readonly string[],
    env: Readonly<Record<string, string>> = {},
  ): Promise<string | null> {
    const variables = Object.entries(env).map(([name, value]) => `${name}=${value}`);
    try {
      await this.commands.run({ program: 'env', args: [...variables, program, ...args], timeoutMs: TEST_TIMEOUT_MS });
      return null;
    } catch (error) {
      return errorOutputOf(error);
    }
  }

  holders(ports: readonly number[]): Promise<readonly PortHolder[]> {
    return portHolders(new Set(ports));
  }

  async setPackagedNginx(isOn: boolean): Promise<void> {
    const run = (program: string, ...args: string[]): Promise<unknown> =>
      this.commands.run({ program, args, timeoutMs: TEST_TIMEOUT_MS });
    if (hasSystemd()) {
      await run('systemctl', isOn ? 'enable' : 'disable', '--now', 'nginx.service');
      return;
    }
    await run('update-rc.d', 'nginx', isOn ? 'enable' : 'disable');
    await run('service', 'nginx', isOn ? 'start' : 'stop');
  }

  async processesOf(uids: ReadonlySet<number>): Promise<readonly UserProcess[]> {
    const pids = (await readdir('/proc')).filter((name) => /^\d+$/.test(name));
    const found: UserProcess[] = [];
    const buffer = Buffer.alloc(STATUS_BYTES);
    for (const [index, pid] of pids.entries()) {
      if (index % PROCESSES_AT_ONCE === 0) await setImmediate();
      // Read the uid from the status file, because the /proc directory of a process that changed its user belongs to
      // root.
      const status = statusOf(pid, buffer);
      const uid = Number(/^Uid:\t\d+\t(\d+)/m.exec(status)?.[1] ?? Number.NaN);
      if (!uids.has(uid) || /^State:\t[ZX]/m.test(status)) continue;
      // Dovecot keeps delivering mail to a suspended site. Before a move, the mail service ends these processes itself.
      if (isMailDelivery(status)) continue;
      found.push({
        pid: Number(pid),
        uid,
        isPhp: /^Name:\tphp-fpm/m.test(status),
        isApache: /^Name:\tapache2$/m.test(status),
      });
    }
    return found;
  }

  async hasQueuedConnections(sockets: readonly string[]): Promise<boolean> {
    if (sockets.length === 0) return false;
    // The columns of ss(8) are type, state, queue length, queue limit and path.
    const { stdout } = await this.commands.run({ program: 'ss', args: ['-x', '-l', '-n', '-H'] });
    const lines = stdout.split('\n').map((line) => line.trim().split(/\s+/));
    return lines.some(([, , length, , path]) => length !== '0' && path !== undefined && sockets.includes(path));
  }

  async letProgramsEnd(uids: ReadonlySet<number>): Promise<void> {
    for (const { pid, isPhp } of await this.processesOf(uids)) if (isPhp) sendSignal(pid, 'SIGQUIT');
  }

  async killAllOf(uids: ReadonlySet<number>): Promise<void> {
    for (const { pid } of await this.processesOf(uids)) sendSignal(pid, 'SIGKILL');
  }

  readonly findProcessGeneration = findProcessGeneration;

  async flush(store: string): Promise<void> {
    // On a local disk, every process sees a write immediately.
    if (!(await isByNfs(store))) return;
    const sync = (): Promise<unknown> =>
      this.commands.run({ program: 'sync', args: ['-f', store], timeoutMs: FLUSH_MS });
    // syncfs(2) also reports, once, any earlier write that failed on this mount, such as one above another site's quota.
    await sync().catch((error: unknown) => {
      if (!messageOf(error).includes('error syncing')) throw error;
      return sync();
    });
  }

  async refreshCache(store: string, names: readonly string[]): Promise<void> {
    if (!(await isByNfs(store))) return;
    // When the kernel sees that a directory has changed, it looks up all cached names in it again; see nfs(5).
    const args = ['--cached=never', store, ...names.map((name) => `${store}/${name}`)];
    await this.commands.run({ program: 'stat', args, timeoutMs: FOLDER_TIMEOUT_MS });
  }

  async putLogAside(path: string, maxBytes: number): Promise<boolean> {
    const size = await lstat(path).then((found) => found.size, () => 0); // prettier-ignore
    if (size <= maxBytes) return false;
    await rename(path, `${path}.1`);
    return true;
  }

  readLog(path: string, fromByte: number | null): ReturnType<SitePort['readLog']> {
    return atOnce(() => {
      const size = statSync(path, { throwIfNoEntry: false })?.size ?? 0;
      if (fromByte === null || size === fromByte || size === 0) return { text: '', size };
      // A log that has become shorter was truncated.
      const start = Math.max(size < fromByte ? 0 : fromByte, size - LOG_TAIL_BYTES);
      const buffer = Buffer.alloc(size - start);
      const file = openSync(path, 'r');
      try {
        return { text: buffer.toString('utf8', 0, readSync(file, buffer, 0, buffer.length, start)), size };
      } finally {
        closeSync(file);
      }
    });
  }

  readHtaccessFiles(uid: number, root: string): ReturnType<SitePort['readHtaccessFiles']> {
    return readHtaccessFiles(this.commands, uid, root);
  }

  findRootFault(root: DocumentRoot): ReturnType<SitePort['findRootFault']> {
    return findRootFault(this.commands, root);
  }

  async listLongCachingMounts(): Promise<ReadonlySet<string>> {
    return new Set((await readMounts()).filter(cachesAttributesLong).map(({ target }) => target));
  }

  cgroups(name: string): CgroupPort {
    return new SiteCgroups(name);
  }

  sandboxes(directory: string): SandboxPort {
    return new LinuxSandboxes(this.commands, directory);
  }

  /**
   * Creates an entry next to `path` and renames it into place. rename(2) does not follow a link at the source or the
   * target.
   */
  private async inOneStep(path: string, make: (beside: string) => Promise<void>): Promise<void> {
    this.sequence += 1;
    const beside = `${path}.${process.pid}.${this.sequence}.new`;
    await rm(beside, { force: true });
    try {
      await make(beside);
      await rename(beside, path);
    } catch (error) {
      await rm(beside, { force: true });
      throw error;
    }
  }
}

const isByNfs = async (store: string): Promise<boolean> => isNfs(mountAt(await readMounts(), store));

/**
 * Reads synchronously, because the kernel answers from memory, and five trips through the thread pool per process would
 * lengthen a site's pause. Returns an empty string if the process has exited.
 */
function statusOf(pid: string, buffer: Buffer): string {
  try {
    const file = openSync(`/proc/${pid}/status`, 'r');
    try {
      return buffer.toString('latin1', 0, readSync(file, buffer));
    } finally {
      closeSync(file);
    }
  } catch {
    return '';
  }
}

function sendSignal(pid: number, signal: 'SIGQUIT' | 'SIGKILL'): void {
  try {
    process.kill(pid, signal);
  } catch {
    // The process has just exited.
  }
}

/** Parses a passwd or group file into a map from name (first field) to id (third field). */
function numbersIn(file: string): ReadonlyMap<string, number> {
  const lines = readFileSync(file, 'utf8')
    .split('\n')
    .map((line) => line.split(':'));
  return new Map(lines.flatMap(([name, , number]) => (name && number ? [[name, Number(number)] as const] : [])));
}

function targetOf(link: string): string | null {
  try {
    return readlinkSync(link);
  } catch {
    return null;
  }
}

/** Recognises Dovecot's delivery processes. A site can give a process such a name, but not the real uid of root. */
function isMailDelivery(status: string): boolean {
  return /^Name:\t(lmtp|quota-status)$/m.test(status) && /^Uid:\t0\t/m.test(status);
}
