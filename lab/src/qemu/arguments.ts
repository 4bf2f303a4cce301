import { CONTROL_PORT_NAME, ROOT_TAG, type Share } from '../kernel/init-script.js';

/** `icount` is an emulation that counts the guest's instructions. */
export type Accelerator = 'kvm' | 'tcg' | 'icount';

export interface GuestHardware {
  readonly accelerator: Accelerator;
  readonly kernelImage: string;
  readonly initramfs: string;
  readonly memoryMb: number;
  /** Further arguments for the kernel. */
  readonly kernelArguments?: readonly string[] | undefined;
}

export interface GuestDevices {
  readonly writableShares: readonly Share[];
  /** Tap devices in the namespace that QEMU runs in; the guest sees them as `eth0`, `eth1`, … */
  readonly taps: readonly string[];
  /** Open file descriptor of the control channel's socket in QEMU. */
  readonly controlFd: number;
  /** Open file descriptor of the socket of QEMU's monitor. */
  readonly monitorFd: number;
  readonly consoleLog: string;
  readonly disk?: string | undefined;
}

const KERNEL_ARGUMENTS = [
  'console=ttyS0 quiet loglevel=3 panic=-1 mitigations=off init_on_alloc=0 random.trust_cpu=on no_timer_check',
  // Without this option, the kernel replaces the TSC with a slower clock source, where every read exits the guest.
  'tsc=reliable',
  // Turn address randomisation off. QEMU caches translated code by address, so with random addresses it would translate
  // a program again at each start.
  'nokaslr norandmaps',
].join(' ');

/**
 * The emulated CPU. The model `max` is avoided, because newer CPU features are expensive to emulate. With `erms`, the
 * kernel copies and clears memory byte by byte. AVX and protection keys slow down every task switch. `rdrand` is
 * included because it fills the entropy pool at boot.
 */
const PLAIN_PROCESSOR = 'qemu64,+ssse3,+sse4.1,+sse4.2,+popcnt,+cx16,+rdrand,+aes,+pclmulqdq,+rdtscp,+arat';
const PROCESSORS: Readonly<Record<Accelerator, readonly string[]>> = {
  kvm: ['-accel', 'kvm', '-cpu', 'host', '-smp', '2'],
  tcg: ['-accel', 'tcg,thread=multi', '-cpu', PLAIN_PROCESSOR, '-smp', '2'],
  // Each instruction takes one nanosecond of the guest's time. A second CPU would add the instructions that it spins
  // while it waits for the first, because QEMU runs them in turns.
  icount: ['-accel', 'tcg', '-icount', 'shift=0', '-cpu', PLAIN_PROCESSOR, '-smp', '1'],
};

/** QEMU's argv without any device (qemu-system-x86_64(1)). */
export function bareGuestArgv(hardware: GuestHardware): string[] {
  return [
    'qemu-system-x86_64',
    '-nodefaults',
    '-no-user-config',
    '-no-reboot',
    '-display',
    'none',
    '-machine',
    'pc',
    ...PROCESSORS[hardware.accelerator],
    '-m',
    `${hardware.memoryMb}`,
    '-kernel',
    hardware.kernelImage,
    '-initrd',
    hardware.initramfs,
    '-append',
    [KERNEL_ARGUMENTS, ...(hardware.kernelArguments ?? [])].join(' '),
  ];
}

/**
 * QEMU's argv for the lab's guest: the host's root over 9p, writable directories, a NIC per tap, and the control port.
 */
export function guestArgv(hardware: GuestHardware, devices: GuestDevices): string[] {
  return [
    ...bareGuestArgv(hardware),
    '-serial',
    `file:${devices.consoleLog}`,
    '-virtfs',
    share({ tag: ROOT_TAG, path: '/' }, 'on'),
    ...devices.writableShares.flatMap((writable) => ['-virtfs', share(writable, 'off')]),
    ...devices.taps.flatMap((tap, index) => [
      '-netdev',
      `tap,id=net${index},ifname=${tap},script=no,downscript=no`,
      '-device',
      `virtio-net-pci,netdev=net${index},romfile=`,
    ]),
    // The host need not flush the disk image, because only the guest loses power in tests.
    ...(devices.disk === undefined
      ? []
      : ['-drive', `file=${escaped(devices.disk)},format=raw,if=virtio,cache=unsafe`]),
    '-device',
    'virtio-serial-pci',
    '-chardev',
    `socket,id=control,fd=${devices.controlFd}`,
    '-device',
    `virtserialport,chardev=control,name=${CONTROL_PORT_NAME}`,
    '-chardev',
    `socket,id=monitor,fd=${devices.monitorFd}`,
    '-mon',
    'chardev=monitor,mode=control',
  ];
}

function share({ tag, path }: Share, readOnly: 'on' | 'off'): string {
  return `local,path=${escaped(path)},mount_tag=${tag},security_model=none,readonly=${readOnly},multidevs=remap`;
}

/** Escapes an option's value for QEMU, which reads a doubled comma as a literal comma. */
function escaped(value: string): string {
  return value.replaceAll(',', ',,');
}
