import { existsSync } from 'node:fs';
import { copyFile, mkdir, readFile, rm, symlink, writeFile } from 'node:fs/promises';
import { basename, join } from 'node:path';
import { type ExecOptions, type LabProcess, LocalPrograms, mustRun, Runner } from '../index.js';
import { eventually, expect, sleep } from '../checks/expect.js';
import { controlCgroup, makeCgroups } from './cgroups.js';
import { type BootMethod, diskOf, type Emulated, OwnKernel } from './own-kernel.js';

const host = new Runner(new LocalPrograms());
/** A bridge without a MAC of its own changes to the lowest of its ports, and drops what running machines send to it. */
const SWITCH_MAC = '02:00:00:00:01:00';
/** The network namespace that contains the bridge `br0`. */
export const SWITCH = 'switch';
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
  await mustRun(host, ['ip', '-n', SWITCH, 'link', 'add', 'br0', 'address', SWITCH_MAC, 'type', 'bridge']);
  await mustRun(host, ['ip', '-n', SWITCH, 'address', 'add', `${SWITCH_ADDRESS}/24`, 'dev', 'br0']);
  for (const device of ['lo', 'br0']) await mustRun(host, ['ip', '-n', SWITCH, 'link', 'set', device, 'up']);
}

/** Runs programs as a client on the segment that is not part of the cluster. */
export const visitor = new Runner(new LocalPrograms(), (argv) => ['ip', 'netns', 'exec', SWITCH, ...argv]);

/** A Debian server with a systemd, a disk and a network of its own. */
export class Machine {
  /** A machine with its own kernel has booted when this unit is active. */
  mainUnit = 'directorate-agent';
  private container: LabProcess | undefined;
  private leader = 0;
  private hasPower = false;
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
    await machine.mountDisk();
    await machine.configureDisk();
    await machine.plugIn();
    await machine.boot();
    return machine;
  }

  /** Boots a machine from the disk that an earlier run left. `method` is given if the machine had a kernel installed. */
  static async reopen(name: string, address: string, base: Base, method?: BootMethod): Promise<Machine> {
    const machine = new Machine(name, address, base);
    if (method === undefined) {
      await machine.mountDisk();
      await machine.plugIn();
    } else await machine.useKernel(method);
    await machine.boot();
    return machine;
  }

  /** False for a container, which shares the clock and the free disk space with the host. */
  get hasOwnKernel(): boolean {
    return this.kernel !== undefined;
  }

  get isOn(): boolean {
    return this.hasPower;
  }

  /** Returns what the machine has written to its console. */
  readConsole(): Promise<string> {
    return readFile(join(this.folder, 'console.log'), 'utf8');
  }

  /** The name of the machine's port at the switch. */
  get port(): string {
    return this.kernel?.tap ?? this.name;
  }

  private get folder(): string {
    return join(this.base.work, this.name);
  }

  private get disk(): string {
    return join(this.folder, 'disk');
  }

  private get emulated(): Emulated {
    const { name, address, disk: root, folder } = this;
    return { name, address, root, folder, segment: SWITCH };
  }

  private async mountDisk(): Promise<void> {
    const [written, work] = [join(this.folder, 'written'), join(this.folder, 'work')];
    // A volatile overlay refuses the work directory of an earlier mount.
    await rm(work, { recursive: true, force: true });
    for (const folder of [written, work, this.disk]) await mkdir(folder, { recursive: true });
    // With `volatile`, the overlay skips syncs. dpkg syncs every file, and this disk need not survive a crash of the
    // host.
    const layers = `lowerdir=${this.base.root},upperdir=${written},workdir=${work},volatile`;
    await mustRun(host, ['mount', '-t', 'overlay', '-o', layers, 'overlay', this.disk]);
  }

  private async configureDisk(): Promise<void> {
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
  async installKernel(method: BootMethod): Promise<void> {
    await this.run('apt install openssh-server');
    await this.run('systemctl unmask run-rpc_pipefs.mount');
    await this.cutPower();
    await OwnKernel.writeImage(this.emulated, method);
    await mustRun(host, ['ip', '-n', SWITCH, 'link', 'delete', this.name]);
    await this.useKernel(method);
    await this.boot();
  }

  private async useKernel(method: BootMethod): Promise<void> {
    this.kernel = await OwnKernel.plugIn(this.emulated, method);
    this.inside = this.kernel.inside;
  }

  /** Starts the program that is the machine, in the machine's cgroups. */
  private async spawn(argv: readonly string[], env: Readonly<Record<string, string>> = {}): Promise<LabProcess> {
    this.container = await host.spawn(['sh', '-c', ENTER_GROUPS, 'sh', ...argv], {
      env: { ...env, GROUPS_OF_MACHINE: makeCgroups(this.name).join(' ') },
      logFile: join(this.folder, 'console.log'),
    });
    this.hasPower = true;
    const markOff = (): void => void (this.hasPower = false);
    void this.container.exited.then(markOff, markOff);
    return this.container;
  }

  async boot(): Promise<void> {
    if (this.kernel === undefined) return this.bootContainer();
    await this.kernel.disconnect();
    await this.spawn(this.kernel.argv);
    await eventually(`${this.name} has booted`, EMULATED_BOOT_MS, async () => {
      const { stdout } = await this.inside.exec(['systemctl', 'is-active', this.mainUnit]);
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
      SYSTEMD_NSPAWN_UNIFIED_HIERARCHY: '1',
      // Make the network sysctls writable, because the agent changes them.
      SYSTEMD_NSPAWN_API_VFS_WRITABLE: 'network',
    };
    const container = await this.spawn([...this.base.nspawn, ...options], env);
    const found = await eventually(`${this.name} has an init`, BOOT_MS, () => initBelow(container.pid));
    this.leader = found.value;
    await eventually(`${this.name} has booted`, BOOT_MS, async () => {
      const { stdout } = await this.inside.exec(['systemctl', 'is-system-running']);
      return ['running', 'degraded'].includes(stdout.trim());
    });
  }

  /**
   * Drops all frames of the machine at the switch for a while. The machine's link stays up. Disabling the port would not
   * do, because the bridge enables it again when the machine restarts.
   */
  async unplugDuring(wait: () => Promise<unknown>): Promise<void> {
    const table = `table bridge unplug-${this.name}`;
    const rules = `${table} {
      chain incoming { type filter hook prerouting priority 0; iifname "${this.port}" drop; }
      chain outgoing { type filter hook postrouting priority 0; oifname "${this.port}" drop; }
    }\n`;
    await mustRun(visitor, ['nft', '--file', '-'], { stdin: rules });
    await wait().finally(() => mustRun(visitor, ['nft', `delete ${table}`]));
  }

  unplugFor(ms: number): Promise<void> {
    return this.unplugDuring(() => sleep(ms));
  }

  /** Shuts the machine down cleanly, as the first half of a reboot does. `boot` starts it again. */
  async shutDown(): Promise<void> {
    // The command itself may be killed by the shutdown.
    await this.inside.exec(['systemctl', 'poweroff', '--no-block']);
    await this.container?.exited;
  }

  async cutPower(): Promise<void> {
    if (this.kernel === undefined) process.kill(this.leader, 'SIGKILL');
    else controlCgroup(this.name, 'cgroup.kill', '1');
    await this.container?.exited;
  }

  /** Cuts the power, and deletes everything that the machine has written. */
  async erase(): Promise<void> {
    await this.cutPower();
    // A machine that was reopened with a kernel of its own has nothing mounted.
    await host.exec(['umount', '--lazy', this.disk]);
    await rm(this.folder, { recursive: true });
  }

  /** Stops the whole machine for a while, as a hypervisor does for a snapshot or a migration. */
  async pauseFor(ms: number): Promise<void> {
    controlCgroup(this.name, 'cgroup.freeze', '1');
    await sleep(ms);
    controlCgroup(this.name, 'cgroup.freeze', '0');
  }

  /** Runs a command line in root's home. Throws with its output unless it exits with 0. */
  run(line: string, options: ExecOptions = {}): Promise<string> {
    return mustRun(this.inside, ['bash', '-c', `${AS_ADMIN}; ${line}`], { timeoutMs: LINE_MS, ...options });
  }

  /** Runs a command line at the host's speed, on the disk of a machine that has its own kernel and is switched off. */
  async runWhileOff(line: string, options: ExecOptions): Promise<void> {
    expect(!this.isOn, `${this.name} is still using its disk`);
    const container = [`--directory=${this.disk}`, '--register=no', '--keep-unit', '--console=pipe', '--as-pid2'];
    const network = [`--network-namespace-path=/run/netns/${SWITCH}`, '--resolv-conf=off'];
    // A boot would create it. Without it, /var/lock leads nowhere, and dpkg refuses to share that link between packages.
    const locks = '--tmpfs=/run/lock:mode=1777';
    await mustRun(host, ['mount', '-o', 'loop', diskOf(this.emulated), this.disk]);
    try {
      await mustRun(
        host,
        [...this.base.nspawn, ...container, ...network, locks, 'bash', '-c', `${AS_ADMIN}; ${line}`],
        options,
      );
    } finally {
      await mustRun(host, ['umount', this.disk], options);
    }
  }

  /** Runs a line at a terminal, and answers its questions in their order. */
  answer(line: string, answers: readonly string[], options: ExecOptions = {}): Promise<string> {
    const terminal = ['script', '--quiet', '--return', '--command', `'${line}'`, '/dev/null'].join(' ');
    return this.run(terminal, { ...options, stdin: answers.map((answer) => `${answer}\n`).join('') });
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
