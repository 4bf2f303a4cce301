import type { ProgramPort } from '#libs/checks';
import type { CommandRunner } from '../command/command-runner.js';
import type { AllowedChecks } from './allowed-checks.js';
import { wrapForCheck } from './check-user.js';

const ANY_EXIT_STATUS = Array.from({ length: 256 }, (_, status) => status);

/** Runs the programs of checks that root has allowed on this node. */
export class LinuxPrograms implements ProgramPort {
  constructor(
    private readonly commands: CommandRunner,
    private readonly allowed: AllowedChecks,
  ) {}

  async run(program: Parameters<ProgramPort['run']>[0]): ReturnType<ProgramPort['run']> {
    await this.allowed.assertProgram(program.user, program.argv);
    const [path, ...args] = [...program.argv, ...program.server];
    return this.commands.run({
      ...(await wrapForCheck({ program: path, args }, program.user)),
      timeoutMs: program.timeoutMs,
      maxOutputBytes: program.maxOutputBytes,
      expectedExitCodes: ANY_EXIT_STATUS,
    });
  }
}
