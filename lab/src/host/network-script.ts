import { cpus } from 'node:os';
import type { LabLayout, MachineLayout } from '../machines/layout.js';
import { argvInside, argvInNetwork, BUSYBOX, machineNamespaces } from '../machines/namespace-exec.js';
import { withProgramPath } from '../programs/program-path.js';
import { commandLine } from '../programs/shell.js';
import { machineBatch, namespaceBatch, switchBatch, type Uplink } from './ip-batch.js';

/** Restores the kernel's defaults, which the host may have changed, and makes new addresses usable immediately. */
const MACHINE_SYSCTLS = [
  'net.ipv4.ip_forward=0',
  ...['rp_filter', 'arp_ignore', 'arp_announce', 'arp_notify'].flatMap((key) => forEachScope('ipv4', `${key}=0`)),
  ...['disable_ipv6', 'forwarding', 'accept_dad', 'accept_ra', 'router_solicitations'].flatMap((key) =>
    forEachScope('ipv6', `${key}=0`),
  ),
];
/** Disables IPv6 on the switch, because the bridges must have no addresses of their own. */
const SWITCH_SYSCTLS = forEachScope('ipv6', 'disable_ipv6=1');

export interface NetworkSide {
  readonly machines: readonly MachineLayout[];
  /** The directory for the files that keep the machines' namespaces alive. */
  readonly namespaceFolder: string;
  /** Undefined if the bridges belong in the initial namespace. */
  readonly switchNamespace: string | undefined;
  readonly uplink: Uplink;
}

/**
 * Returns the script that creates the switch and the machines of one kernel. It is a single script, because starting a
 * program in an emulated guest costs tens of milliseconds, while busybox's shell starts its applets in a few.
 */
export function networkScript(layout: LabLayout, side: NetworkSide): string {
  const { switchNamespace, namespaceFolder } = side;
  const machines = side.machines.filter(({ spec }) => spec.placement !== 'own-guest');
  const namespaces = [...(switchNamespace === undefined ? [] : [switchNamespace]), ...machines.map((m) => m.namespace)];
  const inSwitch = (argv: string[]) => (switchNamespace === undefined ? argv : argvInNetwork(switchNamespace, argv));
  return [
    'set -e',
    withInput(['ip', '-batch', '-'], namespaceBatch(namespaces)),
    commandLine(['mkdir', '-p', namespaceFolder]),
    // A mount namespace can be bind-mounted only below a mount that does not propagate (mount_namespaces(7)).
    commandLine(['mount', '--bind', namespaceFolder, namespaceFolder]),
    commandLine(['mount', '--make-private', namespaceFolder]),
    toleratingMissingIpv6(inSwitch(sysctl(SWITCH_SYSCTLS))),
    ...machines.flatMap((machine) => machineLines(namespaceFolder, machine)),
    withInput(inSwitch(['ip', '-batch', '-']), switchBatch(layout, side.machines, side.uplink)),
    ...machines.map((machine) => withInput(['ip', '-netns', machine.namespace, '-batch', '-'], machineBatch(machine))),
  ].join('\n');
}

/**
 * Returns the network script for a machine that has its own guest. QEMU gives the network cards of all guests the same
 * MAC addresses, so the script replaces them.
 */
export function ownGuestScript(machine: MachineLayout, index: number): string {
  const { disk } = machine.spec;
  const cards = machine.nics.map(
    ({ device }, card) => `link set ${device} address 52:54:01:00:${index.toString(16)}:${card}\n`,
  );
  return [
    'set -e',
    toleratingMissingIpv6(sysctl([`kernel.hostname=${machine.spec.name}`, ...MACHINE_SYSCTLS])),
    withInput(['ip', '-batch', '-'], cards.join('') + machineBatch(machine)),
    ...(disk === undefined ? [] : diskCommands(disk.mountPoint).map((argv) => commandLine(withProgramPath(argv)))),
  ].join('\n');
}

const diskCommands = (mountPoint: string): string[][] => [
  ['modprobe', '-a', 'virtio_blk', 'ext4'],
  ['mkdir', '-p', mountPoint],
  ['mount', '/dev/vda', mountPoint],
];

function machineLines(folder: string, machine: MachineLayout): string[] {
  const files = machineNamespaces(folder, machine.namespace);
  const keep = [
    BUSYBOX,
    'unshare',
    `--mount=${files.mount}`,
    `--uts=${files.hostName}`,
    '--propagation',
    'slave',
    '--',
  ];
  // Mount sysfs again, because it shows the devices of the namespace in which it was mounted.
  const mountSysfs = [BUSYBOX, 'mount', '-t', 'sysfs', 'sysfs', '/sys'];
  return [
    commandLine(['touch', files.mount, files.hostName]),
    onSomeProcessor([...keep, ...argvInNetwork(machine.namespace, mountSysfs)]),
    toleratingMissingIpv6(argvInside(files, sysctl([`kernel.hostname=${machine.spec.name}`, ...MACHINE_SYSCTLS]))),
  ];
}

/**
 * Returns a shell command that tries `argv` on each CPU until it succeeds. A mount namespace can be bind-mounted only
 * inside a namespace with a lower number (mnt_ns_loop() in fs/namespace.c). Recent kernels allocate these numbers from
 * per-CPU ranges, so inside a container, success can depend on the CPU.
 */
function onSomeProcessor(argv: string[]): string {
  const elsewhere = cpus().map((_, cpu) => commandLine(['/usr/bin/taskset', '-c', cpu.toString(), ...argv]));
  return [commandLine(argv), ...elsewhere].join(' || ');
}

function sysctl(settings: readonly string[]): string[] {
  return [BUSYBOX, 'sysctl', '-e', '-q', '-w', ...settings];
}

/** busybox's sysctl skips the settings that the kernel lacks, but still fails afterwards. */
function toleratingMissingIpv6(argv: string[]): string {
  return `${commandLine(argv)} || test ! -d /proc/sys/net/ipv6`;
}

function withInput(argv: readonly string[], input: string): string {
  return `${commandLine(withProgramPath(argv))} <<'END'\n${input}END`;
}

function forEachScope(family: 'ipv4' | 'ipv6', setting: string): string[] {
  return ['all', 'default'].map((scope) => `net.${family}.conf.${scope}.${setting}`);
}
