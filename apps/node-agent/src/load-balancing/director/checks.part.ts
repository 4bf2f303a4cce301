import type { MachineState } from '#libs/contracts';
import { virtualAddressesOf } from '#libs/domain';
import type { MachinePart, PartResult } from '../../machine-state/part.js';
import type { DirectorDocument } from './table/ipvs-table.part.js';
import type { HealthWatch } from './health/health-watch.js';
import { pathServers } from './health/path-probes.js';

export interface ChecksPartOptions {
  readonly health: HealthWatch;
  /** Returns the firewall mark for probing a server through its virtual IP, or null if that path is not ready yet. */
  readonly markOf: (serviceId: string, serverId: string) => number | null;
  readonly ownAddress: (target: string) => string | null;
}

const NOTHING: PartResult = { aim: '', steps: [], failures: [] };

/**
 * Starts and stops health checks to match the document. This part runs last, so that the addresses and IPVS services
 * that a probe needs already exist.
 */
export class ChecksPart implements MachinePart {
  readonly id = 'health-checks';
  readonly name = 'health checks';
  private director: DirectorDocument | null = null;
  private ways = '';

  constructor(private readonly options: ChecksPartOptions) {}

  reconcile(document: MachineState | null): Promise<PartResult> {
    const director = document?.director ?? null;
    const ways = this.waysOf(director);
    if (director !== this.director || ways !== this.ways) this.options.health.sync(director?.virtualServices ?? []);
    this.director = director;
    this.ways = ways;
    return Promise.resolve(NOTHING);
  }

  /**
   * Summarises the current marks and source addresses of probes through a virtual IP, so that a change can be detected.
   */
  private waysOf(director: DirectorDocument | null): string {
    const { markOf, ownAddress } = this.options;
    return (director?.virtualServices ?? [])
      .map((service) => {
        const servers = pathServers(service);
        const [address] = virtualAddressesOf(service);
        if (servers.length === 0 || address === undefined) return '';
        const marks = servers.map(({ id }) => markOf(service.id, id) ?? '-');
        return `${service.id} ${ownAddress(address) ?? '-'} ${marks.join(' ')}`;
      })
      .join('\n');
  }
}
