import type { NodeFacts } from '#libs/contracts';
import type { MachineRole } from '#libs/domain';
import type { NetworkPath } from './network-paths.js';

/** A `quarantined` node blocked the queue, and cannot communicate with the manager until an admin readmits it. */
export const MACHINE_STATES = ['joining', 'member', 'leaving', 'quarantined'] as const;
export type MachineState = (typeof MACHINE_STATES)[number];

export interface MachineAddress {
  readonly address: string;
  readonly prefixLength: number;
}

/** Facts about a node, collected when it joins and updated from its reports. */
export interface MachineFacts extends NodeFacts {
  /** The configuration document sections that the node's agent supports. Undefined means none. */
  readonly sections?: readonly string[];
  /** The result of the last network test. Undefined if the node was never tested. */
  readonly networkPaths?: readonly NetworkPath[];
}

/** A cluster node as the manager stores it. */
export interface Machine {
  readonly id: string;
  readonly revision: number;
  readonly createdAt: Date;
  readonly updatedAt: Date;
  readonly name: string;
  readonly roles: readonly MachineRole[];
  readonly tags: readonly string[];
  readonly state: MachineState;
  readonly isInMaintenance: boolean;
  readonly hostname: string;
  readonly addresses: readonly MachineAddress[];
  readonly agentPort: number;
  readonly facts: MachineFacts | null;
  readonly certificateSerial: string | null;
  readonly certificateExpiresAt: Date | null;
  readonly redisHash: string | null;
  readonly joinSecretHash: string | null;
  readonly joinedAt: Date | null;
}

/** The fields of a node that can be changed. */
export type MachineChange = Partial<Omit<Machine, 'id' | 'revision' | 'createdAt' | 'updatedAt'>>;
