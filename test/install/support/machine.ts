import { existsSync } from 'node:fs';
import { copyFile, mkdir, readFile, symlink, writeFile } from 'node:fs/promises';
import { basename, join } from 'node:path';
import { type ExecOptions, type LabProcess, LocalPrograms, mustRun, Runner } from '../../../lab/src/index.js';
import { eventually, expect, sleep } from '../../scenarios/support/scenario.js';
import { makeCgroups } from './cgroups.js';
import { OwnKernel } from './own-kernel.js';

const host = new Runner(new LocalPrograms());
const SWITCH = 'switch';
/** The address of the test's visitors, on the switch itself. */
export const SWITCH_ADDRESS = '10.77.0.100';
const BOOT_MS = 120_000;
/** The boot timeout for an emulated machine, which is about twenty times slower than a container. */
const EMULATED_BOOT_MS = 900_000;
const LINE_MS = 600_000;
const AS_ADMIN = 'cd; export DEBIAN_FRONTEND=noninteractive';
const ENTER_GROUPS = 'for group in $GROUPS_OF_MACHINE; do echo 0 >"$group/cgroup.procs"; done; exec "$@"';

export interface Base {
  /** A read-only Debian root. Each machine has an overlay on top of it. */
  readonly root: string;
  /** The directory that holds the overlays of one run. */
  readonly work: string;
  /** The command that starts systemd-nspawn on this host. */
  readonly nspawn: readonly string[];
}

/** Creates the network segment that all machines are on. It has no connection to other networks. */
export async function makeSwitch(): Promise<void> {
  // Use a private /run. A directory of the host could be deleted there, which would also remove the mounts on it in
  // this namespace.
  await mustRun(host, ['mount', '-t', 'tmpfs', 'run', '/run']);
  await mkdir('/run/netns');
  await mustRun(host, ['ip', 'netns', 'add', SWITCH]);
  await mustRun(host, ['ip', '-n', SWITCH, 'link', 'add', 'br0', 'type', 'bridge']);
  await mustRun(host, ['ip', '-n', SWITCH, 'address', 'add', `${SWITCH_ADDRESS}/24`, 'dev', 'br0']);
  for (const device of ['lo', 'br0']) await mustRun(host, ['ip', '-n', SWITCH, 'link', 'set', device, 'up']);
}

/** Runs programs as a client on the segment that is not part of the cluster. */
export const visitor = new Runner(new LocalPrograms(), (argv) => ['ip', 'netns', 'exec', SWITCH, ...argv]);

/** A Debian server with a systemd, a disk and a network of its own. */
export class Machine {
  private container: LabProcess | undefined;
  private leader = 0;
  private kernel: OwnKernel | undefined;
  private inside = new Runner(new LocalPrograms(), (argv) => [
    'nsenter',
    `--target=${this.leader}`,
    '--mount',
    '--uts',
    '--ipc',
    '--net',
    '--pid',
    '--cgroup',
    '--root',
    '--wd',
    ...argv,
  ]);

  private constructor(
    readonly name: string,
    readonly address: string,
    private readonly base: Base,
  ) {}

  static async make(name: string, address: string, base: Base): Promise<Machine> {
    const machine = new Machine(name, address, base);
    await machine.makeDisk();
    await machine.plugIn();
    await machine.boot();
    return machine;
  }

  private get folder(): string {
    return join(this.base.work, this.name);
  }

  private get disk(): string {
    return join(this.folder, 'disk');
  }

  private async makeDisk(): Promise<void> {
    const [written, work] = [join(this.folder, 'written'), join(this.folder, 'work')];
    for (const folder of [written, work, this.disk]) await mkdir(folder, { recursive: true });
    // With `volatile`, the overlay skips syncs. dpkg syncs every file, and this disk need not survive a crash of the
    // host.
    const layers = `lowerdir=${this.base.root},upperdir=${written},workdir=${work},volatile`;
    await mustRun(host, ['mount', '-t', 'overlay', '-o', layers, 'overlay', this.disk]);
    await writeFile(join(this.disk, 'etc/hostname'), `${this.name}\n`);
    await writeFile(join(this.disk, 'etc/hosts'), `127.0.0.1 localhost\n${this.address} ${this.name}\n`);
    // Answer yes to apt's prompts, so that commands run exactly as the manuals give them.
    await writeFile(join(this.disk, 'etc/apt/apt.conf.d/90yes'), 'APT::Get::Assume-Yes "true";\n');
    // Mask this unit, because rpc_pipefs cannot be mounted in a container.
    await symlink('/dev/null', join(this.disk, 'etc/systemd/system/run-rpc_pipefs.mount'));
    // Leave the machine id empty, so that systemd generates one at the first boot.
    await writeFile(join(this.disk, 'etc/machine-id'), '');
  }

  private async plugIn(): Promise<void> {
    await mustRun(host, ['ip', 'netns', 'add', this.name]);
    const plug = ['type', 'veth', 'peer', 'name', 'eth0', 'netns', this.name];
    await mustRun(host, ['ip', '-n', SWITCH, 'link', 'add', this.name, ...plug]);
    await mustRun(host, ['ip', '-n', SWITCH, 'link', 'set', this.name, 'master', 'br0', 'up']);
    await mustRun(host, ['ip', '-n', this.name, 'address', 'add', `${this.address}/24`, 'dev', 'eth0']);
    for (const device of ['lo', 'eth0']) await mustRun(host, ['ip', '-n', this.name, 'link', 'set', device, 'up']);
  }

  /**
   * Turns the container into a virtual machine, as if Debian's kernel had been installed and the machine rebooted. That
   * kernel has features which the containers' kernel lacks.
   */
  async installKernel(): Promise<void> {
    await this.run('apt install openssh-server');
    await this.run('systemctl unmask run-rpc_pipefs.mount');
    await this.cutPower();
    const { name, address, disk: root, folder } = this;
    this.kernel = await OwnKernel.install({ name, address, root, folder, segment: SWITCH });
    this.inside = this.kernel.inside;
    await this.boot();
  }

  async boot(): Promise<void> {
    if (this.kernel === undefined) return this.bootContainer();
    this.container = await this.kernel.boot();
    await eventually(`${this.name} has booted`, EMULATED_BOOT_MS, async () => {
      const { stdout } = await this.inside.exec(['systemctl', 'is-active', 'directorate-agent']);
      return stdout.trim() === 'active';
    });
  }

  private async bootContainer(): Promise<void> {
    const options = [
      '--boot',
      '--directory',
      this.disk,
      `--machine=${this.name}`,
      '--register=no',
      '--keep-unit',
      `--network-namespace-path=/run/netns/${this.name}`,
      '--resolv-conf=off',
      '--console=read-only',
      '--capability=CAP_NET_ADMIN,CAP_NET_RAW,CAP_SYS_RESOURCE',
    ];
    const env = {
      GROUPS_OF_MACHINE: makeCgroups(this.name).join(' '),
      SYSTEMD_NSPAWN_UNIFIED_HIERARCHY: '1',
      // Make the network sysctls writable, because the agent changes them.
      SYSTEMD_NSPAWN_API_VFS_WRITABLE: 'network',
    };
    const argv = ['sh', '-c', ENTER_GROUPS, 'sh', ...this.base.nspawn, ...options];
    const container = await host.spawn(argv, { env, logFile: join(this.folder, 'console.log') });
    this.container = container;
    const found = await eventually(`${this.name} has an init`, BOOT_MS, () => initBelow(container.pid));
    this.leader = found.value;
    await eventually(`${this.name} has booted`, BOOT_MS, async () => {
      const { stdout } = await this.inside.exec(['systemctl', 'is-system-running']);
      return ['running', 'degraded'].includes(stdout.trim());
    });
  }

  /**
   * Disables the machine's port at the switch for a while. The machine's link stays up. The port is not removed from
   * the bridge, because it would then still answer for the switch's address.
   */
  async unplugFor(ms: number): Promise<void> {
    const setState = ['bridge', '-n', SWITCH, 'link', 'set', 'dev', this.name, 'state'];
    await mustRun(host, [...setState, 'disabled']);
    await sleep(ms);
    await mustRun(host, [...setState, 'forwarding']);
  }

  /** Shuts the machine down cleanly, as the first half of a reboot does. `boot` starts it again. */
  async shutDown(): Promise<void> {
    // The command itself may be killed by the shutdown.
    await this.inside.exec(['systemctl', 'poweroff', '--no-block']);
    await this.container?.exited;
  }

  async cutPower(): Promise<void> {
    if (this.kernel === undefined) process.kill(this.leader, 'SIGKILL');
    else await this.container?.kill('SIGKILL');
    await this.container?.exited;
  }

  /** Runs a command line in root's home. Throws with its output unless it exits with 0. */
  run(line: string, options: ExecOptions = {}): Promise<string> {
    return mustRun(this.inside, ['bash', '-c', `${AS_ADMIN}; ${line}`], { timeoutMs: LINE_MS, ...options });
  }

  /** Runs a line at a terminal, and answers its questions in their order. */
  answer(line: string, answers: readonly string[]): Promise<string> {
    const terminal = ['script', '--quiet', '--return', '--command', `'${line}'`, '/dev/null'].join(' ');
    return this.run(terminal, { stdin: answers.map((answer) => `${answer}\n`).join('') });
  }

  /** Runs a command line that must fail, and returns its output. */
  async refused(line: string): Promise<string> {
    const argv = ['bash', '-c', `${AS_ADMIN}; ${line}`];
    const { exitCode, stdout, stderr } = await this.inside.exec(argv, { timeoutMs: LINE_MS });
    expect(exitCode !== 0, `${line} was not refused: ${stdout}`);
    return stdout + stderr;
  }

  /** Copies files into root's home directory on the machine. */
  async receive(files: readonly string[]): Promise<void> {
    for (const file of files) {
      if (this.kernel === undefined) await copyFile(file, join(this.disk, 'root', basename(file)));
      else await this.kernel.receive(file);
    }
  }

  /** Returns the host path of a file of this machine, while the machine is a container. */
  file(path: string): string {
    return join(this.disk, path);
  }
}

/** Finds the host pid of the process that has pid 1 in the container. */
async function initBelow(pid: number): Promise<number | undefined> {
  const list = `/proc/${pid}/task/${pid}/children`;
  if (!existsSync(list)) throw new Error('systemd-nspawn has ended.');
  for (const child of (await readFile(list, 'utf8')).split(' ').filter(Boolean)) {
    const status = await readFile(`/proc/${child}/status`, 'utf8').catch(() => '');
    if (/^NSpid:.*\t1$/m.test(status)) return Number(child);
  }
  return undefined;
}
