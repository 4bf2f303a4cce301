import type { CommandPayload, CommandType } from '#libs/contracts';
import type { LogFields } from '../shared/log.js';

export interface CommandContext {
  readonly commandId: string;
  /** By what the log names the command: its own id, and that of the operation where the manager told it. */
  readonly origin: LogFields;
  progress(percent: number, message: string): void;
}

/** One handler per command type; its result goes into the outcome, what it throws makes the outcome `failed`. */
export type CommandHandlers = {
  readonly [T in CommandType]: (payload: CommandPayload<T>, context: CommandContext) => Promise<unknown>;
};

/** Whether a command may be begun again when the agent died inside it. */
export const IS_REPEATABLE: Readonly<Record<CommandType, boolean>> = {
  'machine-state.apply': true,
  'service.control': false,
  'diagnosis.collect': true,
  'manager.moved': true,
  'node.leave': true,
  'ipvs.zero': false,
  'ipvs.connections': true,
  'health.probe': true,
  'health.trial': true,
  'addresses.ask': true,
  'director.hand-over': false,
  'manager-pair.examine': true,
  'fence.test': true,
  'arbiter.vote-alone': false,
  'filer.examine': true,
  'import.examine': true,
  'site.import': false,
  'certificate.install': true,
};
