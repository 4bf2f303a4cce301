import { chmod, mkdir, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import type { MachineRole } from '#libs/domain';
import { DomainError } from '#libs/errors';
import { poll } from '#libs/testing';
import type { LabMachine, LabProcess } from '../types.js';
import { KeptProcess } from './kept-process.js';
import type { Note } from './until.js';

/** The `program` of an app server on a kernel without NFS. */
export const BIND_MOUNT_AGENT = 'dist/lab/src/cluster/bind-mount-agent.js';

/** A machine of the lab that an agent runs on. */
export interface AgentSpec {
  readonly name: string;
  readonly roles: readonly MachineRole[];
  readonly addresses: readonly string[];
  /** The services that the node's admin allows the cluster to run: the argv of each, by name. */
  readonly services: Readonly<Record<string, readonly string[]>>;
  /** Directories that must exist before the agent starts. */
  readonly directories?: readonly string[];
  /** Environment variables, besides those that every agent has. */
  readonly settings?: Readonly<Record<string, string>>;
  /** The program, relative to the checkout. The default is the agent's bundle. */
  readonly program?: string;
}

export interface AgentOptions {
  readonly projectDir: string;
  /** The directory for the agent's state, service definitions and log. */
  readonly dir: string;
  /**
   * If true, the agent's state outlasts the lab, and the agent is restarted when it exits. If false, the agent runs
   * only when it is started explicitly.
   */
  readonly isDurable: boolean;
  readonly onEvent: (message: string) => void;
  readonly signal?: AbortSignal | undefined;
}

/** Extra settings for a single start of an agent. */
export interface AgentExtras {
  /** A command prefix for the agent's argv. It must exec the agent. */
  readonly prefix?: readonly string[];
  readonly env?: Readonly<Record<string, string>>;
}

/**
 * The timeout for the agent. It is only meant to catch hangs, because an emulated guest on a busy host needs minutes.
 */
const LIMIT_MS = 300_000;
const READY_POLL_MS = 20;

/** The real agent program of one machine. */
export class LabAgent {
  #process: LabProcess | null = null;
  #kept: KeptProcess | null = null;
  #run = { isReady: false, hasEnded: false, lastLine: '' };

  constructor(
    readonly spec: AgentSpec,
    readonly machine: LabMachine,
    private readonly options: AgentOptions,
  ) {}

  get dir(): string {
    return this.options.dir;
  }

  /** The agent's state directory. A guest keeps it in memory if it can, because a shared directory is very slow. */
  get folder(): string {
    return this.machine.isOnHost || this.options.isDurable ? join(this.dir, 'agent') : `/run/agent-${this.spec.name}`;
  }

  get environment(): Record<string, string> {
    const { name, roles, addresses, settings } = this.spec;
    return {
      DIRECTORATE_AGENT_DIR: this.folder,
      // Put the socket in /run, because a directory that guest and host share cannot hold sockets.
      ...(this.machine.isOnHost ? {} : { DIRECTORATE_AGENT_SOCKET: `/run/directorate-${name}.sock` }),
      DIRECTORATE_AGENT_ROLES: roles.join(','),
      DIRECTORATE_AGENT_ADDRESSES: addresses.join(','),
      DIRECTORATE_AGENT_ALLOWED_CHECKS: join(this.dir, 'allowed-checks'),
      DIRECTORATE_AGENT_SERVICES_DIR: join(this.dir, 'services'),
      ...settings,
    };
  }

  argv(...verb: string[]): string[] {
    return [process.execPath, join(this.options.projectDir, this.spec.program ?? 'dist/bundle/agent.mjs'), ...verb];
  }

  /** Creates the agent's directories and writes its service definitions. */
  async prepare(): Promise<void> {
    await mkdir(join(this.dir, 'agent'), { recursive: true, mode: 0o700 });
    for (const dir of [join(this.dir, 'services'), ...(this.spec.directories ?? [])])
      await mkdir(dir, { recursive: true });
    for (const [name, argv] of Object.entries(this.spec.services)) {
      const file = join(this.dir, 'services', `${name}.json`);
      await writeFile(file, `${JSON.stringify({ name, argv }, null, 2)}\n`);
      await chmod(file, 0o644);
    }
  }

  /** Starts the program without waiting for it. */
  async launch({ prefix = [], env }: AgentExtras = {}): Promise<void> {
    await this.#kept?.stop('SIGKILL');
    const run = { isReady: false, hasEnded: false, lastLine: 'it printed nothing' };
    this.#run = run;
    const onLine = (line: string): void => {
      run.lastLine = line;
      run.isReady ||= line.includes('the agent is ready');
    };
    const argv = [...prefix, ...this.argv('run')];
    const options = { env: { ...this.environment, ...env }, logFile: join(this.dir, 'agent.log'), onLine };
    if (this.options.isDurable) {
      const onEnd = (how: string): void =>
        this.options.onEvent(`the agent of ${this.spec.name} ended (${how}); starting it again`);
      this.#kept = new KeptProcess(this.machine, argv, { ...options, onEnd });
      await this.#kept.start();
      return;
    }
    this.#process = await this.machine.spawn(argv, options);
    const markEnded = (): void => {
      run.hasEnded = true;
    };
    void this.#process.exited.then(markEnded, markEnded);
  }

  async untilReady(note?: Note): Promise<void> {
    const run = this.#run;
    const isDecided = (): boolean => run.isReady || run.hasEnded;
    if (!isDecided()) note?.('its agent has not started yet');
    const timing = { limitMs: LIMIT_MS, everyMs: READY_POLL_MS, signal: this.options.signal };
    await poll(() => Promise.resolve(isDecided()), timing);
    if (run.isReady) return;
    const who = `The agent of ${this.spec.name}`;
    if (run.hasEnded) throw new DomainError('command-failed', `${who} ended: ${run.lastLine}`);
    throw new DomainError('command-timeout', `${who} is not ready after ${LIMIT_MS} ms: ${run.lastLine}`);
  }

  async start(extras?: AgentExtras): Promise<void> {
    await this.launch(extras);
    await this.untilReady();
  }

  /** Stops only the agent. Its services keep running, and its kernel configuration stays. */
  async stop(signal: NodeJS.Signals = 'SIGTERM'): Promise<void> {
    await this.#kept?.stop(signal);
    await this.#process?.kill(signal);
    await this.#process?.exited;
    [this.#kept, this.#process] = [null, null];
  }

  /** Stops the agent as for a restart, so that its writer roles wait for the next `start`. */
  stopForRestart(): Promise<void> {
    return this.stop('SIGUSR2');
  }

  kill(): Promise<void> {
    return this.stop('SIGKILL');
  }

  /** Freezes or thaws an agent that is not durable. */
  async signal(signal: 'SIGSTOP' | 'SIGCONT'): Promise<void> {
    await this.#process?.kill(signal);
  }

  async joinKey(): Promise<string> {
    const answer = await this.machine.exec(this.argv('setup', '--json'), {
      env: this.environment,
      timeoutMs: LIMIT_MS,
    });
    if (answer.exitCode !== 0) {
      throw new DomainError('command-failed', `${this.spec.name} could not create a join key: ${answer.stderr.trim()}`);
    }
    return (JSON.parse(answer.stdout) as { readonly key: string }).key;
  }
}
