import { chmod, copyFile, mkdir, readFile } from 'node:fs/promises';
import { basename, join } from 'node:path';
import type { StateFolder } from '../shared/state-folder.js';

const HOME = 'home';
const FILE = 'gateway.json';
/** The one place where the gateway writes. */
const MODEMS = 'modems';
/** The only way into the home that does not lead through folders of root; proc_pid_cwd(5). */
const INSIDE = '/proc/self/cwd';
/** The package makes it. A checkout has `nobody` instead. */
const USER = 'directorate-sms';
const NOBODY = '65534';
/** Owns the devices of modems. */
const MODEM_GROUP = 'dialout';
/** Messages live until their provider has answered: with V8's own limit most of them are moved first, which costs a quarter of the time. */
const YOUNG_SPACE = '--max-semi-space-size=32';

/**
 * The working directory of the gateway, with its program and its file. It is readable, inside a folder that only root
 * may enter: so the process that root starts there reads it, and no other does.
 */
export class GatewayHome {
  readonly path: string;

  constructor(
    private readonly folder: StateFolder,
    private readonly program: string,
  ) {
    this.path = folder.pathOf(HOME);
  }

  async prepare(): Promise<void> {
    await this.folder.prepare();
    await mkdir(join(this.path, MODEMS), { recursive: true });
    await chmod(this.path, 0o755);
    await chmod(join(this.path, MODEMS), 0o777);
  }

  read(): Promise<string | null> {
    return this.folder.read(join(HOME, FILE));
  }

  async write(text: string): Promise<void> {
    await this.folder.write(FILE, text);
    await chmod(this.folder.pathOf(FILE), 0o644);
    await this.folder.replace(join(HOME, FILE), FILE);
  }

  /** A checkout may be where the gateway's user cannot read. */
  async copyProgram(): Promise<void> {
    const copy = join(this.path, basename(this.program));
    await copyFile(this.program, copy);
    await chmod(copy, 0o644);
  }

  async clear(): Promise<void> {
    for (const name of [FILE, join(HOME, FILE), join(HOME, basename(this.program))]) await this.folder.remove(name);
  }

  /** To be run in `path`. Of root's rights it keeps one: to listen on ports below 1024, for e-mail. */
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
