import { KERNEL_PACKAGE } from '#libs/domain';
import { DomainError } from '#libs/errors';
import type { CommandRunner } from '../command/command-runner.js';

const NO_IPVS = `the kernel has no IPVS: install the distribution's kernel with modules (Debian: apt install ${KERNEL_PACKAGE}) and reboot`;
const NO_PROGRAM = 'ipvsadm is not installed, so the IPVS table cannot be read or changed: run apt install ipvsadm';

function findRemedy({ message, cause }: DomainError): string | null {
  if (cause instanceof Error && 'code' in cause && cause.code === 'ENOENT') return NO_PROGRAM;
  return message.includes("Can't initialize ipvs") ? NO_IPVS : null;
}

/** Replaces the errors about a missing ipvsadm and a kernel without IPVS with messages that say what to do. */
export function explainMissingIpvs(runner: CommandRunner): CommandRunner {
  return {
    run: (command) =>
      runner.run(command).catch((error: unknown) => {
        const remedy = error instanceof DomainError ? findRemedy(error) : null;
        throw remedy === null ? error : new DomainError('command-failed', remedy, { cause: error });
      }),
  };
}
