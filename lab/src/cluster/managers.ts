import { join } from 'node:path';
import type { Lab } from '../lab.js';
import { bindFolder } from '../machines/own-folders.js';
import type { AgentExtras } from './agent.js';
import { ManagerStack, pairSettings } from './manager-stack.js';
import { reachPrefix, runtimeFolders } from './reach.js';
import type { Step } from './step.js';

/**
 * The path at which the machines of a pair see the pair's databases. PostgreSQL needs a short path without special
 * characters, and the checkout's own path may not qualify.
 */
export const PAIR_MOUNT = '/run/directorate-demonstration';

export interface ManagerMachine {
  readonly name: string;
  readonly addresses: readonly string[];
  /** Environment variables, besides those that every manager has. */
  readonly settings?: Readonly<Record<string, string>>;
}

export interface ManagersOptions {
  readonly lab: Lab;
  /** The first manager creates the cluster. A second manager, if there is one, is ready to form a pair with it. */
  readonly managers: readonly [ManagerMachine] | readonly [ManagerMachine, ManagerMachine];
  readonly projectDir: string;
  readonly stateDir: string;
  readonly clusterDir: string;
  /** If true, the next start continues with the same state. If false, every start begins with an empty state. */
  readonly isDurable: boolean;
  /** The path of the demo's guide, which the panel links to. */
  readonly guidePath?: string;
  readonly signal?: AbortSignal;
  readonly onEvent: (message: string) => void;
}

interface Side {
  readonly name: string;
  readonly stack: ManagerStack;
}

/** The manager of a cluster, or the two of its pair. */
export class Managers {
  private constructor(
    private readonly options: ManagersOptions,
    readonly sides: readonly [Side, ...Side[]],
  ) {}

  static async create(options: ManagersOptions): Promise<Managers> {
    const { lab, projectDir, clusterDir, isDurable, guidePath, onEvent } = options;
    const side = async ({ name, addresses, settings }: ManagerMachine, dir: string): Promise<Side> => {
      const prefix = lab.machine(name).argvInside([]);
      return {
        name,
        stack: await ManagerStack.create({
          projectDir,
          dir,
          prefix,
          addresses,
          settings,
          isDurable,
          guidePath,
          onEvent,
        }),
      };
    };
    const [first, ...others] = options.managers;
    const sides = [side(first, clusterDir), ...others.map((one) => side(one, join(clusterDir, '2')))] as const;
    return new Managers(options, await Promise.all(sides));
  }

  /**
   * The manager that became active most recently. A manager that died while it was active still has the order to be
   * active, but with an older epoch.
   */
  get inCharge(): Side {
    const epochOf = ({ stack: { pairOrder } }: Side): number =>
      pairOrder === null || pairOrder.mode === 'standby' ? -1 : pairOrder.epoch;
    return this.sides.reduce((best, side) => (epochOf(side) > epochOf(best) ? side : best));
  }

  stackOn(machineName: string): ManagerStack | undefined {
    return this.sides.find(({ name }) => name === machineName)?.stack;
  }

  /**
   * Returns the extra settings that an agent on a manager's machine needs to run the pair's database. Other agents need
   * none.
   */
  async prepareAgent(machineName: string): Promise<AgentExtras> {
    if (this.sides.length === 1 || this.stackOn(machineName) === undefined) return {};
    const { lab, projectDir, stateDir } = this.options;
    await bindFolder(lab.machine(machineName), this.#pairDir, PAIR_MOUNT);
    const prefix = await reachPrefix([projectDir, stateDir, ...runtimeFolders()]);
    return { prefix, env: pairSettings(PAIR_MOUNT, machineName) };
  }

  async start(step: Step, onAdminPassword?: (password: string) => Promise<void>): Promise<void> {
    const isPair = this.sides.length > 1;
    await step('Start PostgreSQL', () => this.#each(({ stack }) => stack.startDatabase()));
    await step('Prepare certificates and schema', () =>
      this.#each(async ({ stack }, index) => {
        if (stack.pairOrder === null) await stack.init();
        if (index === 0 && stack.adminPassword !== null) await onAdminPassword?.(stack.adminPassword);
      }),
    );
    await step('Start Redis', () => this.#each(({ stack }) => stack.startQueue()));
    await step(isPair ? 'Start the managers' : 'Start the manager', () =>
      this.#each(async ({ name, stack }) => {
        if (isPair) await stack.writeSettings(this.#pairDir, name);
        await (stack.pairOrder === null ? stack.startManager() : stack.startInPair(this.options.signal));
      }),
    );
  }

  stop(): Promise<void> {
    return this.#each(({ stack }) => stack.stop());
  }

  get #pairDir(): string {
    return join(this.options.clusterDir, 'pair');
  }

  async #each(work: (side: Side, index: number) => Promise<void>): Promise<void> {
    await Promise.all(this.sides.map(work));
  }
}
