import { join } from 'node:path';
import type { MachineRole } from '#libs/domain';
import { type AgentSpec, BIND_MOUNT_AGENT } from '../cluster/agent.js';
import type { ClusterPlan } from '../cluster/cluster.js';
import type { MachineSpec } from '../types.js';

/** The demo's variants: a web service and SMS, WordPress, a site on NFS, or two directors and two managers. */
export type Variant = 'plain' | 'wordpress' | 'sites' | 'pairs';

/** A demo machine that runs an agent. */
export interface Member {
  readonly name: string;
  readonly address: string;
  readonly roles: readonly MachineRole[];
  readonly placement: MachineSpec['placement'];
}

const PREFIX_LENGTH = 24;

/** A second address of the first manager, which becomes the quorum IP. */
export const QUORUM_IP = '10.80.0.11';
/** The quorum IP that is used once there are two managers. */
export const PAIR_IP = '10.80.0.15';
export const CLIENT_NAME = 'client';
export const VIRTUAL_IP = '10.80.0.80';
export const SERVICE_NAME = 'web';
export const SERVICE_PORT = 80;
export const SERVICE_URL = `http://${VIRTUAL_IP}/`;
export const CLUSTER_NAME = 'demonstration';

/** Browsers resolve every name below `localhost` to this host. */
export const BLOG_DOMAIN = 'blog.localhost';
/** Where the nodes see these parts of the state directory, which the users of sites and of MariaDB may not enter. */
export const BLOG_DIRECTORIES = {
  store: '/run/directorate-demo/store',
  imports: '/run/directorate-demo/imports',
  databases: '/run/directorate-demo/databases',
} as const;

function member(name: string, host: number, role: MachineRole, placement: Member['placement']): Member {
  return { name, address: `10.80.0.${host}`, roles: [role], placement };
}
const nodes = (placement: Member['placement']): Member[] =>
  [1, 2, 3].map((number) => member(`node-${number}`, 30 + number, 'app-server', placement));

const DIRECTOR = member('director', 20, 'director', 'guest');
const MANAGER_PAIR = [member('manager-1', 10, 'standby', 'host'), member('manager-2', 12, 'standby', 'host')] as const;

export const MEMBERS: Readonly<Record<Variant, readonly Member[]>> = {
  // Balancing by direct routing needs a kernel with IPVS only on the director; everything else stays on the host.
  plain: [DIRECTOR, ...nodes('host')],
  // WordPress would be too slow in the guest, so its nodes share a directory of the host instead of mounting NFS.
  wordpress: [
    DIRECTOR,
    ...nodes('host').map((node): Member =>
      node.name === 'node-3' ? { ...node, roles: ['app-server', 'witness'] } : node,
    ),
  ],
  // Few host kernels have NFS, so the NFS server and its clients run in the slower guest.
  sites: [DIRECTOR, member('filer', 40, 'storage', 'guest'), ...nodes('guest')],
  pairs: [
    member('director-1', 20, 'director', 'guest'),
    member('director-2', 21, 'director', 'guest'),
    ...MANAGER_PAIR,
    member('witness', 13, 'witness', 'host'),
    ...nodes('host'),
  ],
};

/** The first manager creates the cluster. */
export function managersOf(variant: Variant): ClusterPlan['managers'] {
  const [first, second] = MANAGER_PAIR;
  const addresses = [first.address, QUORUM_IP];
  if (variant !== 'pairs') return [{ name: 'manager', addresses }];
  return [
    { name: first.name, addresses },
    { name: second.name, addresses: [second.address] },
  ];
}

export const isServer = ({ roles }: Member): boolean => roles.includes('app-server');

/** Describes a member's agent. Application servers are allowed to run the responder. */
export function describeAgent(one: Member, projectDir: string, variant: Variant): AgentSpec {
  const responder = [
    process.execPath,
    join(projectDir, 'dist/lab/src/demo/responder.js'),
    one.name,
    String(SERVICE_PORT),
  ];
  const services = isServer(one) ? { [SERVICE_NAME]: responder } : {};
  const agent = { name: one.name, roles: one.roles, addresses: [one.address], services };
  if (variant !== 'wordpress' || !isServer(one)) return agent;
  const settings = {
    DIRECTORATE_AGENT_DATABASES_DIR: BLOG_DIRECTORIES.databases,
    DIRECTORATE_AGENT_IMPORTS_DIR: BLOG_DIRECTORIES.imports,
  };
  return { ...agent, program: BIND_MOUNT_AGENT, settings };
}

/** The machines that the lab must create. */
export function labMachines(variant: Variant): MachineSpec[] {
  const cidr = (address: string): string => `${address}/${PREFIX_LENGTH}`;
  const others = MEMBERS[variant].filter((one) => !MANAGER_PAIR.includes(one));
  return [
    ...managersOf(variant).map(({ name, addresses }): MachineSpec => ({
      name,
      placement: 'host',
      addresses: addresses.map(cidr),
    })),
    ...others.map(({ name, address, placement }) => ({ name, placement, addresses: [cidr(address)] })),
    { name: CLIENT_NAME, placement: 'host', addresses: [cidr('10.80.0.100')] },
  ];
}
