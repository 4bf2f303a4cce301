import type { CommandRunner } from '../command/command-runner.js';

const TIMEOUT_MS = 180_000;

export interface SimulatedInstall {
  /** Why apt cannot install the packages, or null. */
  readonly error: string | null;
  /** The installed packages that apt would remove, because they conflict with the new ones. */
  readonly conflicts: readonly string[];
}

/** Asks apt what an installation would do, judging by the package lists that it has. */
export async function simulateInstall(commands: CommandRunner, packages: readonly string[]): Promise<SimulatedInstall> {
  const { exitCode, stdout, stderr } = await commands.run({
    program: 'apt-get',
    args: ['install', '--simulate', '--no-install-recommends', ...packages],
    timeoutMs: TIMEOUT_MS,
    expectedExitCodes: [0, 100],
  });
  return {
    error: exitCode === 0 ? null : (/^E: (.+)$/m.exec(stderr)?.[1] ?? stderr.trim()),
    conflicts: [...stdout.matchAll(/^Remv (\S+)/gm)].flatMap(([, name]) => name ?? []),
  };
}
