import { ApiProperty } from '@nestjs/swagger';
import type { Remedy } from '#libs/errors';
import { livingPair } from '../../fleet/cluster/manager-pair.js';
import { type Facts, findManagerNode } from '../rules/facts.js';
import { assignAddresses, listStores } from '../rules/layout.js';
import { needsMailAddress, needsSiteAddress } from '../rules/public-addresses.js';
import { findKeptNetwork } from '../rules/replication-network.js';
import { type HaRun, RUN_STATES, type Step } from '../rules/run.js';
import { RemedyProperty } from '../../platform/http/problems/remedy.dto.js';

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

  @RemedyProperty()
  remedy?: Remedy;
}

/** The change of the address at which the panel and the API answer. */
export class HaManagerMoveView {
  from!: string;
  to!: string;

  /** The manager's address in the overlay network, which the nodes themselves use instead. */
  internal?: string;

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

  /** In the response to a start, what the test packets have shown about the network of the second server. */
  network?: string;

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

  /** Whether the overlay network is on. It then provides those addresses. */
  hasOverlay!: boolean;

  /** Whether the sites are at the first server's own address, and need one that can move. */
  needsSiteAddress!: boolean;

  /** The same for the mail service. */
  needsMailAddress!: boolean;

  /** Whether a new server needs an empty device for its copy of the store. */
  needsStoreDevice!: boolean;

  /** The replication network that a new run uses unless it is given another. Null if there is none. */
  @ApiProperty({ type: 'string', nullable: true })
  replicationNetwork!: string | null;

  /** The servers and witnesses that do not report, and can be replaced. */
  @ApiProperty({ type: [HaNodeView] })
  silentNodes!: HaNodeView[];
}

export function toRequirementsView(facts: Facts, latest: HaRun | null): HaRequirementsView {
  const [firstId, pair] = [findManagerNode(facts)?.id ?? '', livingPair(facts)];
  const own = facts.nodes.filter(
    ({ id, roles }) => pair !== null && ([pair.primaryId, pair.secondaryId].includes(id) || roles.join() === 'witness'),
  );
  return {
    isPaired: pair !== null,
    addressesNeeded: assignAddresses(facts, firstId, []).flatMap(({ isNew, purpose }) => (isNew ? purpose : [])),
    hasOverlay: facts.overlay !== null,
    needsSiteAddress: needsSiteAddress(facts, firstId),
    needsMailAddress: needsMailAddress(facts, firstId),
    needsStoreDevice: listStores(facts, firstId).some(({ device }) => device !== null),
    replicationNetwork: findKeptNetwork(facts, firstId, latest),
    silentNodes: own.flatMap(({ id, name, report }) => (report === null ? { nodeId: id, name } : [])),
  };
}

function findManagerMove({ steps, formerManagerAddress: from }: HaRun): HaManagerMoveView | null {
  const [pair, panel] = steps.flatMap(({ goal, isDone = false }) =>
    goal.kind === 'manager-pair' || goal.kind === 'panel' ? { to: goal.address, isDone } : [],
  );
  if (pair === undefined || from === null || from === pair.to) return null;
  return panel === undefined ? { from, ...pair } : { from, ...panel, internal: pair.to };
}

export function toHaRunView(run: HaRun): HaRunView {
  const { id, title, state, failure, createdAt, finishedAt } = run;
  const stateOf = ({ isDone, startedAt }: Step): HaStepView['state'] => {
    if (isDone === true) return 'done';
    if (startedAt === undefined) return 'pending';
    return state === 'running' ? 'running' : 'stopped';
  };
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
    managerMove: findManagerMove(run),
    createdAt,
    finishedAt,
  };
}
