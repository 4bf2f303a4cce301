import type { DocumentSections, MachinePartId, MachineState } from '#libs/contracts';

export interface Failure {
  readonly subject: string;
  readonly message: string;
  /** The services and addresses that the failure affects. If absent, the whole part may be affected. */
  readonly concerns?: readonly string[];
  /** True if nothing has failed and the work is still in progress. */
  readonly isPending?: boolean;
}

export function throwFirstFailure([failure]: readonly Failure[]): void {
  if (failure !== undefined) throw new Error(failure.message);
}

/** A failure, with the part of the node in which it happened. */
export interface PartFailure extends Failure {
  readonly part?: MachinePartId;
}

/**
 * A problem that keeps clients from getting a change, such as a server that cannot start. Unlike with a failure, the
 * document counts as applied, and the change's operation succeeds with this warning.
 */
export interface PartWarning {
  readonly message: string;
  /** Returns the settings that the problem affects. A document gets the warning only if it changes them. */
  readonly selectSettings: (sections: DocumentSections) => unknown;
  /** True for a temporary problem, such as a server that is starting. The operation first waits for it to end. */
  readonly isPending?: boolean;
  /** True if the server has refused the change and goes on without it. The change's operation then fails. */
  readonly isRefusal?: boolean;
}

/** The result of one run of a part. */
export interface PartResult {
  /**
   * The desired state as text. If steps are needed although this text has not changed, they count as repairs of drift.
   */
  readonly aim: string;
  /** The steps that were attempted, written as commands. */
  readonly steps: readonly string[];
  readonly failures: readonly Failure[];
  readonly warnings?: readonly PartWarning[];
}

/**
 * A part of the node that is observed, planned and applied independently. A null document means that the part should
 * remove everything.
 */
export interface MachinePart {
  readonly id: MachinePartId;
  /** The name shown in logs and events. */
  readonly name: string;
  /** If this part fails, the parts after it do not run. */
  readonly isPrerequisite?: boolean;
  reconcile(document: MachineState | null): Promise<PartResult>;
}
