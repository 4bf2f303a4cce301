import { randomInt } from 'node:crypto';
import { once } from 'node:events';
import { readFileSync } from 'node:fs';
import { createServer, type ListenOptions, type Server } from 'node:net';

export interface PortRange {
  readonly first: number;
  readonly last: number;
}

/** Lower ports are left to programs that have a fixed port. */
const FIRST_PORT = 20_000;
const MIN_PORTS = 2000;

/**
 * Returns a TCP port on which a test can start a server later, or expect connections to be refused.
 *
 * Listening on port 0 and closing the socket is not enough: the kernel may give that port to any other socket before
 * the test uses it. So the port is taken from outside the kernel's own range, and stays reserved against other callers
 * until this process ends.
 */
export async function freePort({ first, last }: PortRange = findUnassignedRange()): Promise<number> {
  const count = last - first + 1;
  const start = randomInt(count);
  for (let offset = 0; offset < count; offset += 1) {
    const port = first + ((start + offset) % count);
    if ((await reserve(port)) && (await isUnused(port))) return port;
  }
  throw new Error(`All ports from ${first} to ${last} are in use or reserved.`);
}

function findUnassignedRange(): PortRange {
  const firstAssigned = Number.parseInt(readFileSync('/proc/sys/net/ipv4/ip_local_port_range', 'utf8'), 10);
  // A host that is tuned to assign nearly all ports has no such range. The reservation is the only protection there.
  return { first: FIRST_PORT, last: Math.max(firstAssigned, FIRST_PORT + MIN_PORTS) - 1 };
}

/** An abstract Unix socket is the lock. Like a port, it belongs to one network namespace and ends with its process. */
async function reserve(port: number): Promise<boolean> {
  const lock = await tryToListen({ path: `\0directorate-test-port-${port}` });
  lock?.unref();
  return lock !== null;
}

async function isUnused(port: number): Promise<boolean> {
  const server = await tryToListen({ port });
  if (server !== null) await once(server.close(), 'close');
  return server !== null;
}

async function tryToListen(address: ListenOptions): Promise<Server | null> {
  const server = createServer().listen(address);
  try {
    await once(server, 'listening');
    return server;
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code === 'EADDRINUSE') return null;
    throw error;
  }
}
