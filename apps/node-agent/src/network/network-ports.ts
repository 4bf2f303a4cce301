import { existsSync } from 'node:fs';
import { readdir, readFile } from 'node:fs/promises';
import { NETWORK_PORTS_MAX, networkPort, type NetworkPortReport } from '#libs/contracts';

const ROOT = '/sys/class/net';
const FRESH_MS = 10_000;

/** The kernel refuses to read many attributes while an interface is down. */
const readAttribute = async (name: string, attribute: string): Promise<string> =>
  (await readFile(`${ROOT}/${name}/${attribute}`, 'utf8').catch(() => '')).trim();

/** Lists the node's network cards, its bonds with their members, and the other interfaces that have an address. */
export class NetworkPorts {
  private last: { readonly atMs: number; readonly ports: NetworkPortReport[] } | null = null;

  constructor(private readonly listAddressed: () => ReadonlySet<string>) {}

  async read(): Promise<NetworkPortReport[]> {
    if (this.last !== null && performance.now() - this.last.atMs < FRESH_MS) return this.last.ports;
    const addressed = this.listAddressed();
    const all = (await readdir(ROOT).catch(() => [])).filter((name) => networkPort.shape.name.safeParse(name).success);
    // Bonds come first, so that the limit does not hide them on a host with many interfaces.
    const names = new Set([
      ...['bonding', 'bonding_slave', 'device'].flatMap((mark) =>
        all.filter((name) => existsSync(`${ROOT}/${name}/${mark}`)),
      ),
      ...all.filter((name) => addressed.has(name)),
    ]);
    const ports: NetworkPortReport[] = [];
    for (const name of [...names].slice(0, NETWORK_PORTS_MAX)) ports.push(await readPort(name));
    this.last = { atMs: performance.now(), ports };
    return ports;
  }
}

async function readPort(name: string): Promise<NetworkPortReport> {
  const read = (attribute: string): Promise<string> => readAttribute(name, attribute);
  const [mode = ''] = (await read('bonding/mode')).split(' ');
  // A bond with an ARP monitor also gives up a member that still has its carrier.
  const memberState = await read('bonding_slave/mii_status');
  return {
    name,
    mac: (await read('bonding_slave/perm_hwaddr')) || (await read('address')),
    hasLink: (await read('carrier')) === '1' && memberState !== 'down',
    bond:
      mode === ''
        ? null
        : { mode, members: (await read('bonding/slaves')).split(' ').filter(Boolean).slice(0, NETWORK_PORTS_MAX) },
  };
}
