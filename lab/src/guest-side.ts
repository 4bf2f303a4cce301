import { mkdir, rm, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { ownTapName, tapName } from './host/ip-batch.js';
import { networkScript } from './host/network-script.js';
import type { GuestKernel } from './kernel/guest-kernel.js';
import { guestInitramfs } from './kernel/initramfs.js';
import type { LabLayout, MachineLayout } from './machines/layout.js';
import { argvInNetwork, BUSYBOX } from './machines/namespace-exec.js';
import { guestArgv, type Accelerator } from './qemu/arguments.js';
import { CONTROL_FD, Guest, MONITOR_FD } from './qemu/guest.js';
import { runFolder } from './run/run-record.js';
import { mustRun, Runner } from './programs/runner.js';

/** The directory inside the guest for the files that keep its machines' namespaces alive. */
export const GUEST_NAMESPACE_FOLDER = '/run/lab-namespaces';

const RUNNER_FILE = fileURLToPath(new URL('./guest/runner.js', import.meta.url));
const STALL_LIMIT_MS = 90_000;

export interface GuestPlan {
  readonly stateDir: string;
  readonly layout: LabLayout;
  readonly kernel: GuestKernel;
  readonly accelerator: Accelerator;
  readonly memoryMb: number;
  readonly kernelArguments: readonly string[] | undefined;
  readonly writablePaths: readonly string[];
  readonly signal: AbortSignal | undefined;
}

/**
 * Boots a guest that is connected to the switch's tap devices, and copies the host's time to it. `own` is set if the
 * guest is dedicated to that single machine.
 */
export async function bootGuest(plan: GuestPlan, own?: MachineLayout): Promise<Guest> {
  const prefix = own === undefined ? '' : `${own.spec.name}-`;
  for (const path of plan.writablePaths) await mkdir(path, { recursive: true });
  const writableShares = plan.writablePaths.map((path, index) => ({ tag: `writable${index}`, path }));
  const initramfs = join(runFolder(plan.stateDir), `${prefix}initramfs.cpio`);
  const archive = await guestInitramfs({
    kernelRelease: plan.kernel.release,
    modulesPath: plan.kernel.modulesPath,
    writableShares,
    runner: [process.execPath, RUNNER_FILE],
  });
  await writeFile(initramfs, archive);
  const consoleLog = join(plan.stateDir, `${prefix}guest-console.log`);
  await rm(consoleLog, { force: true });
  const { memoryMb, kernelArguments } = plan;
  const accelerator = own?.spec.countsInstructions === true ? 'icount' : plan.accelerator;
  const argv = guestArgv(
    { accelerator, kernelImage: plan.kernel.image, initramfs, memoryMb, kernelArguments },
    {
      writableShares,
      disk: own?.spec.disk?.file,
      taps:
        own?.nics.map((_nic, card) => ownTapName(plan.layout.machines.indexOf(own), card)) ??
        plan.layout.segments.map((_name, segment) => tapName(segment)),
      controlFd: CONTROL_FD,
      monitorFd: MONITOR_FD,
      consoleLog,
    },
  );
  const guest = await Guest.boot({
    argv: argvInNetwork(plan.layout.switchNamespace, argv),
    consoleLog,
    stallLimitMs: STALL_LIMIT_MS,
    signal: plan.signal,
  });
  await setClock(new Runner(guest.channel));
  return guest;
}

/** Makes the machines that live in the guest. */
export async function makeGuestNetwork(
  guest: Guest,
  layout: LabLayout,
  machines: readonly MachineLayout[],
): Promise<void> {
  const script = networkScript(layout, {
    machines,
    namespaceFolder: GUEST_NAMESPACE_FOLDER,
    switchNamespace: undefined,
    uplink: 'card',
  });
  await mustRun(new Runner(guest.channel), [BUSYBOX, 'sh'], { stdin: script });
}

/**
 * Sets the guest's clock, because its hardware clock has only whole seconds. The delay of the command that sets the
 * time is measured first and added.
 */
async function setClock(runner: Runner): Promise<void> {
  const startedAt = performance.now();
  await mustRun(runner, ['date', '--utc']);
  const halfMs = (performance.now() - startedAt) / 2;
  await mustRun(runner, ['date', '--utc', '--set', `@${(Date.now() + halfMs) / 1000}`]);
}
