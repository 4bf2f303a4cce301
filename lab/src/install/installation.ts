import { eventually, type Measure } from '../checks/expect.js';
import type { Grounds } from './grounds.js';
import { Machine } from './machine.js';

export const PASSWORD = 'Correct-horse-battery-staple-9';
export const CA_FILE = '/var/lib/directorate/pki/ca.pem';
/** How long a node may take to reconnect to the manager. */
const BACK_MS = 120_000;

interface Nodes {
  readonly items: readonly { readonly name: string; readonly status: { readonly state: string } }[];
}

/** The machines of one run, in the state in which the earlier chapters have left them. */
export class Installation {
  /** When the first package was installed. */
  readonly begun = performance.now();

  private constructor(
    readonly grounds: Grounds,
    /** The manager's machine. It is replaced with another machine after the test has destroyed the first. */
    public manager: Machine,
    readonly nodes: readonly [Machine, Machine],
  ) {}

  static async make(grounds: Grounds): Promise<Installation> {
    const [manager, first, second] = await Promise.all([
      Machine.make('manager', '10.77.0.1', grounds.base),
      Machine.make('node-1', '10.77.0.11', grounds.base),
      Machine.make('node-2', '10.77.0.12', grounds.base),
    ]);
    return new Installation(grounds, manager, [first, second]);
  }

  package(...names: string[]): string[] {
    return this.grounds.packages.filter((file) => names.some((name) => file.includes(`/directorate-${name}_`)));
  }

  async logIn(password: string): Promise<void> {
    const line = `directorate --url https://${this.manager.address}:7443 --ca-file ${CA_FILE} login`;
    await this.manager.run(line, { stdin: `${password}\n` });
  }

  /** Waits until all nodes report to the manager. A director whose kernel has no IPVS shows as degraded. */
  async allBack(measure: Measure, after: string): Promise<void> {
    const names = this.nodes.map(({ name }) => name);
    const { ms } = await eventually(`all nodes are back after ${after}`, BACK_MS, async () => {
      const { items } = JSON.parse(await this.manager.run('directorate nodes list -o json')) as Nodes;
      const back = items.filter(({ status }) => ['up', 'degraded'].includes(status.state)).map(({ name }) => name);
      return names.every((name) => back.includes(name));
    });
    measure(`all nodes are back ${(ms / 1000).toFixed(0)} s after ${after}`);
  }

  /** Balances a virtual IP over both nodes, and waits until the node that is not a director has that address. */
  async balance(name: string, virtualIp: string): Promise<void> {
    const [, server] = this.nodes;
    await this.manager.run(`directorate addresses add ${virtualIp} --prefix-length 24`);
    await this.manager.run(`directorate services add ${name} tcp/${virtualIp}:80 --scheduler wlc`);
    for (const node of this.nodes) await this.manager.run(`directorate servers add ${name} --node ${node.name}`);
    await eventually(`${server.name} has ${virtualIp}`, 30_000, () => this.isReady(virtualIp));
  }

  async isReady(virtualIp: string): Promise<boolean> {
    return (await this.nodes[1].run('ip -brief address show dev lo')).includes(virtualIp);
  }
}

/** A chapter tests one stage in the life of an installation, such as an upgrade. */
export interface Chapter {
  readonly name: string;
  readonly about: string;
  /** True if the following chapters depend on this one. */
  readonly isGround?: boolean;
  /** The further chapters that must run before this one, also when it is named alone. */
  readonly buildsOn?: readonly Chapter[];
  /** True if the chapter needs a fresh installation, so it runs only when it is named. */
  readonly isByName?: boolean;
  run(installation: Installation, measure: Measure): Promise<void>;
}

/** Makes a chapter's `run` from steps. Each key says what its step proves, and is printed when the step has passed. */
export const runSteps =
  (steps: Readonly<Record<string, (installation: Installation) => Promise<void>>>): Chapter['run'] =>
  async (installation, measure) => {
    for (const [what, step] of Object.entries(steps)) {
      await step(installation);
      measure(what);
    }
  };
