import { ApiProperty } from '@nestjs/swagger';
import { IsIn, Matches } from 'class-validator';
import { adviceOf, describeCodeToOwner, type Remedy } from '#libs/errors';
import { ListQuery } from '../../platform/http/lists/list.dto.js';
import { ObjectView } from '../../platform/http/bodies/object.dto.js';
import { IsLine, Optional } from '../../platform/http/bodies/text.js';
import {
  isSecretResult,
  type Operation,
  OPERATION_STATES,
  type OperationFailure,
  type OperationState,
  STEP_STATES,
  type StepState,
} from './operation.js';
import { RemedyProperty } from '../../platform/http/problems/remedy.dto.js';
import { isForOwner, wordFor } from '../../platform/actor/audience.js';

export class ActorView {
  userId!: string;

  @ApiProperty({ example: 'admin' })
  userName!: string;

  tokenId!: string | null;
  tokenName!: string | null;
}

export class SubjectView {
  @ApiProperty({ example: 'virtual-service' })
  type!: string;

  id!: string;

  @ApiProperty({ example: 'shop' })
  name!: string;
}

export class StepView {
  @ApiProperty({ example: 'apply' })
  name!: string;

  @ApiProperty({ example: 'Apply the change on the nodes' })
  title!: string;

  @ApiProperty({ enum: STEP_STATES, enumName: 'StepState' })
  state!: StepState;

  detail!: string | null;

  /** True if the detail says only that the step went well. */
  isRoutine?: boolean;

  startedAt!: Date | null;
  finishedAt!: Date | null;
}

export class LogLineView {
  at!: Date;
  line!: string;

  /** True for the progress that every change has. */
  isRoutine?: boolean;
}

export class FailureView {
  @ApiProperty({ example: 'command-failed' })
  code!: string;

  message!: string;
  hint!: string | null;

  @RemedyProperty()
  remedy?: Remedy;
}

/** A long-running task with its progress and outcome. */
export class OperationView extends ObjectView {
  @ApiProperty({ example: 'virtual-service.create' })
  kind!: string;

  @ApiProperty({ example: 'Create the virtual service shop' })
  title!: string;

  @ApiProperty({ enum: OPERATION_STATES, enumName: 'OperationState' })
  state!: OperationState;

  @ApiProperty({ type: 'integer', minimum: 0, maximum: 100 })
  percent!: number;

  @ApiProperty({ type: SubjectView, nullable: true })
  subject!: SubjectView | null;

  actor!: ActorView;

  @ApiProperty({ type: [StepView] })
  steps!: StepView[];

  /** The last 1000 log lines. Empty in lists. */
  @ApiProperty({ type: [LogLineView] })
  log!: LogLineView[];

  @ApiProperty({ type: 'object', additionalProperties: true, nullable: true })
  result!: object | null;

  @ApiProperty({ type: FailureView, nullable: true })
  error!: FailureView | null;

  /**
   * Work that is still pending although the operation succeeded, such as a change that a node which serves nobody will
   * receive when it reconnects.
   */
  @ApiProperty({
    type: String,
    nullable: true,
    example: 'node-4 has not reported since 14:02; it will get this change when it reconnects.',
  })
  warning!: string | null;

  finishedAt!: Date | null;
}

export class OperationsQuery extends ListQuery {
  @Optional()
  @IsIn(OPERATION_STATES)
  state?: OperationState;

  /** Only operations of this kind, such as `node.add`. */
  @Optional()
  @IsLine(100)
  kind?: string;

  /** Only operations on the object with this id. */
  @Optional()
  @Matches(/^[0-9A-Za-z-]{1,64}$/, { message: 'must be an id' })
  subjectId?: string;
}

export function toFailureView(error: OperationFailure): FailureView {
  const { code, message, forOwner } = error;
  if (isForOwner()) return { code, message: forOwner ?? describeCodeToOwner(code), hint: null };
  return { code, message, hint: null, ...adviceOf(error) };
}

/** Warnings name the nodes that the work is waiting for. */
export const wordWarning = (warning: string | null): string | null =>
  warning && wordFor(warning, 'Some of the work is not finished. If that lasts, ask your provider.');

export function toOperationView(operation: Operation): OperationView {
  const { error } = operation;
  return {
    ...operation,
    subject: isForOwner() && operation.subject?.type === 'node' ? null : operation.subject,
    result: isSecretResult(operation.result) ? null : operation.result,
    // The names and titles of steps, and the lines of the log, name nodes and quote their errors.
    steps: wordFor(operation.steps, []).map(({ name, title, state, detail, isRoutine, startedAt, finishedAt }) => ({
      name,
      title,
      state,
      detail,
      ...(isRoutine === true && { isRoutine }),
      startedAt,
      finishedAt,
    })),
    log: isForOwner()
      ? operation.log.flatMap(({ at, note }) => (typeof note === 'string' ? { at, line: note } : []))
      : operation.log.map(({ at, line, isRoutine }) => ({ at, line, ...(isRoutine === true && { isRoutine }) })),
    warning: wordWarning(operation.warning),
    error: error === null ? null : toFailureView(error),
  };
}
