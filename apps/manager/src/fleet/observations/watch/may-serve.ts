import type { MachineReport } from '#libs/contracts';
import type { MachineRole } from '#libs/domain';

const SERVER_ROLES: ReadonlySet<MachineRole> = new Set(['app-server', 'dns', 'mail', 'sms']);

type Report = Pick<MachineReport, 'addresses' | 'virtualServices'>;

interface SilentNode {
  readonly roles: readonly MachineRole[];
  readonly addresses: readonly { readonly address: string }[];
  readonly isInMaintenance: boolean;
}

/** Servers and standby directors have the virtual IPs on `lo`. */
const listHeld = ({ addresses }: Report): string[] =>
  addresses.filter(({ managed, device }) => managed && device !== 'lo').map(({ address }) => address);

/**
 * Whether clients may still reach a node whose agent is silent. They cannot once all of the directors' checks of it
 * fail, and other nodes have the addresses that it held. `fresh` has the current reports of the other nodes.
 */
export function mayServe(node: SilentNode, last: Report | null, fresh: readonly Report[]): boolean {
  if (node.isInMaintenance) return false;
  const taken = new Set(fresh.flatMap(listHeld));
  if (node.roles.includes('director') && last !== null && listHeld(last).some((one) => !taken.has(one))) return true;
  if (!node.roles.some((role) => SERVER_ROLES.has(role))) return false;
  const states = fresh
    .flatMap(({ virtualServices }) => virtualServices)
    .flatMap(({ realServers }) => realServers)
    .filter((server) => node.addresses.some(({ address }) => address === server.address))
    .map(({ health }) => health?.state);
  return !states.includes('down') || states.includes('up');
}
