import { isIPv6 } from 'node:net';
import { closeIncomingConnections, type CommandRunner } from '#libs/host';

/** A standby fetches a copy of the data from the port after the service's own. */
export const copyPortOf = (port: number): number => port + 1;

/** Lets only the cluster's nodes connect to a database service, because a node's addresses are often public. */
export class PortFilter {
  private readonly table: string;
  private readonly holdTable: string;
  private appliedClients = '';

  constructor(
    private readonly commands: CommandRunner,
    serviceId: string,
  ) {
    this.table = `inet directorate_db_${serviceId.toLowerCase()}`;
    this.holdTable = `${this.table}_hold`;
  }

  /** Replaces the rules atomically. Repeat it from time to time, because a reload of the firewall deletes them. */
  async apply(port: number, clientAddresses: readonly string[]): Promise<void> {
    const ports = `tcp dport { ${port}, ${copyPortOf(port)} }`;
    const accept = (family: string, addresses: readonly string[]): string =>
      addresses.length === 0 ? '' : `${ports} ${family} saddr { ${addresses.join(', ')} } accept`;
    const ipv4 = clientAddresses.filter((address) => !isIPv6(address));
    await this.replace(`table ${this.table} {
      chain input {
        type filter hook input priority filter
        ${accept('ip', ipv4)}
        ${accept('ip6', clientAddresses.filter(isIPv6))}
        ${ports} tcp flags & (syn | ack) == syn reject with tcp reset
      }
    }`);
    // The rules refuse only new connections, and a removed node must not keep those that it has.
    if (clientAddresses.join() === this.appliedClients) return;
    await closeIncomingConnections(this.commands, { ports: [port], addresses: [], sparedPeers: clientAddresses });
    this.appliedClients = clientAddresses.join();
  }

  /** Drops new connections to these addresses, so that the clients try again. The kernel ends that after `seconds`. */
  hold(port: number, addresses: readonly string[], seconds: number): Promise<void> {
    const drop = (address: string): string =>
      `${isIPv6(address) ? 'ip6' : 'ip'} daddr ${address} tcp dport @held tcp flags & (syn | ack) == syn drop`;
    const rules = `table ${this.holdTable} {
      set held { type inet_service; flags timeout; elements = { ${port} timeout ${seconds}s }; }
      chain input {
        type filter hook input priority filter
        ${addresses.map(drop).join('\n')}
      }
    }`;
    return this.replace(rules, this.holdTable);
  }

  endHold(): Promise<void> {
    return this.replace('', this.holdTable);
  }

  async remove(): Promise<void> {
    await this.endHold();
    await this.replace('');
  }

  private async replace(rules: string, table = this.table): Promise<void> {
    const stdin = `add table ${table}\ndelete table ${table}\n${rules}\n`;
    await this.commands.run({ program: 'nft', args: ['-f', '-'], stdin });
  }
}
