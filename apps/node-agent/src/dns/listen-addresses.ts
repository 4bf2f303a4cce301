import { readFile } from 'node:fs/promises';
import { createServer } from 'node:net';
import type { DnsSection } from '#libs/contracts';
import type { PortConflict } from '../daemons/port-conflict.js';
import { replaceFile } from '../shared/run-files.js';

/** The agent probes Knot here while the port is shared. Resolvers use 127.0.0.1, 127.0.0.53 and 127.0.0.54. */
const SHARED_PROBE_ADDRESS = '127.0.53.1';

interface ListenOptions {
  /** The agent's directory for the name server. */
  readonly state: string;
  /** The addresses on which Knot listens if it has the port to itself. One of them must include 127.0.0.1. */
  readonly addresses: readonly string[];
  readonly port: number;
}

const listSharedAddresses = ({ addresses = [] }: DnsSection): string[] => [
  SHARED_PROBE_ADDRESS,
  ...addresses.toSorted(),
];

/**
 * Decides where Knot listens. Linux lets no program listen on all addresses while a resolver such as systemd-resolved
 * has the port on a single one, so Knot then gets a list. It also accepts addresses that the node does not have yet.
 */
export class ListenAddresses {
  /** Empty while Knot has the port to itself. It is saved, because Knot outlives the agent. */
  private shared: readonly string[] = [];
  private readonly file: string;

  constructor(
    private readonly options: ListenOptions,
    private readonly conflict: PortConflict,
  ) {
    this.file = `${options.state}/listen-addresses`;
  }

  async load(): Promise<void> {
    this.shared = (await readFile(this.file, 'utf8').catch(() => '')).match(/\S+/g) ?? [];
  }

  get probeAddress(): string {
    return this.shared.length === 0 ? '127.0.0.1' : SHARED_PROBE_ADDRESS;
  }

  /** Returns each address as `ADDRESS@PORT`. */
  list(): string[] {
    const { addresses, port } = this.options;
    return (this.shared.length === 0 ? addresses : this.shared).map((address) => `${address}@${port}`);
  }

  /** Knot opens its sockets only when it starts. */
  needsRestart(section: DnsSection): boolean {
    return this.shared.length > 0 && listSharedAddresses(section).some((address) => !this.shared.includes(address));
  }

  /** Call this before Knot starts. Returns which program is in the way, or null. */
  async choose(section: DnsSection): Promise<string | null> {
    const conflict = await this.conflict.find();
    if (conflict !== null && section.addresses === undefined) return conflict;
    const shared = conflict === null ? [] : listSharedAddresses(section);
    for (const address of shared) if (await isTaken(address, this.options.port)) return conflict;
    if (shared.join() !== this.shared.join()) await replaceFile(this.file, shared.join('\n'));
    this.shared = shared;
    return null;
  }
}

function isTaken(host: string, port: number): Promise<boolean> {
  return new Promise((resolve) => {
    const server = createServer((socket) => socket.destroy());
    server.once('error', ({ code }: NodeJS.ErrnoException) => resolve(code === 'EADDRINUSE'));
    server.listen({ host, port }, () => server.close(() => resolve(false)));
  });
}
