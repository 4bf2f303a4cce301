import { DomainError } from '#libs/errors';
import type { CommandRunner } from '#libs/host';

/** Returns a program's output, or nothing if it is missing or fails. A timeout throws, because it proves neither. */
export async function readOptional(commands: CommandRunner, program: string, args: readonly string[]): Promise<string> {
  try {
    return (await commands.run({ program, args })).stdout;
  } catch (error) {
    if (error instanceof DomainError && error.code === 'command-failed') return '';
    throw error;
  }
}
