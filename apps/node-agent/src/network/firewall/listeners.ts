import type { Protocol } from '#libs/domain';
import type { CommandRunner } from '#libs/host';

/** A socket that other hosts could reach. */
export interface Listener {
  readonly protocol: Protocol;
  /** `*` stands for all addresses. */
  readonly address: string;
  readonly port: number;
  /** Empty for a socket of the kernel, and if the programs were not asked for. */
  readonly programs: readonly string[];
  readonly isOfRoot: boolean;
}

/** Parses the output of ss(8), and leaves out the sockets on loopback addresses. */
export function parseListeners(text: string): Listener[] {
  return text.split('\n').flatMap((line) => {
    const [, protocol, host = '', port] = /^(tcp|udp) +\S+ +\d+ +\d+ +(\S+):(\d+) /.exec(line) ?? [];
    const address = host.replaceAll(/%.*|[[\]]/g, '').replace(/^::ffff:/, '');
    if ((protocol !== 'tcp' && protocol !== 'udp') || address.startsWith('127.') || address === '::1') return [];
    return {
      protocol,
      address: address === '0.0.0.0' || address === '::' ? '*' : address,
      port: Number(port),
      programs: [...new Set([...line.matchAll(/\("(.*?)",pid=/g)].map(([, name = '']) => name))],
      // ss omits root's uid. The inode proves that a line feed in a program's name has not cut the line short.
      isOfRoot: / ino:\d+ sk:\w+ .*<->/.test(line) && !/ uid:[1-9]/.test(line),
    };
  });
}

/** `withPrograms` is slow on a busy node, because ss then reads every file descriptor of every process. */
export async function readListeners(commands: CommandRunner, { withPrograms = false } = {}): Promise<Listener[]> {
  const args = [
    '--no-header',
    '--listening',
    '--tcp',
    '--udp',
    '--numeric',
    '--extended',
    ...(withPrograms ? ['--processes'] : []),
  ];
  return parseListeners((await commands.run({ program: 'ss', args })).stdout);
}
