import type { PackageSet } from '#libs/contracts';
import type { MachineRole } from '#libs/domain';
import type { Remedy } from '#libs/errors';
import type { OperationActor } from '../../platform/actor/actor.js';

export const RUN_STATES = ['running', 'succeeded', 'failed', 'cancelled'] as const;
export const DEFAULT_TIMEOUT_SECONDS = 1800;

/** A node address, and the virtual IP that takes its place. */
export interface AddressMove {
  readonly from: string;
  readonly to: string;
}

/** The state that a step must reach. Goals are stored, so every later release must understand them. */
export type Goal =
  | { readonly kind: 'joined'; readonly nodeId: string; readonly name: string; readonly role: MachineRole }
  | { readonly kind: 'packages'; readonly nodeId: string; readonly sets: readonly PackageSet[] }
  | { readonly kind: 'tolerance'; readonly seconds: number }
  | { readonly kind: 'manager-pair' | 'tie-breaker' | 'mail-address' | 'panel'; readonly address: string }
  | { readonly kind: 'overlay'; readonly network: string }
  | { readonly kind: 'providers' | 'site-addresses'; readonly addresses: readonly string[] }
  | { readonly kind: 'sites-moved'; readonly moves: readonly AddressMove[] }
  | { readonly kind: 'overlay-servers' | 'detour' | 'no-detour' | 'mail-returned' }
  | { readonly kind: 'roles'; readonly roles: readonly MachineRole[] }
  | { readonly kind: 'director-pair'; readonly advertMilliseconds: number | null }
  | { readonly kind: 'serving'; readonly nodeId: string; readonly roles: readonly MachineRole[] }
  | {
      readonly kind: 'replica';
      readonly storeId: string;
      readonly address: string;
      readonly device: string | null;
      /** The replication network, if the admin has named one. */
      readonly network?: string;
    }
  | { readonly kind: 'replica-in-sync' | 'no-replica'; readonly storeId: string }
  | { readonly kind: 'database-pair'; readonly serviceId: string; readonly address: string }
  | { readonly kind: 'no-database-standby'; readonly serviceId: string }
  | { readonly kind: 'removed'; readonly nodeId: string }
  | { readonly kind: 'role-drill'; readonly address: string }
  | { readonly kind: 'drained' | 'not-serving' | 'no-manager-pair' | 'director-drill' | 'ready' };

export interface PlannedStep {
  readonly goal: Goal;
  readonly title: string;
  /** What clients notice. Absent if they notice nothing. */
  readonly impact?: string;
}

export interface Step extends PlannedStep {
  readonly isDone?: boolean;
  readonly detail?: string;
  readonly startedAt?: string;
  /** When `progress` last changed. The timeout counts from then. */
  readonly progressedAt?: string;
  readonly progress?: number;
  /** The step's last action, and the operation that carries it out if that takes a while. */
  readonly acted?: { readonly operationId: string | null } | undefined;
  /** When the current action was first and last refused. */
  readonly refused?: { readonly firstAt: string; readonly lastAt: string } | undefined;
}

export interface Failure {
  readonly message: string;
  readonly hint: string;
  readonly remedy?: Remedy;
}

/** The two servers. The first one runs the manager and has the data when the run starts. */
export interface Servers {
  readonly firstId: string;
  readonly secondId: string;
}

export interface HaRun extends Servers {
  readonly id: string;
  readonly revision: number;
  readonly title: string;
  readonly state: (typeof RUN_STATES)[number];
  readonly steps: readonly Step[];
  readonly notes: readonly string[];
  readonly failure: Failure | null;
  readonly timeoutSeconds: number;
  readonly formerManagerAddress: string | null;
  /** The next run uses this network too, unless it is given another. Runs of release 0.4 lack the field. */
  readonly replicationNetwork?: string | null;
  /** The encrypted join keys, by node id. */
  readonly joinKeys: Readonly<Record<string, string>>;
  readonly startedBy: OperationActor;
  readonly createdAt: string;
  readonly finishedAt: string | null;
}

export const findCurrentStep = ({ steps }: HaRun): Step | undefined => steps.find(({ isDone }) => isDone !== true);

export const isDrill = ({ goal }: PlannedStep): boolean => goal.kind === 'role-drill' || goal.kind === 'director-drill';

/** Forgets the earlier attempt at an unfinished step. */
export const resetStep = ({ goal, title, impact }: Step): Step => ({
  goal,
  title,
  ...(impact === undefined ? {} : { impact }),
});
