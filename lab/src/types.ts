/**
 * Where a machine runs. `host` is a namespace on this host. `guest` is a namespace in the guest kernel, or on this host
 * in native mode. `own-guest` is a guest that runs only this machine, for kernel features that do not support
 * namespaces.
 */
export type Placement = 'host' | 'guest' | 'own-guest';

/** Which kernel forwards packets: the host's, or a guest's under KVM or under QEMU's emulation. */
export type LabKernelMode = 'native' | 'guest-kvm' | 'guest-tcg';

/** An additional network card on a separate segment. Machines that name the same segment can reach each other. */
export interface ExtraNic {
  /** Name of the segment, for example `private`. */
  readonly segment: string;
  /** IPv4 and IPv6 addresses in CIDR notation. */
  readonly addresses: readonly string[];
}

/** A lab machine. It has its own network, host name, mounts and sysfs, but shares files, users and processes. */
export interface MachineSpec {
  readonly name: string;
  readonly placement: Placement;
  /** The IPv4 and IPv6 addresses of `eth0`, in CIDR notation. */
  readonly addresses: readonly string[];
  /** `eth1`, `eth2`, … in this order. */
  readonly extraNics?: readonly ExtraNic[];
  /** Gateway address, IPv4 or IPv6. */
  readonly defaultRouteVia?: string;
  /** Only for a machine in its own guest: an ext4 image file on the host, which survives a power cut. */
  readonly disk?: { readonly file: string; readonly mountPoint: string };
  /** Only for a machine in its own guest: emulate one CPU, even if KVM works, so that `Lab.countInstructions` works. */
  readonly countsInstructions?: boolean;
}

/** A progress event for one step of bringing the lab up or down. */
export interface LabStep {
  readonly title: string;
  readonly state: 'started' | 'done' | 'failed';
  readonly elapsedMs: number;
  readonly detail?: string;
}

export interface LabOptions {
  /** The directory for everything that the lab writes. The kernel files in it are kept for the next start. */
  readonly stateDir: string;
  /** Where Debian's kernel is cached; the default is the state directory. Labs of one checkout can share it. */
  readonly kernelDir?: string;
  readonly machines: readonly MachineSpec[];
  /** The namespaces' prefix, by default `dlab`. Concurrent labs need different names and state directories. */
  readonly name?: string;
  readonly kernel?: 'auto' | 'native' | 'guest';
  /**
   * Host directories that machines in the guest can write to, at the same path. `<stateDir>/machines` is always
   * included.
   */
  readonly writablePaths?: readonly string[];
  readonly onStep?: (step: LabStep) => void;
  readonly guestMemoryMb?: number;
  /** Further arguments for the kernel of each guest, such as `ipv6.disable=1`. */
  readonly guestKernelArguments?: readonly string[];
  /** Aborting this signal stops `Lab.up` between two steps, and takes down whatever it has created. */
  readonly signal?: AbortSignal;
}

export interface ExecOptions {
  readonly stdin?: string;
  readonly env?: Readonly<Record<string, string>>;
  readonly cwd?: string;
  /** The timeout, by default 120,000 ms. When it expires, the whole process group is killed. */
  readonly timeoutMs?: number;
  /** The limit for stdout and stderr together, by default 16 MiB. */
  readonly maxOutputBytes?: number;
}

export interface ExecResult {
  /** As in a shell, this is 128 + the signal number if a signal ended the program. */
  readonly exitCode: number;
  readonly stdout: string;
  readonly stderr: string;
}

export interface SpawnOptions {
  readonly env?: Readonly<Record<string, string>>;
  readonly cwd?: string;
  /** File on the host that stdout and stderr are appended to. */
  readonly logFile?: string;
  readonly onLine?: (line: string, stream: 'stdout' | 'stderr') => void;
}

export interface ProcessEnd {
  readonly code: number | null;
  readonly signal: string | null;
}

/** A program that runs in a machine, leader of a process group of its own. */
export interface LabProcess {
  /** The process id in the kernel that the machine runs on. */
  readonly pid: number;
  readonly exited: Promise<ProcessEnd>;
  /** Sends the signal (default SIGTERM) to the whole process group; resolves once it is sent. */
  kill(signal?: NodeJS.Signals): Promise<void>;
}

/** What runs programs: this host, or the guest through its control channel. */
export interface ProgramRunner {
  exec(argv: readonly string[], options?: ExecOptions): Promise<ExecResult>;
  spawn(argv: readonly string[], options?: SpawnOptions): Promise<LabProcess>;
}

export interface LabMachine extends ProgramRunner {
  readonly name: string;
  readonly placement: Placement;
  /** The name of the machine's network namespace, in the kernel that the machine runs on. */
  readonly namespace: string;
  readonly spec: MachineSpec;
  /** True if a program on this host can enter the machine (see `argvInside`). */
  readonly isOnHost: boolean;
  /**
   * Returns the argv that runs `argv` inside this machine, for use on the machine's kernel. Pass `[]` to get a prefix.
   */
  argvInside(argv: readonly string[], cwd?: string): string[];
  /** Kills every process of the machine, as a power cut would. The machine's network configuration is kept. */
  killAll(signal?: NodeJS.Signals): Promise<void>;
}
