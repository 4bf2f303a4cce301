import { type AddressFamily, familyOf } from '#libs/domain';
import { isInOverlay, type OverlayNetworks } from '#libs/net';
import type { ServiceCondition } from '../../databases/status/service-conditions.js';
import type { ManagerPair } from '../../fleet/cluster/manager-pair.js';
import type { NodeAddress, ViewedMachine, ViewedProvider } from '../../fleet/machine-documents/cluster-view.js';
import type { RealServerStatus } from '../../fleet/observations/observed-status.js';
import type { ReportingNode } from '../../fleet/node-reports/reports.js';
import type { StoreEntity } from '../../storage/model/store.entity.js';
import type { AddressBook } from '../../load-balancing/addresses/address-book.js';
import type { FailoverView } from '../../load-balancing/failover/failover.dto.js';
import type { RealServerEntity } from '../../load-balancing/services/real-server.entity.js';
import type { MailCondition } from '../../mail/status/mail-conditions.js';
import type { OverlayNodeView } from '../../nodes/overlay/overlay.dto.js';
import type { WriterRoleView } from '../../redundancy/roles/api/writer-role.dto.js';

/** Marks the real servers that a run has taken out of service, so that any later run can put them back. */
export const PAUSED_TAG = 'paused-for:store-replica';

export interface NodeFacts extends ViewedMachine, ReportingNode {
  readonly desiredRevision: number;
}

export interface ServerFacts {
  readonly server: RealServerEntity;
  readonly status: RealServerStatus | null;
}

export interface ServiceFacts {
  readonly id: string;
  readonly name: string;
  readonly tags: readonly string[];
  readonly addresses: readonly string[];
  readonly balances: (tcpPort: number) => boolean;
  /** The role whose software answers this service. Null if the admin provides the software. */
  readonly role: 'app-server' | 'sms' | 'dns' | null;
  /** Whether the visitors of sites arrive through this service. */
  readonly hasVisitors: boolean;
  readonly servers: readonly ServerFacts[];
}

/** The configuration and the observed state of the cluster at one moment. */
export interface Facts {
  readonly now: Date;
  readonly quorumIp: string | null;
  readonly isTwoNic: boolean;
  readonly managerPair: ManagerPair | null;
  readonly outageToleranceSeconds: number;
  /** `troubles` says why the voters cannot use the router. */
  readonly tieBreaker: { readonly routerAddress: string; readonly troubles: readonly string[] } | undefined;
  readonly nodes: readonly NodeFacts[];
  readonly roles: readonly WriterRoleView[];
  readonly voters: readonly { readonly nodeId: string; readonly reason: string | null }[];
  readonly failover: FailoverView;
  readonly stores: readonly StoreEntity[];
  readonly databases: readonly ServiceCondition[];
  readonly mail: MailCondition | null;
  readonly services: readonly ServiceFacts[];
  readonly overlay: OverlayNetworks | null;
  readonly overlayNodes: readonly OverlayNodeView[];
  readonly virtualIps: readonly string[];
  readonly nodeAddresses: readonly NodeAddress[];
  readonly addressBook: AddressBook;
  readonly addressProviders: readonly ViewedProvider[];
  /** The addresses of which the admin has said that they move without an address provider. */
  readonly movableAddresses: readonly string[];
  readonly sites: readonly { readonly id: string; readonly address: string }[];
  /** The TCP ports of sites whose connections can be balanced one by one. */
  readonly sitePorts: readonly number[];
  readonly dnsAddresses: readonly string[];
}

export const findNode = ({ nodes }: Facts, nodeId: string | undefined): NodeFacts | undefined =>
  nodes.find(({ id }) => id === nodeId);

export const listServersOn = (services: readonly ServiceFacts[], nodeId: string): ServerFacts[] =>
  services.flatMap(({ servers }) => servers.filter(({ server }) => server.nodeId === nodeId));

export const isInService = ({ server, status }: ServerFacts): boolean =>
  server.adminState === 'enabled' && status?.state === 'up' && (status.kernel?.weight ?? 0) > 0;

export const whyUnanswered = ({ name, servers }: ServiceFacts): string | null =>
  servers.some(isInService) ? null : `No server answers for ${name} yet. ${servers[0]?.status?.reason ?? ''}`.trim();

export const listNodeAddresses = ({ nodeAddresses }: Facts, id: string): string[] =>
  nodeAddresses.filter(({ nodeId }) => nodeId === id).map(({ address }) => address);

export const findOverlayAddress = (
  { overlay }: Facts,
  { addresses }: NodeFacts,
  family: AddressFamily,
): string | undefined =>
  addresses.find(({ address }) => familyOf(address) === family && isInOverlay(address, overlay))?.address;

/** Finds the node that runs the active manager. */
export function findManagerNode(facts: Facts): NodeFacts | undefined {
  const { managerPair, roles, nodes, quorumIp } = facts;
  const holder = roles.find(({ kind }) => kind === 'manager')?.holder;
  if (managerPair !== null) return findNode(facts, holder?.nodeId ?? managerPair.primaryId);
  return nodes.find(({ addresses }) => addresses.some(({ address }) => address === quorumIp));
}
