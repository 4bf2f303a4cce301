import { chmod, copyFile, mkdir, readFile } from 'node:fs/promises';
import { basename, join } from 'node:path';
import type { StateDirectory } from '../shared/state-directory.js';

const HOME = 'home';
const FILE = 'gateway.json';
/** The only directories that the gateway can write to. */
const WRITABLE = ['modems', 'spool'];
/** The only path to the gateway's home that does not pass through root-only directories; see proc_pid_cwd(5). */
const INSIDE = '/proc/self/cwd';
/** The package creates this user. In a source checkout, `nobody` is used instead. */
const USER = 'directorate-sms';
const NOBODY = '65534';
/** The group that owns modem devices. */
const MODEM_GROUP = 'dialout';
/**
 * Enlarges V8's young generation. Messages stay in memory until the provider answers. With the default size, most
 * messages are moved to the old generation before then, which costs a quarter of the CPU time.
 */
const YOUNG_SPACE = '--max-semi-space-size=32';

/**
 * The gateway's working directory, with its program and configuration file. It is world-readable but inside a root-only
 * directory, so only a process that root starts in it can read it.
 */
export class GatewayHome {
  readonly path: string;

  constructor(
    private readonly directory: StateDirectory,
    private readonly program: string,
  ) {
    this.path = directory.pathOf(HOME);
  }

  async prepare(): Promise<void> {
    await this.directory.prepare();
    for (const name of WRITABLE) {
      await mkdir(join(this.path, name), { recursive: true });
      await chmod(join(this.path, name), 0o777);
    }
    await chmod(this.path, 0o755);
  }

  read(): Promise<string | null> {
    return this.directory.read(join(HOME, FILE));
  }

  async write(text: string): Promise<void> {
    await this.directory.write(FILE, text);
    await chmod(this.directory.pathOf(FILE), 0o644);
    await this.directory.replace(join(HOME, FILE), FILE);
  }

  /** The program is copied because a source checkout may not be readable by the gateway's user. */
  async copyProgram(): Promise<void> {
    const copy = join(this.path, basename(this.program));
    await copyFile(this.program, copy);
    await chmod(copy, 0o644);
  }

  async clear(): Promise<void> {
    for (const name of [FILE, join(HOME, FILE), join(HOME, basename(this.program))]) await this.directory.remove(name);
  }

  /**
   * The command line, to be run in `path`. It drops all root privileges except binding ports below 1024, which email
   * needs.
   */
  async argv(): Promise<[string, ...string[]]> {
    const args = [YOUNG_SPACE, '--preserve-symlinks-main', join(INSIDE, basename(this.program)), join(INSIDE, FILE)];
    if (process.getuid?.() !== 0) return [process.execPath, ...args];
    const [uid = NOBODY, gid = NOBODY] = await numbersOf('/etc/passwd', USER);
    const [modems = gid] = await numbersOf('/etc/group', MODEM_GROUP);
    const user = [`--reuid=${uid}`, `--regid=${gid}`, `--groups=${modems}`, '--no-new-privs'];
    const rights = ['--inh-caps=+net_bind_service', '--ambient-caps=+net_bind_service'];
    return ['/usr/bin/setpriv', ...user, ...rights, '--', process.execPath, ...args];
  }
}

/** The fields after name and password in a line of passwd(5) or group(5). */
async function numbersOf(file: string, name: string): Promise<string[]> {
  const line = (await readFile(file, 'utf8')).split('\n').find((one) => one.startsWith(`${name}:`));
  return line?.split(':').slice(2) ?? [];
}
