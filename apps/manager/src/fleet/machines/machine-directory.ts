import type { ForwardingMethod, MachineRole } from '#libs/domain';
import type { EntityManager } from 'typeorm';

export interface KnownMachine {
  readonly id: string;
  readonly name: string;
  readonly roles: readonly MachineRole[];
  readonly addresses: readonly string[];
  /** The node's address in the private network, if every director can send balanced requests to it. */
  readonly privateAddress?: string | undefined;
  /** The node's addresses in the overlay network. */
  readonly overlayAddresses?: readonly string[];
  /** Whether test packets have shown that tunnels reach the node, and that direct routing does not. */
  readonly needsTunnel?: boolean;
  /** The IPVS schedulers that the node's kernel supports. Null until reported. */
  readonly schedulers: readonly string[] | null;
  /** The tunnel modules that the node's kernel has or can load. Null until reported. */
  readonly tunnelModules: readonly string[] | null;
  /** The other IPVS features of the node's kernel. Null until reported. */
  readonly ipvs: IpvsAbilities | null;
}

export interface IpvsAbilities {
  readonly tunnelTypes: readonly string[];
  readonly persistenceEngines: readonly string[];
}

/** Chooses the method of a real server for which the admin has named none. `usual` is that of its policy or its peers. */
export const chooseMethod = (
  node: KnownMachine | undefined,
  usual: ForwardingMethod = 'direct-routing',
): ForwardingMethod => (usual === 'direct-routing' && node?.needsTunnel === true ? 'tunneling' : usual);

/** A read-only list of the cluster's nodes and their capabilities. */
export abstract class MachineDirectory {
  abstract list(tx: EntityManager): Promise<readonly KnownMachine[]>;
}
