import type { DocumentSections, MachineReport, MachineState, WriterRoleKind } from '#libs/contracts';
import type { RoleDriver } from '#libs/redundancy';
import type { CommandHandlers } from './commands/command-handlers.js';
import type { RunningProgram } from './daemons/running-program.js';
import type { Failure, MachinePart } from './machine-state/part.js';
import type { Needs, PackageSets } from './machine/missing-packages.js';
import type { ShutdownSteps } from './shutdown/shutdown-stages.js';

/** The phases of the agent's start, in their order. */
export interface StartHooks {
  /** Ends before the stored document is applied for the first time. */
  beforeApply?(): Promise<void>;
  /** Starts the loops that must not wait until the document is applied. */
  duringApply?(): void;
  afterApply?(): void;
}

/** The phases of the agent's stop, in their order. Within a phase, all features stop at the same time. */
export type StopPhase =
  /** Other nodes can still reach this agent. */
  | 'whileListening'
  /** The usual phase for background work. A command may still be running. */
  | 'loops'
  | 'afterCommands'
  /** The reconciler has stopped, so it cannot take up again what is released here. */
  | 'roles'
  | 'afterRoles'
  /** The last reports have been sent. */
  | 'afterReports';

export interface StopOptions {
  /** Whether another agent is about to start on this node. */
  readonly isRestart: boolean;
}

export interface ReportContext {
  readonly document: MachineState | null;
  /** If `work` fails, adds the error to the report's failures and returns `otherwise`. */
  readonly orFault: <T>(subject: string, work: Promise<T>, otherwise: T) => Promise<T>;
}

/**
 * What a feature adds to the agent. Declare one with `satisfies Feature`, so that its type keeps the names of its
 * commands, report fields, role drivers and package sets. The type checker then finds any that no feature provides.
 */
export interface Feature {
  /** Reads the stored state. All features load at the same time. */
  load?(): Promise<unknown>;
  readonly start?: StartHooks;
  /** Stops the agent's own work, and is also called if the feature was loaded but never started. */
  readonly stop?: { readonly [Phase in StopPhase]?: (options: StopOptions) => unknown };
  /** The steps before the host shuts down. */
  readonly shutdown?: ShutdownSteps;

  /** These are reconciled before the `parts` of all features, and so before the node gets its addresses. */
  readonly earlyParts?: readonly MachinePart[];
  readonly parts?: readonly MachinePart[];
  /** These are reconciled after the `parts` of all features. */
  readonly lateParts?: readonly MachinePart[];
  readonly roleDrivers?: Partial<Record<WriterRoleKind, RoleDriver>>;
  readonly commands?: Partial<CommandHandlers>;
  /** The running programs that need a restart after an update of their package. */
  programs?(): Promise<readonly RunningProgram[]>;

  /** What a node with these sections in its document must have installed. */
  packages?(sections: DocumentSections): Needs | Promise<Needs>;
  /** What the manager can have installed in advance, for work that is not in the document yet. */
  readonly packageSets?: Partial<PackageSets>;
  /** The units that Debian starts with each package. They would occupy the ports of the agent's own servers. */
  readonly unwantedUnits?: Readonly<Record<string, readonly string[]>>;

  /** Returns the report fields that take time to read. */
  measure?(context: ReportContext): Promise<Partial<MachineReport>>;
  /** Returns the other report fields. It runs after every `measure`, so that all features describe the same moment. */
  report?(context: ReportContext): Partial<MachineReport>;
  /** The failures that were found outside of the parts. */
  failures?(): readonly Failure[];
  /** Whether this feature assigns the address, and not the host's own configuration. */
  managesAddress?(device: string, address: string): boolean;

  /** What `compose.ts` may pass on to other features and to the agent's listeners. */
  readonly exports?: object;
}

type Intersection<Union> = (Union extends unknown ? (one: Union) => void : never) extends (all: infer All) => void
  ? All
  : never;
type Declared<F, Key extends string> = F extends Record<Key, infer Value> ? Value : never;
type Result<Hook> = Hook extends (context: ReportContext) => infer Fields ? Awaited<Fields> : never;

/** The report fields that the features `F` provide together. */
export type ReportOf<F> = Intersection<Result<Declared<F, 'measure'> | Declared<F, 'report'>>>;

/** Merges the tables that the features declare under `key`. Throws if two of them have the same entry. */
export function mergeTables<F extends Feature, Key extends 'commands' | 'roleDrivers' | 'packageSets'>(
  features: readonly F[],
  key: Key,
): Intersection<Declared<F, Key>> {
  const merged: Record<string, unknown> = {};
  for (const [name, value] of features.flatMap((feature) => Object.entries(feature[key] ?? {}))) {
    if (name in merged) throw new Error(`Two features declare ${name} in their ${key}`);
    merged[name] = value;
  }
  return merged as Intersection<Declared<F, Key>>;
}

export async function collectReport<F extends Feature>(
  features: readonly F[],
  context: ReportContext,
): Promise<ReportOf<F>> {
  const fields = {};
  for (const feature of features) Object.assign(fields, await feature.measure?.(context));
  for (const feature of features) Object.assign(fields, feature.report?.(context));
  return fields as ReportOf<F>;
}

export function listParts(features: readonly Feature[]): MachinePart[] {
  return (['earlyParts', 'parts', 'lateParts'] as const).flatMap((phase) =>
    features.flatMap((one) => one[phase] ?? []),
  );
}

export async function listPrograms(features: readonly Feature[]): Promise<RunningProgram[]> {
  return (await Promise.all(features.map(async (feature) => feature.programs?.() ?? []))).flat();
}

export function isClusterAddress(features: readonly Feature[], device: string, address: string): boolean {
  return features.some((feature) => feature.managesAddress?.(device, address));
}
