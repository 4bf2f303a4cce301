import type { MachineState } from '#libs/contracts';
import type { EntityManager } from 'typeorm';
import type { PlannedStep } from './section-steps.js';
import type { DocumentGate, Round } from './document-gate.js';

/** One machine's document before and after a change. */
export interface ChangedDocument {
  readonly before: MachineState | null;
  readonly after: MachineState;
}

/** A new revision of one machine's document, and the command that carries it there. */
export interface PublishedMachineState extends ChangedDocument {
  readonly machineId: string;
  readonly revision: number;
  readonly commandId: string;
}

/** What a change would do on one machine: the steps in their order. */
export interface MachinePreview extends ChangedDocument {
  readonly machineId: string;
  readonly name: string;
  readonly steps: readonly PlannedStep[];
}

/**
 * Turns the cluster's desired state, as the caller's transaction sees it, into one document per machine.
 * Call it after all rows of a change are written and before the transaction ends.
 */
export abstract class MachineStatePublisher {
  /**
   * Stores a new revision and a command for each machine whose document changed; the operation ends when all are answered. A
   * change of the configuration of load balancing becomes a revision of its own. `later`: a machine was told something by this operation
   * before, and these are further steps.
   */
  abstract publish(tx: EntityManager, operationId: string, round?: Round): Promise<PublishedMachineState[]>;
  /**
   * What `publish` and the steps after it would bring about, in their order; writes nothing. A machine is there once for each of its
   * documents, and not at all when nothing changes for it.
   */
  abstract preview(tx: EntityManager): Promise<MachinePreview[]>;
  /** All documents pass it from now on. */
  abstract useGate(gate: DocumentGate): void;
  /** Whether the gate keeps a part of this operation for later. */
  abstract holdsBack(tx: EntityManager, operationId: string): Promise<boolean>;
}
