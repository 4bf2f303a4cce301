import type { ServedProxy } from '#libs/contracts';
import type { SitePort } from '#libs/host';
import type { WebPlaces } from '#libs/sites';
import type { Failure } from '../machine-state/part.js';
import { describePortConflict, listPorts } from './free-ports.js';

interface UsableProxies {
  readonly proxies: readonly ServedProxy[];
  readonly failures: readonly Failure[];
}

/**
 * Leaves out the PROXY protocol while another program has one of its ports. nginx's own test would pass, but nginx
 * would then silently ignore this and every later configuration.
 */
export class ProxyPorts {
  /** Saves a search through all processes for each change of a site. */
  private isClaimed = false;

  constructor(
    private readonly port: Pick<SitePort, 'holders'>,
    private readonly places: WebPlaces,
  ) {}

  async selectUsable(proxies: readonly ServedProxy[], isNginxRunning: boolean): Promise<UsableProxies> {
    const { proxyProtocol } = this.places;
    const isWanted = proxyProtocol !== undefined && proxies.some(({ headers }) => headers === null);
    this.isClaimed &&= isWanted && isNginxRunning;
    if (!isWanted || this.isClaimed) return { proxies, failures: [] };
    const directPorts = listPorts(this.places);
    const holders = await this.port.holders([...directPorts, ...listPorts(proxyProtocol)]);
    const ownPids = holders.filter(({ port }) => directPorts.includes(port)).map(({ pid }) => pid);
    const other = holders.find(({ pid }) => !ownPids.includes(pid));
    this.isClaimed = other === undefined;
    if (other === undefined) return { proxies, failures: [] };
    const message = describePortConflict(other, 'this node does not accept the PROXY protocol');
    return {
      proxies: proxies.filter(({ headers }) => headers !== null),
      failures: [{ subject: 'trusted proxies', message }],
    };
  }
}
