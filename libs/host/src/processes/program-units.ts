import { mkdir, rm, writeFile } from 'node:fs/promises';
import { constants } from 'node:os';
import { join } from 'node:path';
import { DomainError } from '#libs/errors';
import type { CommandRunner } from '../command/command-runner.js';
import { SpawnRunner } from '../command/spawn-runner.js';
import { URGENT_SLICE } from './priority.js';
import type { CommandLine } from './run-as.js';
import { isAgentUnit } from '../systemd/system-state.js';
import { escapeArgument, newUnitName, renderEnvironment, unitPrefix } from './unit-text.js';

export interface UnitOptions {
  /** The unit is called `directorate-NAME-` and a random suffix. */
  readonly name: string;
  readonly stopTimeoutSeconds: number;
  /** Puts the unit into the agent's slice. */
  readonly isUrgent?: boolean;
}

export interface ServiceStart extends CommandLine {
  readonly env: Readonly<Record<string, string>>;
  readonly cwd: string;
  readonly logFile: string;
}

/** At shutdown, the agent drains the node while this unit stops. Programs keep running until then. */
const SHUTDOWN_UNIT = 'directorate-shutdown.service';
/** The units that stop only after the programs. */
const NEEDED_UNITS = ['network.target', 'network-online.target', 'remote-fs.target', 'nfs-server.service'];
/** A start waits while systemd reloads its configuration, which takes long on a busy host. */
const START_MS = 60_000;
/** The value of `ExecMainCode` for a process that exited, as opposed to being killed; see waitid(2). */
const CLD_EXITED = '1';

/** Starts programs in transient systemd units. ADR 0030 gives the reasons for their properties. */
export class ProgramUnits {
  constructor(
    private readonly commands: CommandRunner = new SpawnRunner(),
    private readonly runDirectory = '/run/directorate-programs',
  ) {}

  /** Returns null unless systemd runs the agent. Programs are then started directly. */
  static detect(): ProgramUnits | null {
    return isAgentUnit() ? new ProgramUnits() : null;
  }

  /**
   * Starts a service, which systemd does not restart. Returns null if systemd is busy or has refused, so nothing
   * was started. Rejects if the program has already ended, or if the start has timed out.
   */
  async startService(wanted: ServiceStart, options: UnitOptions): Promise<{ unit: string; pid: number } | null> {
    const unit = newUnitName(options.name, 'service');
    // Every user can read a unit's properties, and the environment may contain passwords.
    const environmentFile = join(this.runDirectory, `${unit}.env`);
    const [common] = await Promise.all([this.commonArgs(unit, options), this.forgetFailed(options.name)]);
    if (common === null) return null;
    try {
      const args = [
        ...common,
        '--service-type=exec',
        `--working-directory=${wanted.cwd}`,
        ...asProperties({
          EnvironmentFile: environmentFile,
          StandardOutput: `append:${wanted.logFile}`,
          StandardError: 'inherit',
          // These three are what a child of the agent would have.
          LimitNOFILE: '524288',
          IgnoreSIGPIPE: 'no',
          OOMPolicy: 'continue',
          // Keeps needrestart from restarting the program, which only the agent can do at a safe moment.
          RefuseManualStop: 'yes',
        }),
        '--',
        wanted.program,
        ...wanted.args.map(escapeArgument),
      ];
      await mkdir(this.runDirectory, { recursive: true, mode: 0o700 });
      await writeFile(environmentFile, renderEnvironment(wanted.env), { mode: 0o600 });
      await this.commands.run({ program: 'systemd-run', args, timeoutMs: START_MS });
    } catch (error) {
      if (error instanceof DomainError && error.code === 'command-timeout') throw error;
      await this.forgetFailed(options.name);
      return null;
    } finally {
      // Without the file, a start that has timed out cannot succeed later, unnoticed.
      await rm(environmentFile, { force: true });
    }
    const pid = Number((await this.show(unit, 'ExecMainPID'))('ExecMainPID'));
    if (pid > 0) return { unit, pid };
    throw new DomainError('command-failed', `exited immediately; see ${wanted.logFile}`);
  }

  /**
   * Wraps a command that leaves a daemon behind, so that the daemon stays in a scope. Returns the command unchanged if
   * systemd does not answer.
   */
  async inScope(command: CommandLine, options: UnitOptions & { readonly stopSignal: string }): Promise<CommandLine> {
    const common = await this.commonArgs(newUnitName(options.name, 'scope'), options);
    if (common === null) return command;
    const properties = asProperties({ KillSignal: options.stopSignal });
    return {
      program: 'systemd-run',
      args: [...common, '--scope', '--collect', ...properties, '--', command.program, ...command.args],
    };
  }

  /**
   * Returns how a service's program ended, such as `SIGKILL` or `exit status 1`, and lets systemd forget the unit.
   * Returns null after a clean end, of which systemd keeps no record.
   */
  async collectExit(unit: string): Promise<string | null> {
    const property = await this.show(unit, 'ExecMainCode', 'ExecMainStatus');
    await this.systemctl('reset-failed', unit).catch(() => undefined);
    const [code, status] = [property('ExecMainCode'), Number(property('ExecMainStatus'))];
    if (code === '' || code === '0') return null;
    if (code === CLD_EXITED) return `exit status ${status}`;
    return Object.entries(constants.signals).find(([, number]) => number === status)?.[0] ?? `signal ${status}`;
  }

  /** Returns null if systemd does not answer. */
  private async commonArgs(
    unit: string,
    { name, stopTimeoutSeconds, isUrgent }: UnitOptions,
  ): Promise<string[] | null> {
    // A start waits for the pending jobs of the units that it is ordered after, such as a mount that hangs at boot.
    const jobs = await this.systemctl('list-jobs', '--no-legend', '--full', ...NEEDED_UNITS).catch(() => null);
    if (jobs === null) return null;
    const after = NEEDED_UNITS.filter((needed) => !jobs.split(/\s+/).includes(needed));
    return [
      '--quiet',
      `--unit=${unit}`,
      `--description=Directorate ${name}`,
      ...(isUrgent === true ? [`--slice=${URGENT_SLICE}`] : []),
      ...asProperties({ Before: SHUTDOWN_UNIT, TimeoutStopSec: String(stopTimeoutSeconds) }),
      ...after.flatMap((needed) => asProperties({ After: needed })),
    ];
  }

  /** Clears the units of earlier processes, which may have failed while the agent was not running. */
  private async forgetFailed(name: string): Promise<void> {
    await this.systemctl('reset-failed', `${unitPrefix(name)}????????.service`).catch(() => undefined);
  }

  private async show(unit: string, ...names: string[]): Promise<(name: string) => string> {
    const text = await this.systemctl('show', `--property=${names.join()}`, unit);
    return (name) => new RegExp(`^${name}=(.*)$`, 'm').exec(text)?.[1] ?? '';
  }

  private async systemctl(...args: string[]): Promise<string> {
    return (await this.commands.run({ program: 'systemctl', args })).stdout;
  }
}

const asProperties = (properties: Readonly<Record<string, string>>): string[] =>
  Object.entries(properties).map(([name, value]) => `--property=${name}=${value}`);
