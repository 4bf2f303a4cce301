import type { MachineRole } from '#libs/domain';
import { API_PORT } from '../../../lab/src/cluster/manager-stack.js';
import type { MachineSpec } from '../../../lab/src/types.js';

/** A machine of the scenarios that an agent runs on. */
export interface ScenarioMember {
  readonly name: string;
  readonly ipv4: string;
  readonly ipv6: string;
  readonly roles: readonly MachineRole[];
  readonly placement: MachineSpec['placement'];
  readonly defaultRouteVia?: string;
  /** Additional environment variables for its agent. */
  readonly settings?: Readonly<Record<string, string>>;
  /** Replaces the agent's bundle. */
  readonly program?: string;
}

export const member = (
  name: string,
  host: number,
  role: MachineRole,
  placement: MachineSpec['placement'],
): ScenarioMember => ({ name, ipv4: `10.86.0.${host}`, ipv6: `fd86::${host}`, roles: [role], placement });

export const MANAGER = {
  name: 'manager',
  ipv4: '10.86.0.10',
  ipv6: 'fd86::10',
  quorumIp: '10.86.0.11',
  apiPort: API_PORT,
} as const;
export const CLIENT = { name: 'client', ipv4: '10.86.0.100', ipv6: 'fd86::100' } as const;

/**
 * The director runs in the guest. Two nodes run there too, because tunnels also need the guest's kernel. The third node
 * runs on the faster host.
 */
export const DIRECTOR = member('director', 20, 'director', 'guest');
export const NODE_A = member('node-a', 31, 'app-server', 'guest');
export const NODE_B = member('node-b', 32, 'app-server', 'guest');
export const NODE_C = member('node-c', 33, 'app-server', 'host');
export const NODES = [NODE_A, NODE_B, NODE_C] as const;
/** A machine without an agent, on which the host contract tests run. Those tests expect these addresses. */
export const BARE = { name: 'bare', ipv4: '10.97.0.2', ipv6: 'fd97::2' } as const;
/** Storage servers without agents: one configured as ours are, and one as a third party might configure it. */
export const STORE = { name: 'store', ipv4: '10.86.0.52', ipv6: 'fd86::52' } as const;
export const FILER = { name: 'filer', ipv4: '10.86.0.51', ipv6: 'fd86::51' } as const;
/** A machine that is not a member at first. Its scenario makes it join and leave, and has its join refused. */
export const SPARE = member('spare', 40, 'app-server', 'host');

/** The storage node. It joins the cluster in the first scenario that needs a store. */
export const KEEPER = member('keeper', 50, 'storage', 'guest');

export const ALL_MEMBERS = [DIRECTOR, ...NODES, SPARE, KEEPER] as const;

/** Lists the lab's machines. If `only` is given, these members replace all the usual machines. */
export function labMachines(more: readonly MachineSpec[] = [], only?: readonly ScenarioMember[]): MachineSpec[] {
  const both = ({ ipv4, ipv6 }: { ipv4: string; ipv6: string }): string[] => [`${ipv4}/24`, `${ipv6}/64`];
  return [
    { name: MANAGER.name, placement: 'host', addresses: [...both(MANAGER), `${MANAGER.quorumIp}/24`] },
    { name: CLIENT.name, placement: 'host', addresses: both(CLIENT) },
    ...(only === undefined ? [BARE, STORE, FILER] : []).map((one) => ({
      name: one.name,
      placement: 'guest' as const,
      addresses: both(one),
    })),
    ...(only ?? ALL_MEMBERS).map((one) => ({ name: one.name, placement: one.placement, addresses: both(one) })),
    ...more,
  ];
}

/** Returns a virtual IP. Each scenario uses its own numbers. */
export const virtualIp = (family: 'ipv4' | 'ipv6', number: number): string =>
  family === 'ipv4' ? `10.86.0.${100 + number}` : `fd86::${100 + number}`;
