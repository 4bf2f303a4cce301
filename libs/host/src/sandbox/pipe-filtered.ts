import { type PipedProgram, pipeProgram } from '../processes/pipe-program.js';
import { FILTER_PREFIX } from './system-call-filter.js';

/** Works like `pipeProgram`, with the sandboxes' system call filter. It is for programs that read a customer's archive. */
export function pipeFiltered(command: PipedProgram): Promise<void> {
  const [program = command.program, ...args] = [...FILTER_PREFIX, command.program, ...command.args];
  return pipeProgram({ ...command, program, args });
}
