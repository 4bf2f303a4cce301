import { release } from 'node:os';
import { bringUp, type RunningLab } from './run/bring-up.js';
import { LabError } from './errors.js';
import { GUEST_NAMESPACE_FOLDER } from './guest-side.js';
import { LocalPrograms } from './programs/local-programs.js';
import { Machine, type MachineHome } from './machines/machine.js';
import { tiedToOwner } from './machines/namespace-exec.js';
import type { OwnGuest } from './own-guest.js';
import { namespaceFolder } from './run/run-record.js';
import { Steps } from './run/steps.js';
import { takeDown } from './run/teardown.js';
import type { LabKernelMode, LabMachine, LabOptions } from './types.js';

/** A set of machines on one segment (or more), with a kernel that has IPVS. */
export class Lab {
  readonly kernel: LabKernelMode;
  /** The release of the kernel that runs IPVS. */
  readonly kernelRelease: string;
  readonly machines: readonly LabMachine[];
  private readonly steps: Steps;
  private takingDown: Promise<void> | undefined;

  private constructor(
    private readonly running: RunningLab,
    options: LabOptions,
  ) {
    const { guest, layout, stateDir } = running;
    this.steps = new Steps(options.onStep);
    this.kernel = guest?.mode ?? 'native';
    this.kernelRelease = guest?.guest.ready.kernelRelease ?? release();
    const host: MachineHome = {
      starter: new LocalPrograms(),
      namespaceFolder: namespaceFolder(stateDir),
      isHost: true,
      wrap: tiedToOwner,
    };
    const inGuest: MachineHome | undefined = guest && {
      starter: guest.guest.channel,
      namespaceFolder: GUEST_NAMESPACE_FOLDER,
      isHost: false,
      wrap: (argv) => argv,
    };
    this.machines = layout.machines.map(
      (machine) =>
        running.ownGuests.find(({ spec }) => spec === machine.spec) ??
        new Machine(machine, machine.spec.placement === 'guest' ? (inGuest ?? host) : host),
    );
  }

  /** Creates the machines. It checks the host before changing anything, and rolls back if a later step fails. */
  static async up(options: LabOptions): Promise<Lab> {
    return new Lab(await bringUp(options), options);
  }

  machine(name: string): LabMachine {
    const machine = this.machines.find((candidate) => candidate.name === name);
    if (machine === undefined) throw new LabError('lab-bad-option', `The lab has no machine ${name}.`);
    return machine;
  }

  /** Boots a machine that has its own guest again, after `killAll` has powered it off. */
  async powerOn(name: string): Promise<void> {
    await this.ownGuest(name).powerOn();
  }

  /** Returns how many instructions a machine has executed since its boot. Asking costs the machine none. */
  async countInstructions(name: string): Promise<number> {
    return this.ownGuest(name).countInstructions();
  }

  /** Removes everything except the files in the state directory. It is safe to call again. */
  down(): Promise<void> {
    this.takingDown ??= this.steps.run('Take the lab down', async () => {
      await this.running.guest?.guest.powerOff();
      await Promise.all(this.running.ownGuests.map((one) => one.killAll()));
      await takeDown(this.running.stateDir, this.running.record);
    });
    return this.takingDown;
  }

  private ownGuest(name: string): OwnGuest {
    const machine = this.running.ownGuests.find((one) => one.name === name);
    if (machine === undefined) throw new LabError('lab-bad-option', `${name} has no guest of its own.`);
    return machine;
  }
}
