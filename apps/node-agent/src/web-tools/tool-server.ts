import { existsSync } from 'node:fs';
import { chown, readFile, rm } from 'node:fs/promises';
import { basename, dirname } from 'node:path';
import { DATABASE_RUN_DIRECTORY, WEB_TOOL_UIDS, type WebTool } from '#libs/contracts';
import {
  ENTER_SANDBOX_SCRIPT,
  inSandbox,
  renderSandboxDescription,
  type SandboxPort,
  SITE_FILES,
  type SitePort,
} from '#libs/host';
import {
  TOOL_FILES,
  TOOL_UPLOAD_MEGABYTES,
  toolsDirectoryOf,
  toolSocketOf,
  WEB_USER,
  type WebPlaces,
} from '#libs/sites';
import { Daemon, type DaemonHome } from '../daemons/daemon.js';
import { askSocket, CHEAP_RESTART } from '../daemons/probe.js';
import { throwFirstFailure } from '../machine-state/part.js';
import { listMissing } from '../machine/missing-packages.js';
import { readFileId } from '../shared/file-id.js';
import { makeDirectory } from '../shared/run-files.js';
import { findPhpSettingsDirectory } from '../sites/php/php-versions.js';
import { listToolNeeds, type ToolProgram } from './tool-programs.js';

export interface ToolServerOptions {
  readonly port: SitePort;
  readonly places: Pick<WebPlaces, 'run'>;
  /** The directory with this node's sockets of the database services. */
  readonly databaseSockets: string;
}

/** The sandbox's only writable directory besides the temporary ones. It has PHP's socket. */
const HOME = '/run/home';
const WORKERS = 16;
/** An empty FCGI_GET_VALUES record, which a worker answers without running a script. */
const FASTCGI_QUESTION = Buffer.from([1, 9, 0, 0, 0, 0, 0, 0]);

const renderPool = (socket: string): string => `[global]
; The option --force-stderr sends the log to the agent.
error_log = /dev/null
log_level = warning
[tool]
listen = ${HOME}/${basename(socket)}
; Only nginx and the tool can enter the socket's directory.
listen.mode = 0666
pm = ondemand
pm.max_children = ${WORKERS}
pm.max_requests = 500
request_terminate_timeout = 300
catch_workers_output = yes
php_admin_value[memory_limit] = 512M
php_admin_value[upload_max_filesize] = ${TOOL_UPLOAD_MEGABYTES}M
php_admin_value[post_max_size] = ${TOOL_UPLOAD_MEGABYTES}M
php_admin_value[max_input_vars] = 10000
; With an HTTP client, Roundcube would fetch the style sheets that a message names, from inside the cluster.
php_admin_value[disable_functions] = curl_exec,curl_multi_exec,exec,passthru,popen,proc_open,shell_exec,system,mail
php_admin_value[session.save_path] = /var/tmp
php_admin_value[session.gc_probability] = 1
php_admin_value[session.gc_divisor] = 100
php_admin_flag[allow_url_fopen] = off
php_admin_flag[mysqli.allow_local_infile] = off
php_admin_flag[display_errors] = off
php_admin_flag[log_errors] = on
php_admin_flag[fastcgi.logging] = off
`;

/** The PHP-FPM of one tool, with its user and its sandbox. */
export class ToolServer {
  private readonly daemon: Daemon;
  private readonly directory: string;
  private readonly socket: string;
  private readonly sandbox: SandboxPort;
  /** No site's name has an underscore. */
  private readonly user: string;
  private readonly uid: number;
  private phpFpm = '';

  constructor(
    readonly name: WebTool,
    private readonly program: ToolProgram,
    home: DaemonHome,
    private readonly options: ToolServerOptions,
  ) {
    this.directory = `${toolsDirectoryOf(options.places)}/${name}`;
    this.socket = toolSocketOf(options.places, name);
    this.sandbox = options.port.sandboxes(this.directory);
    this.user = `directorate_${name}`;
    this.uid = WEB_TOOL_UIDS[name];
    this.daemon = new Daemon(home, {
      name,
      title: program.title,
      command: () => {
        const args = ['--nodaemonize', '--force-stderr', '--fpm-config', `${TOOL_FILES}/php-fpm.conf`];
        const entry = inSandbox(this.directory, this.user, { program: this.phpFpm, args });
        return { argv: [entry.program, ...entry.args] };
      },
      stopTimeoutSeconds: 5,
      killsWorkers: true,
      isStartAwaited: true,
      probe: {
        ...CHEAP_RESTART,
        excusedBy: 'all',
        ask: askSocket({ path: this.socket }, { request: FASTCGI_QUESTION }),
      },
    });
  }

  /** Writes the tool's files, and stops a PHP-FPM that they make outdated. Throws if the tool cannot run here. */
  async prepare(settings: Readonly<Record<string, string>>): Promise<void> {
    const { title, scripts, packages } = this.program;
    const [version, phpFpm = ''] = [...(await this.options.port.programs()).phpFpm].at(-1) ?? [];
    const missing = await listMissing(Object.entries(listToolNeeds(this.program, version)));
    if (missing.length > 0) throw new Error(`${title} needs packages that are not installed: ${missing.join(', ')}`);
    const obstacle = await this.sandbox.findObstacle();
    if (obstacle !== null) throw new Error(`${title} runs only in a sandbox, and ${obstacle}`);
    this.phpFpm = phpFpm;
    await this.createUserAndDirectories();
    for (const [name, text] of Object.entries({ ...scripts, ...settings })) await this.write(`files/${name}`, text);
    const installed = [phpFpm, `${findPhpSettingsDirectory(phpFpm)}/fpm/conf.d`, ...Object.keys(packages)];
    const readAtStart = {
      'enter.pl': ENTER_SANDBOX_SCRIPT,
      common: await this.sandbox.refreshNodeView(),
      [`sites/${this.user}`]: this.describeSandbox(),
      'files/php-fpm.conf': renderPool(this.socket),
      'installed-versions': installed.map(readFileId).join('\n'),
    };
    for (const [name, text] of Object.entries(readAtStart))
      if (await this.write(name, text)) throwFirstFailure(await this.daemon.stop());
  }

  /** Keeps PHP-FPM running. Returns false while it is still starting. */
  async run(): Promise<boolean> {
    throwFirstFailure(await this.daemon.run());
    return existsSync(this.socket);
  }

  async remove(): Promise<void> {
    if (!existsSync(this.directory)) return;
    const { port } = this.options;
    throwFirstFailure(await this.daemon.stop());
    if ((await port.accounts()).users.has(this.user)) await port.removeUser(this.user);
    await rm(this.directory, { recursive: true });
  }

  private async createUserAndDirectories(): Promise<void> {
    const { directory, user, uid } = this;
    const { port, places, databaseSockets } = this.options;
    const { users, groups } = await port.accounts();
    const [other] = [...users, ...groups].find(([name, id]) => id === uid && name !== user) ?? [];
    if (other !== undefined)
      throw new Error(`${this.program.title} needs the user and group ID ${uid}. Give ${other} another ID`);
    for (const path of [places.run, dirname(directory), directory, `${directory}/sites`, databaseSockets])
      await port.makeFolder(path);
    if (!users.has(user)) await port.addUser({ name: user, uid, home: '/nonexistent' });
    await port.makeFolder(`${directory}/files`, uid);
    await makeDirectory(dirname(this.socket), 0o710);
    await chown(dirname(this.socket), uid, groups.get(WEB_USER) ?? 0);
  }

  private describeSandbox(): string {
    const { user, uid } = this;
    return renderSandboxDescription({
      uid,
      home: HOME,
      source: dirname(this.socket),
      cgroupFiles: [],
      env: {},
      mounts: [
        ['--ro-bind', `${this.directory}/files`, TOOL_FILES],
        ['--ro-bind', this.options.databaseSockets, DATABASE_RUN_DIRECTORY],
        ...this.program.mounts,
      ],
      files: [
        { path: `${SITE_FILES}/passwd`, mode: '0644', lines: [`${user}:x:${uid}:${uid}::${HOME}:/usr/sbin/nologin`] },
        { path: `${SITE_FILES}/group`, mode: '0644', lines: [`${user}:x:${uid}:`] },
      ],
      watchedPaths: [],
      scriptCache: null,
    });
  }

  /** Returns whether the file has changed. */
  private async write(name: string, text: string): Promise<boolean> {
    const path = `${this.directory}/${name}`;
    if ((await readFile(path, 'utf8').catch(() => null)) === text) return false;
    await this.options.port.share(path, text, this.uid);
    return true;
  }
}
