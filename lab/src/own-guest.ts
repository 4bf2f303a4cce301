import { LabError } from './errors.js';
import { bootGuest, type GuestPlan } from './guest-side.js';
import { ownGuestScript } from './host/network-script.js';
import type { MachineLayout } from './machines/layout.js';
import { BUSYBOX } from './machines/namespace-exec.js';
import { mustRun, Runner } from './programs/runner.js';
import type { Guest } from './qemu/guest.js';
import type { ExecOptions, ExecResult, LabMachine, LabProcess, MachineSpec, SpawnOptions } from './types.js';

/** A machine that is a whole guest. It runs in the initial namespaces of its own kernel, and can lose power. */
export class OwnGuest implements LabMachine {
  readonly name: string;
  readonly spec: MachineSpec;
  readonly placement = 'own-guest';
  readonly namespace = '';
  readonly isOnHost = false;
  private guest: Guest | undefined;

  constructor(
    private readonly plan: GuestPlan,
    private readonly layout: MachineLayout,
  ) {
    this.spec = layout.spec;
    this.name = layout.spec.name;
  }

  async powerOn(): Promise<void> {
    const { plan, layout } = this;
    this.guest = await bootGuest(plan, layout);
    await mustRun(this, [BUSYBOX, 'sh'], {
      stdin: ownGuestScript(layout, plan.layout.machines.indexOf(layout)),
      timeoutMs: 120_000,
    });
  }

  /** Powers the guest off. This also stops its kernel, so data that was not yet written to disk is lost. */
  async killAll(): Promise<void> {
    await this.guest?.powerOff();
    this.guest = undefined;
  }

  async exec(argv: readonly string[], options?: ExecOptions): Promise<ExecResult> {
    return this.runner().exec(argv, options);
  }

  async spawn(argv: readonly string[], options?: SpawnOptions): Promise<LabProcess> {
    return this.runner().spawn(argv, options);
  }

  argvInside(argv: readonly string[], cwd?: string): string[] {
    return cwd === undefined ? [...argv] : ['env', '-C', cwd, ...argv];
  }

  async countInstructions(): Promise<number> {
    if (this.spec.countsInstructions !== true)
      throw new LabError('lab-bad-option', `${this.name} needs the option countsInstructions.`);
    return this.runningGuest().monitor.countInstructions();
  }

  private runner(): Runner {
    return new Runner(this.runningGuest().channel);
  }

  private runningGuest(): Guest {
    if (this.guest === undefined) throw new LabError('lab-guest-gone', `${this.name} has no power.`);
    return this.guest;
  }
}
