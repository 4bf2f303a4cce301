import { type ForwardingMethod, type VirtualServiceKey, canonicalAddress, familyOf } from '#libs/domain';
import type { FieldFault } from '#libs/errors';
import { familyOfKey } from '#libs/ipvs';
import type { KnownMachine } from '../../../fleet/machines/machine-directory.js';
import type { RealServerSpec } from './real-server.dto.js';

/** The cluster state that is needed to resolve a real server's node and address. */
export interface PlacementContext {
  readonly machines: readonly KnownMachine[];
  readonly virtualIps: ReadonlySet<string>;
  /** The forwarding method of a server that names none. */
  readonly usualMethod?: ForwardingMethod | undefined;
  /** Whether the service is at a node's own address, which never fails over. */
  readonly isAtNodeAddress?: boolean;
  /** The servers that the service already has. */
  readonly present?: readonly PlacedServer[];
}

export interface PlacedServer {
  readonly nodeId: string | null;
  readonly address: string;
  readonly port: number;
}

const fault = (pointer: string, message: string, hint?: string): FieldFault => ({
  pointer,
  message,
  ...(hint === undefined ? {} : { hint }),
});

/** Resolves the node, address and port of a real server from its spec. `at` is the JSON Pointer to the spec. */
export function placeServer(
  spec: RealServerSpec,
  key: VirtualServiceKey,
  { machines, virtualIps, usualMethod, isAtNodeAddress = false, present = [] }: PlacementContext,
  at: string,
): PlacedServer | FieldFault {
  const port = spec.port ?? (key.kind === 'address' ? key.port : 0);
  const named = spec.nodeId ?? null;
  const node = named === null ? undefined : machines.find(({ id }) => id === named);
  if (named !== null && node === undefined) return fault(`${at}/nodeId`, 'is not a node of this cluster');
  if (spec.address === undefined) {
    if (node === undefined) return fault(`${at}/address`, 'is required unless nodeId is given');
    const usable = node.addresses.filter(
      (address) => familyOf(address) === familyOfKey(key) && !virtualIps.has(address),
    );
    // A masqueraded server replies through the virtual IP, which follows a failover only in the virtual IP's network.
    const isMasqueraded = (spec.forwardingMethod ?? usualMethod) === 'masquerading';
    const defaults = [
      ...usable.filter((address) => node.overlayAddresses?.includes(address)),
      ...usable.filter((address) => address === node.privateAddress && (isAtNodeAddress || !isMasqueraded)),
      ...usable.slice(0, 1),
    ];
    // A repeated request must find the server that it created before the private network was used.
    const own =
      defaults.find((address) => present.some((one) => one.address === address && one.port === port)) ?? defaults[0];
    if (own === undefined) return fault(`${at}/nodeId`, `${node.name} has no ${familyOfKey(key)} address`);
    return { nodeId: node.id, address: own, port };
  }
  const address = canonicalAddress(spec.address);
  if (virtualIps.has(address)) {
    return fault(`${at}/address`, 'is a virtual IP of the cluster', 'Use the real server’s own address.');
  }
  if (node !== undefined && !node.addresses.includes(address)) {
    return fault(`${at}/address`, `is not an address of ${node.name}; it has ${node.addresses.join(', ')}`);
  }
  const owner = node ?? machines.find(({ addresses }) => addresses.includes(address));
  return { nodeId: owner?.id ?? null, address, port };
}

export const isFault = (placed: PlacedServer | FieldFault): placed is FieldFault => 'pointer' in placed;
