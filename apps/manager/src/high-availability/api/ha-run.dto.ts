import { ApiProperty } from '@nestjs/swagger';
import { livingPair } from '../../fleet/cluster/manager-pair.js';
import { type Facts, findManagerNode } from '../rules/facts.js';
import { assignAddresses, listStores } from '../rules/layout.js';
import { type HaRun, RUN_STATES, type Step } from '../rules/run.js';

const STEP_STATES = ['pending', 'running', 'done', 'stopped'] as const;

export class HaStepView {
  title!: string;

  @ApiProperty({ enum: STEP_STATES })
  state!: (typeof STEP_STATES)[number];

  /** What clients notice during this step. Empty if they notice nothing. */
  impact!: string;

  /** What the step is waiting for, or why it has stopped. */
  detail!: string;
}

export class HaFailureView {
  message!: string;
  hint!: string;
}

/** The change of the address at which the panel and the API answer. */
export class HaManagerMoveView {
  from!: string;
  to!: string;
  isDone!: boolean;
}

/** A run that pairs two servers, or replaces a dead node. */
export class HaRunView {
  id!: string;
  title!: string;

  @ApiProperty({ enum: RUN_STATES })
  state!: (typeof RUN_STATES)[number];

  @ApiProperty({ type: [HaStepView] })
  steps!: HaStepView[];

  /** What the run leaves to you. */
  @ApiProperty({ type: [String] })
  notes!: string[];

  /** In a dry run, the reasons why the run cannot start. */
  @ApiProperty({ type: [String] })
  obstacles!: string[];

  /** In the response to a start, the warnings from the tests of the new hosts. */
  @ApiProperty({ type: [String] })
  warnings!: string[];

  @ApiProperty({ type: HaFailureView, nullable: true })
  failure!: HaFailureView | null;

  /** Null if the manager keeps its address. */
  @ApiProperty({ type: HaManagerMoveView, nullable: true })
  managerMove!: HaManagerMoveView | null;

  @ApiProperty({ type: 'string', format: 'date-time' })
  createdAt!: string;

  @ApiProperty({ type: 'string', format: 'date-time', nullable: true })
  finishedAt!: string | null;
}

export class LatestHaRunView {
  /** Null if no run has been started. */
  @ApiProperty({ type: HaRunView, nullable: true })
  run!: HaRunView | null;
}

export class HaNodeView {
  nodeId!: string;
  name!: string;
}

/** What a new run needs to be given. */
export class HaRequirementsView {
  /** Whether the managers are paired. No second server is needed then. */
  isPaired!: boolean;

  /** What still needs a free address, such as `the manager`. */
  @ApiProperty({ type: [String] })
  addressesNeeded!: string[];

  /** Whether a new server needs an empty device for its copy of the store. */
  needsStoreDevice!: boolean;

  /** The servers and witnesses that do not report, and can be replaced. */
  @ApiProperty({ type: [HaNodeView] })
  silentNodes!: HaNodeView[];
}

export function toRequirementsView(facts: Facts): HaRequirementsView {
  const [firstId, pair] = [findManagerNode(facts)?.id ?? '', livingPair(facts)];
  const own = facts.nodes.filter(
    ({ id, roles }) => pair !== null && ([pair.primaryId, pair.secondaryId].includes(id) || roles.join() === 'witness'),
  );
  return {
    isPaired: pair !== null,
    addressesNeeded: assignAddresses(facts, firstId, []).flatMap(({ isNew, purpose }) => (isNew ? purpose : [])),
    needsStoreDevice: listStores(facts, firstId).some(({ device }) => device !== null),
    silentNodes: own.flatMap(({ id, name, report }) => (report === null ? { nodeId: id, name } : [])),
  };
}

export function toHaRunView(run: HaRun): HaRunView {
  const { id, title, state, failure, createdAt, finishedAt, formerManagerAddress: from } = run;
  const stateOf = ({ isDone, startedAt }: Step): HaStepView['state'] => {
    if (isDone === true) return 'done';
    if (startedAt === undefined) return 'pending';
    return state === 'running' ? 'running' : 'stopped';
  };
  const [managerMove = null] = run.steps.flatMap(({ goal, isDone = false }) =>
    goal.kind === 'manager-pair' && from !== null && from !== goal.address ? { from, to: goal.address, isDone } : [],
  );
  const steps = run.steps.map((step) => ({
    title: step.title,
    state: stateOf(step),
    impact: step.impact ?? '',
    detail: step.detail ?? '',
  }));
  return {
    id,
    title,
    state,
    steps,
    notes: [...run.notes],
    obstacles: [],
    warnings: [],
    failure,
    managerMove,
    createdAt,
    finishedAt,
  };
}
