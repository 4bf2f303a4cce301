import { readFile } from 'node:fs/promises';
import type { SitePort } from '#libs/host';
import { PortConflict } from '../daemons/port-conflict.js';
import type { Clock } from '../shared/clock.js';

/** A socket in /proc/net/tcp that listens on all addresses, with its port in hexadecimal. */
const LISTENS_EVERYWHERE = /^ *\d+: 0+:([\dA-F]{4}) 0+:0000 0A /gm;

/**
 * Returns a check for programs that would keep the mail servers from their ports, such as Debian's own Postfix. A
 * program that listens only on 127.0.0.1 or another single address is not in the way.
 */
export function watchMailPorts(
  ports: readonly number[],
  host: Pick<SitePort, 'holders'>,
  clock: Clock,
): () => Promise<string | null> {
  const conflicts = new Map(ports.map((port) => [port, new PortConflict(port, host, clock)]));
  return async () => {
    const sockets = await readFile('/proc/net/tcp', 'utf8');
    for (const [, port = ''] of sockets.matchAll(LISTENS_EVERYWHERE)) {
      const conflict = await conflicts.get(Number.parseInt(port, 16))?.find();
      if (typeof conflict === 'string') return conflict;
    }
    return null;
  };
}
