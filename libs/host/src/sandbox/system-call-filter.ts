import { embedFile } from '../files/embed-file.js';
import {
  type Architecture,
  ARCHITECTURES,
  isKnownArchitecture,
  type CallNumbers,
  HIDDEN_CALLS,
  LAST_KNOWN_CALL,
  OTHER_CALLS,
  REFUSED_CALLS,
} from './system-call-numbers.js';

/** An instruction of classic BPF. A jump names the label that it goes to if its test holds. A string is a label. */
type Line = string | { readonly code: number; readonly value: number; readonly label?: string };

const LOAD_FILTER_SCRIPT = embedFile(import.meta.url, './load-filter.pl');

const [EPERM, ENOSYS, EPROTONOSUPPORT, EOPNOTSUPP, EAFNOSUPPORT] = [1, 38, 93, 95, 97];
const [ALLOW, KILL_PROCESS, ERRNO] = [0x7f_ff_00_00, 0x80_00_00_00, 0x5_00_00];
/** The flags `CLONE_NEW…` for mounts, cgroups, host names, IPC, users, processes and networks. */
const NAMESPACE_FLAGS = 0x7e_02_00_00;
const REFUSED_IOCTLS = {
  // These two type into a terminal.
  TIOCSTI: 0x54_12,
  TIOCLINUX: 0x54_1c,
  // With these two, the owner of a directory can take it out of its project quota.
  FS_IOC_SETFLAGS: 0x40_08_66_02,
  FS_IOC_FSSETXATTR: 0x40_1c_58_20,
};
const [AF_UNIX, AF_INET, AF_INET6, AF_NETLINK, NETLINK_ROUTE] = [1, 2, 10, 16, 0];
const [SOCK_STREAM, SOCK_DGRAM, SOCKET_TYPE_MASK] = [1, 2, 0xf];
const IP_PROTOCOLS = { default: 0, icmp: 1, tcp: 6, udp: 17, icmpv6: 58 };

const load = (offset: number): Line => ({ code: 0x20, value: offset });
const [loadCall, loadArchitecture] = [load(0), load(4)];
/** Loads the lower half. The kernel ignores the upper half of these arguments, so the filter must ignore it too. */
const loadArgument = (index: number): Line => load(16 + 8 * index);
const keepBits = (value: number): Line => ({ code: 0x54, value });
const ifEqual = (values: readonly number[], label: string): Line[] =>
  values.map((value) => ({ code: 0x15, value, label }));
const ifAbove = (value: number, label: string): Line => ({ code: 0x25, value, label });
const ifAnyBit = (value: number, label: string): Line => ({ code: 0x45, value, label });
const answer = (value: number): Line => ({ code: 0x06, value });

function assemble(lines: readonly Line[]): Buffer {
  const positions = new Map<string | undefined, number>();
  const instructions: Exclude<Line, string>[] = [];
  for (const line of lines) {
    if (typeof line === 'string') positions.set(line, instructions.length);
    else instructions.push(line);
  }
  const program = Buffer.alloc(8 * instructions.length);
  for (const [index, { code, value, label }] of instructions.entries()) {
    program.writeUInt16LE(code, 8 * index);
    // This throws for a label that is unknown, behind the jump or too far away.
    if (label !== undefined) program.writeUInt8((positions.get(label) ?? 0) - index - 1, 8 * index + 2);
    program.writeUInt32LE(value, 8 * index + 4);
  }
  return program;
}

/**
 * Compiles the seccomp(2) filter for everything that a site runs. Only five calls depend on their arguments, so the
 * kernel allows the others from its cache, without running the filter.
 */
function compileFilter(architecture: Architecture): Buffer {
  const { audit, column } = ARCHITECTURES[architecture];
  const ifCall = (calls: readonly CallNumbers[], label: string): Line[] =>
    ifEqual(
      calls.flatMap((numbers) => numbers[column] ?? []),
      label,
    );
  const { clone, unshare, fallocate, ioctl, socket, socketpair } = OTHER_CALLS;
  // prettier-ignore
  return assemble([
    // A 32-bit program has other numbers for its calls.
    loadArchitecture, ...ifEqual([audit], 'native'), answer(KILL_PROCESS),
    'native', loadCall,
    ...ifCall([ioctl], 'ioctl'),
    ...ifCall([socket, socketpair], 'socket'),
    ...ifCall([clone, unshare], 'namespaces'),
    // This call can fill a disk in an instant. Programs write zeros if the file system seems to lack it.
    ...ifCall([fallocate], 'unsupported'),
    ifAbove(LAST_KNOWN_CALL, 'hide'),
    ...ifCall(Object.values(HIDDEN_CALLS), 'hide'),
    ...ifCall(Object.values(REFUSED_CALLS), 'refuse'),
    answer(ALLOW),
    'ioctl', loadArgument(1), ...ifEqual(Object.values(REFUSED_IOCTLS), 'refuse'), answer(ALLOW),
    'namespaces', loadArgument(0), ifAnyBit(NAMESPACE_FLAGS, 'refuse'), answer(ALLOW),
    // A socket of a rare family or protocol makes the kernel load its module.
    'socket', loadArgument(0),
    ...ifEqual([AF_UNIX], 'allow'), ...ifEqual([AF_INET, AF_INET6], 'ip'), ...ifEqual([AF_NETLINK], 'netlink'),
    answer(ERRNO | EAFNOSUPPORT),
    'netlink', loadArgument(2), ...ifEqual([NETLINK_ROUTE], 'allow'), answer(ERRNO | EPROTONOSUPPORT),
    'ip', loadArgument(1), keepBits(SOCKET_TYPE_MASK), ...ifEqual([SOCK_STREAM, SOCK_DGRAM], 'protocol'),
    answer(ERRNO | EPROTONOSUPPORT),
    'protocol', loadArgument(2), ...ifEqual(Object.values(IP_PROTOCOLS), 'allow'), answer(ERRNO | EPROTONOSUPPORT),
    'unsupported', answer(ERRNO | EOPNOTSUPP),
    'hide', answer(ERRNO | ENOSYS),
    'refuse', answer(ERRNO | EPERM),
    'allow', answer(ALLOW),
  ]);
}

function renderFilterPrefix(architecture: string): string[] {
  if (!isKnownArchitecture(architecture)) return [];
  const seccomp = OTHER_CALLS.seccomp[ARCHITECTURES[architecture].column];
  const script = LOAD_FILTER_SCRIPT.replaceAll(/^#.*/gm, '').replaceAll(/\s+/g, ' ').trim();
  const loader = ['/usr/bin/perl', '-e', script, String(seccomp), compileFilter(architecture).toString('hex')];
  return ['/usr/bin/setpriv', '--no-new-privs', '--', ...loader];
}

/**
 * A command prefix that loads the filter. Its last argument is the filter in hexadecimal, which the entry program of
 * the sandboxes gives to bubblewrap. The prefix is empty on an architecture without packages.
 */
export const FILTER_PREFIX: readonly string[] = renderFilterPrefix(process.arch);
