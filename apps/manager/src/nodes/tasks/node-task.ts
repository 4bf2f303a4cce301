import type { MachineRole } from '#libs/domain';

export interface AddInput {
  readonly kind: 'add';
  readonly acceptWarnings: boolean;
  readonly addresses: readonly string[] | null;
}

export interface RemoveInput {
  readonly kind: 'remove';
  readonly force: boolean;
  readonly drainSeconds: number;
  readonly name: string;
}

export interface TestInput {
  readonly kind: 'test';
  readonly roles: readonly MachineRole[];
  readonly addresses: readonly string[] | null;
}

/** Long-running work on one node, which the manager resumes after a restart. */
export interface NodeTask<I extends AddInput | RemoveInput | TestInput = AddInput | RemoveInput | TestInput> {
  readonly operationId: string;
  readonly machineId: string;
  readonly input: I;
  /** The join key, for as long as it is needed. It is stored encrypted. */
  readonly joinKey: string | null;
}
