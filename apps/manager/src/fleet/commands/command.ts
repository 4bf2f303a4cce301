import type { CommandOutcome, CommandPayload, CommandType } from '#libs/contracts';

/**
 * The states of a command. A `pending` command has not been queued yet. A `sent` command is queued but not answered. A
 * `superseded` command was replaced by a command with a newer configuration for the same node, and the outcome of the
 * newer command applies to both.
 */
export const COMMAND_STATES = ['pending', 'sent', 'acknowledged', 'superseded', 'cancelled'] as const;
export type CommandState = (typeof COMMAND_STATES)[number];

export interface NewCommand<T extends CommandType = CommandType> {
  readonly machineId: string;
  readonly machineName: string;
  readonly type: T;
  readonly payload: CommandPayload<T>;
  /** The operation that the command belongs to, and the step that it completes. */
  readonly operationId: string;
  readonly step: { readonly name: string; readonly title: string };
  /** The id of a command of the same operation. This command is sent if that one succeeds, and cancelled otherwise. */
  readonly waitsFor?: string | null;
  /** Set for a later step of work that has begun, so that it is not queued. */
  readonly continuesWork?: boolean;
}

/** A command that delivers a stored revision of a node's document. */
export interface NewDocumentCommand extends Omit<NewCommand, 'type' | 'payload'> {
  readonly revision: number;
}

/** A command to one node. The database row is authoritative; the queue is only transport. */
export interface Command {
  readonly id: string;
  readonly machineId: string;
  readonly machineName: string;
  readonly type: CommandType;
  readonly payload: unknown;
  readonly operationId: string;
  readonly step: string;
  readonly state: CommandState;
  readonly stateRevision: number | null;
  readonly supersededBy: string | null;
  /** True while a long command waits for its turn on its node. */
  readonly isQueued: boolean;
  readonly attempts: number;
  readonly nextAttemptAt: Date;
  readonly outcome: CommandOutcome | null;
  readonly createdAt: Date;
  readonly sentAt: Date | null;
  readonly finishedAt: Date | null;
}

/**
 * Returns the revision in `machine_state` that a command delivers, or null if the command has its whole payload. The
 * document commands that releases 0.1 and 0.2 stored have a copy of the document instead.
 */
export const pointedRevision = ({ type, payload }: Pick<Command, 'type' | 'payload'>): number | null =>
  type === 'machine-state.apply' ? ((payload as { readonly revision?: number }).revision ?? null) : null;

export type NamedCommand = Pick<Command, 'id' | 'type' | 'machineName' | 'operationId'>;

/**
 * Returns the prefix for log lines about a command. It contains the IDs of the operation and of the command. Either ID
 * can be searched for both in the manager's log and in the node's journal.
 */
export const lineOf = ({ id, type, machineName, operationId }: NamedCommand): string =>
  `Operation ${operationId}: command ${id} (${type}) to ${machineName}`;
