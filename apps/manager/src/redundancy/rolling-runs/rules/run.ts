import type { Remedy } from '#libs/errors';
import type { OperationActor } from '../../../platform/actor/actor.js';

// These types are stored as JSON, and a run continues in a manager of the next release. Add only optional fields.

export const RUN_KINDS = ['reboot', 'upgrade'] as const;
export type RunKind = (typeof RUN_KINDS)[number];

export const RUN_STATES = ['running', 'succeeded', 'failed', 'cancelled'] as const;
export type RunState = (typeof RUN_STATES)[number];

/** The phases of a node in their order. In `acting`, the node reboots or upgrades. */
export const STEP_PHASES = [
  'pending',
  'checking',
  'draining',
  'acting',
  'recovering',
  'returning',
  'done',
  'skipped',
] as const;
export type StepPhase = (typeof STEP_PHASES)[number];

/** What the admin has chosen for a run. */
export interface RunTerms {
  /** Whether the admin reboots or upgrades every node by hand. */
  readonly manual: boolean;
  readonly drainSeconds: number;
  readonly cutConnections: boolean;
  readonly timeoutSeconds: number;
  readonly settleSeconds: number;
}

export const DEFAULT_TERMS: RunTerms = {
  manual: false,
  // A director counts a connection whose end it has not seen for 15 minutes.
  drainSeconds: 1200,
  cutConnections: false,
  timeoutSeconds: 1200,
  settleSeconds: 15,
};

export const MOVE_KINDS = ['writer-role', 'virtual-ip'] as const;

/** A writer role, or virtual IPs, that a node is expected to hand over. */
export interface PlannedMove {
  readonly kind: (typeof MOVE_KINDS)[number];
  readonly name: string;
  readonly to: string;
  /** Whether it moves back when the node is in service again. */
  readonly returns: boolean;
}

/** One node's part of a run. */
export interface Step {
  readonly nodeId: string;
  readonly name: string;
  readonly runsManager: boolean;
  readonly isManual: boolean;
  readonly needsMaintenance: boolean;
  readonly moves: readonly PlannedMove[];
  /** The roles that must return to the node, because later nodes need their standby. */
  readonly handBackRoleIds: readonly string[];
  readonly notes: readonly string[];
  /** The outages that the plan foresees. They are accepted if the run has started. */
  readonly outages: readonly { readonly key: string; readonly text: string }[];
  readonly phase: StepPhase;
  /** When the phase began. */
  readonly since: string | null;
  /** What the step is waiting for, or how it ended. */
  readonly detail: string | null;
  /** The troubles that the node had beforehand, and that it may therefore still have afterwards. */
  readonly knownTroubleKeys: readonly string[] | null;
  /** What the node reported when the reboot or upgrade was first ordered. Null until then. */
  readonly before: { readonly bootId: string; readonly version: string } | null;
  /** The operation of the command that was sent to the node. */
  readonly orderId: string | null;
  readonly healthySince: string | null;
}

export interface RunFailure {
  readonly message: string;
  readonly hint: string;
  readonly remedy?: Remedy;
}

/** An uploaded package from which a run upgrades. */
export interface RunPackage {
  readonly id: string;
  readonly fileName: string;
  readonly sha256: string;
}

/** A rolling reboot or a rolling upgrade. */
export interface RollingRun {
  readonly id: string;
  readonly revision: number;
  readonly kind: RunKind;
  readonly state: RunState;
  readonly isCancelling: boolean;
  /** Whether the run was under way when the backup was made from which the database has been restored. */
  readonly isRestored: boolean;
  /** The version to upgrade to. It is null in a reboot, and until the first node has found the newest version. */
  readonly version: string | null;
  /** Empty unless the nodes install from the manager's repository. */
  readonly packages: readonly RunPackage[];
  readonly terms: RunTerms;
  readonly steps: readonly Step[];
  readonly failure: RunFailure | null;
  /** A run gets a new operation each time it is resumed. Null in a dry run. */
  readonly operationId: string | null;
  readonly startedBy: OperationActor;
  readonly createdAt: Date;
  readonly finishedAt: Date | null;
}

export const isOpen = ({ phase }: Step): boolean => phase !== 'done' && phase !== 'skipped';

export const currentStep = ({ steps }: Pick<RollingRun, 'steps'>): Step | undefined => steps.find(isOpen);

export const changeStep = (steps: readonly Step[], nodeId: string, change: Partial<Step>): Step[] =>
  steps.map((step) => (step.nodeId === nodeId ? { ...step, ...change } : step));

export const runTitle = ({ kind }: Pick<RollingRun, 'kind'>): string => `Rolling ${kind}`;
