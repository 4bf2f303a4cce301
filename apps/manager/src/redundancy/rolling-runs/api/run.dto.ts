import { ApiProperty } from '@nestjs/swagger';
import type { Remedy } from '#libs/errors';
import { ActorView } from '../../../records/operations/operation.dto.js';
import {
  MOVE_KINDS,
  type RollingRun,
  RUN_KINDS,
  RUN_STATES,
  type RunKind,
  type RunState,
  type Step,
  STEP_PHASES,
  type StepPhase,
} from '../rules/run.js';
import { RemedyProperty } from '../../../platform/http/problems/remedy.dto.js';

/** A writer role, or virtual IPs, that a node is expected to hand over. */
export class RollingMoveView {
  @ApiProperty({ enum: MOVE_KINDS })
  kind!: (typeof MOVE_KINDS)[number];

  name!: string;

  /** The node that is expected to take over. */
  to!: string;

  /** Whether it moves back when the node is in service again. */
  returns!: boolean;
}

export class RollingStepView {
  nodeId!: string;

  name!: string;

  /** In `acting`, the node reboots or upgrades. */
  @ApiProperty({ enum: STEP_PHASES, enumName: 'RollingPhase' })
  phase!: StepPhase;

  /** What the step is waiting for, or how it ended. */
  @ApiProperty({ type: 'string', nullable: true })
  detail!: string | null;

  /** Whether you must reboot or upgrade the node yourself, once its phase is `acting`. */
  isManual!: boolean;

  /** Whether the node is drained first. */
  needsMaintenance!: boolean;

  @ApiProperty({ type: [RollingMoveView] })
  moves!: RollingMoveView[];

  /** What the cluster loses during this node's turn. */
  @ApiProperty({ type: [String] })
  outages!: string[];

  @ApiProperty({ type: [String] })
  notes!: string[];
}

export class RollingFailureView {
  message!: string;

  /** What to do. */
  hint!: string;

  @RemedyProperty()
  remedy?: Remedy;
}

/** A rolling reboot or a rolling upgrade. */
export class RollingRunView {
  id!: string;

  @ApiProperty({ enum: RUN_KINDS, enumName: 'RollingRunKind' })
  kind!: RunKind;

  @ApiProperty({ enum: RUN_STATES, enumName: 'RollingRunState' })
  state!: RunState;

  /** Whether the run has been cancelled, but has not stopped yet. */
  isCancelling!: boolean;

  /** The version to upgrade to. It is null in a reboot, and until the first node has found the newest version. */
  @ApiProperty({ type: 'string', nullable: true })
  version!: string | null;

  /** The file names of the packages that the manager serves. Empty if the nodes use their own apt sources. */
  @ApiProperty({ type: [String] })
  packages!: string[];

  /** The nodes, in the order of their turns. */
  @ApiProperty({ type: [RollingStepView] })
  steps!: RollingStepView[];

  /** In a dry run, the reasons why the run could not start. */
  @ApiProperty({ type: [String] })
  obstacles!: string[];

  @ApiProperty({ type: RollingFailureView, nullable: true })
  failure!: RollingFailureView | null;

  /** A run gets a new operation each time it is resumed. Null in a dry run. */
  @ApiProperty({ type: 'string', nullable: true })
  operationId!: string | null;

  startedBy!: ActorView;

  createdAt!: Date;

  @ApiProperty({ type: 'string', format: 'date-time', nullable: true })
  finishedAt!: Date | null;
}

export class LatestRollingRunView {
  /** Null if no run has been started yet. */
  @ApiProperty({ type: RollingRunView, nullable: true })
  run!: RollingRunView | null;
}

export function toRunView(run: RollingRun, obstacles: readonly string[] = []): RollingRunView {
  const { id, kind, state, isCancelling, version, failure, operationId, startedBy, createdAt, finishedAt } = run;
  const progress = { state, isCancelling, failure, steps: run.steps.map(toStepView), obstacles: [...obstacles] };
  const packages = run.packages.map(({ fileName }) => fileName);
  return { id, kind, version, packages, ...progress, operationId, startedBy, createdAt, finishedAt };
}

function toStepView({
  nodeId,
  name,
  phase,
  detail,
  isManual,
  needsMaintenance,
  moves,
  outages,
  notes,
}: Step): RollingStepView {
  const plan = { moves: [...moves], outages: outages.map(({ text }) => text), notes: [...notes] };
  return { nodeId, name, phase, detail, isManual, needsMaintenance, ...plan };
}
