import type { MachineRole } from '#libs/domain';
import type { OverlayNetworks } from '#libs/net';
import { type DatabaseServiceEntity, nodeIdsOf } from '../../databases/model/database-service.entity.js';
import { livingPair } from '../../fleet/cluster/manager-pair.js';
import type { ViewedMachine } from '../../fleet/machine-documents/cluster-view.js';
import { isOn } from '../../storage/model/replica.js';
import type { StoreEntity } from '../../storage/model/store.entity.js';
import { type Facts, findNode, type NodeFacts } from './facts.js';

/** A member, or a host that is about to join. */
export type Host = Pick<ViewedMachine, 'id' | 'name' | 'addresses' | 'networkPaths' | 'routedNetworks'>;

/** The hosts of a run, and what the admin has chosen. */
export interface Layout {
  readonly first: NodeFacts;
  readonly second: Host;
  readonly witness: Host | null;
  /** The dead node that `second` or `witness` replaces. */
  readonly lost: NodeFacts | null;
  /** For the manager, the store and the databases: those of the admin, and then the free ones of the overlay. */
  readonly addresses: readonly string[];
  /** The virtual IPs that take the place of the first server's own addresses. IPv4 comes first. */
  readonly siteAddresses: readonly string[];
  readonly mailAddress: string | null;
  /** The networks that the overlay has, or will get. Null if the pair does not use it. */
  readonly overlay: OverlayNetworks | null;
  readonly storeDevice: string | null;
  /** The network for the store's replication, such as that of a direct cable. If null, the store's default is used. */
  readonly replicationNetwork: string | null;
  readonly outageToleranceSeconds: number | null;
  readonly advertMilliseconds: number | null;
  readonly skipDrill: boolean;
  /** The router that is to become the tie-breaker. */
  readonly routerAddress: string | null;
}

const SHARED_ROLES = ['director', 'storage', 'app-server', 'sms', 'dns', 'mail'] as const;

export const listStores = ({ stores }: Facts, nodeId: string): StoreEntity[] =>
  stores.filter((one) => isOn(one, nodeId));

export const listDatabases = ({ databases }: Facts, nodeId: string): DatabaseServiceEntity[] =>
  databases
    .map(({ service }) => service)
    .filter(({ spec }) => spec.external === null && nodeIdsOf(spec).includes(nodeId));

/** The roles that both servers get. After a cancelled run, only the second server may be an app server. */
export function listSharedRoles(facts: Facts, firstId: string, secondId: string): MachineRole[] {
  const present = [firstId, secondId].flatMap((id) => findNode(facts, id)?.roles ?? []);
  if (listStores(facts, firstId).length > 0) present.push('storage');
  return SHARED_ROLES.filter((role) => present.includes(role));
}

/** Something that needs an address which moves between the two servers. */
export interface AddressUse {
  /** `manager`, or the id of a store or of a database service. */
  readonly id: string;
  readonly purpose: string;
  /** Null if the admin has given too few addresses. */
  readonly address: string | null;
  readonly isNew: boolean;
}

/** Distributes the given addresses. Whatever has or had an address keeps it, so that a request can be repeated. */
export function assignAddresses(facts: Facts, firstId: string, given: readonly string[]): AddressUse[] {
  const uses = [
    {
      id: 'manager',
      purpose: 'the manager',
      address: livingPair(facts)?.address ?? facts.managerPair?.inheritedIp ?? null,
    },
    ...listStores(facts, firstId).map(({ id, name, replica }) => ({
      id,
      purpose: `the store ${name}`,
      address: replica?.address ?? null,
    })),
    ...listDatabases(facts, firstId).map(({ id, name, spec }) => ({
      id,
      purpose: `the database service ${name}`,
      address: spec.address,
    })),
  ];
  const free = [...new Set(given)].filter((one) => !uses.some(({ address }) => address === one));
  return uses.map((use) => ({ ...use, address: use.address ?? free.shift() ?? null, isNew: use.address === null }));
}
