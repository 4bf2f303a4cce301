import { mkdir } from 'node:fs/promises';
import { join, resolve } from 'node:path';
import { bootGuest, type GuestPlan, makeGuestNetwork } from '../guest-side.js';
import { OwnGuest } from '../own-guest.js';
import { networkScript } from '../host/network-script.js';
import { cachedGuestKernel, installGuestKernel, type GuestKernel } from '../kernel/guest-kernel.js';
import { hasNativeIpvs } from '../kernel/native.js';
import { layOut, type LabLayout } from '../machines/layout.js';
import { LocalPrograms } from '../programs/local-programs.js';
import { LabError } from '../errors.js';
import { mountPoints } from '../machines/mounts.js';
import { BUSYBOX, NETNS_FOLDER } from '../machines/namespace-exec.js';
import { checkMachine, checkRoot, guestMemoryMb } from './preflight.js';
import { identifyProcess } from '../programs/processes.js';
import type { Guest } from '../qemu/guest.js';
import { kvmWorks } from '../qemu/kvm-probe.js';
import { namespaceFolder, readBootId, writeRunRecord, type RunRecord } from './run-record.js';
import { mustRun, Runner } from '../programs/runner.js';
import { Steps } from './steps.js';
import { cleanUpLeftovers, cleanUpNamesakes, takeDown } from './teardown.js';
import type { LabKernelMode, LabOptions } from '../types.js';

const DEFAULT_NAME = 'dlab';

/** What exists once a lab is up. */
export interface RunningLab {
  readonly layout: LabLayout;
  readonly record: RunRecord;
  readonly stateDir: string;
  readonly guest: RunningGuest | undefined;
  readonly ownGuests: readonly OwnGuest[];
}

export interface RunningGuest {
  readonly guest: Guest;
  readonly mode: Exclude<LabKernelMode, 'native'>;
}

/** Creates the switch, the machines and, if the running kernel lacks IPVS, the guest. Rolls back if a step fails. */
export async function bringUp(options: LabOptions): Promise<RunningLab> {
  const steps = new Steps(options.onStep, options.signal);
  const stateDir = resolve(options.stateDir);
  const layout = layOut(options.name ?? DEFAULT_NAME, options.machines);
  checkRoot();
  const leftovers = await cleanUpLeftovers(stateDir);
  await cleanUpNamesakes([layout.switchNamespace]);
  const { needsGuest, cached } = await steps.run(
    'Check this host',
    () => lookAtMachine(options, stateDir, layout),
    (found) =>
      `${found.needsGuest ? 'a virtual machine will provide IPVS' : 'no guest is needed'}${leftovers ? '; removed an earlier run' : ''}`,
  );
  const record = await recordRun(stateDir, layout);
  try {
    const own = layout.machines.filter(({ spec }) => spec.placement === 'own-guest');
    const kernel =
      needsGuest || own.length > 0 ? (cached ?? (await installKernel(steps, kernelDirOf(options)))) : undefined;
    const script = networkScript(layout, {
      machines: layout.machines.filter(({ spec }) => !needsGuest || spec.placement !== 'guest'),
      namespaceFolder: namespaceFolder(stateDir),
      switchNamespace: layout.switchNamespace,
      uplink: needsGuest ? 'tap' : 'none',
    });
    await steps.run('Create the switch and the machines on this host', () =>
      mustRun(localRunner(), [BUSYBOX, 'sh'], { stdin: script }),
    );
    const plan = kernel && (await planGuests(options, steps, stateDir, layout, kernel));
    const guest = plan && needsGuest ? await startGuest(steps, plan) : undefined;
    const ownGuests = plan ? own.map((machine) => new OwnGuest(plan, machine)) : [];
    await Promise.all(ownGuests.map((one) => steps.run(`Boot ${one.name}`, () => one.powerOn())));
    return { layout, record, stateDir, guest, ownGuests };
  } catch (error) {
    // Anything that cannot be removed now stays in the run record, and the next start removes it.
    await takeDown(stateDir, record).catch(() => undefined);
    throw error;
  }
}

async function lookAtMachine(
  options: LabOptions,
  stateDir: string,
  layout: LabLayout,
): Promise<{ needsGuest: boolean; cached: GuestKernel | undefined }> {
  const choice = options.kernel ?? 'auto';
  const isNative = choice !== 'guest' && (await hasNativeIpvs(localRunner()));
  if (choice === 'native' && !isNative) {
    throw new LabError(
      'lab-kernel-unavailable',
      'The running kernel has no ip_vs module; choose the guest kernel instead.',
    );
  }
  const needsGuest = !isNative && layout.machines.some(({ spec }) => spec.placement === 'guest');
  const cached = await cachedGuestKernel(kernelDirOf(options));
  const needsQemu = needsGuest || layout.machines.some(({ spec }) => spec.placement === 'own-guest');
  await checkMachine({ stateDir, layout, needsGuest: needsQemu, needsDownload: cached === undefined });
  if (needsQemu) await guestMemoryMb(options.guestMemoryMb);
  return { needsGuest, cached };
}

async function recordRun(stateDir: string, layout: LabLayout): Promise<RunRecord> {
  const owner = await identifyProcess(process.pid);
  if (owner === undefined) throw new LabError('lab-unsupported-machine', 'The lab needs /proc.');
  const record: RunRecord = {
    owner,
    bootId: await readBootId(),
    namespaces: [layout.switchNamespace, ...layout.machines.map(({ namespace }) => namespace)],
    madeNetnsMount: !(await mountPoints()).includes(NETNS_FOLDER),
  };
  await mkdir(stateDir, { recursive: true });
  await writeRunRecord(stateDir, record);
  return record;
}

const kernelDirOf = ({ kernelDir, stateDir }: LabOptions): string => resolve(kernelDir ?? stateDir);

function installKernel(steps: Steps, kernelDir: string): Promise<GuestKernel> {
  return steps.run(
    "Download and unpack Debian's kernel",
    () => installGuestKernel(localRunner(), kernelDir),
    ({ release }) => release,
  );
}

async function planGuests(
  options: LabOptions,
  steps: Steps,
  stateDir: string,
  layout: LabLayout,
  kernel: GuestKernel,
): Promise<GuestPlan> {
  const hasKvm = await steps.run(
    'Try KVM',
    () => kvmWorks(localRunner(), kernel, stateDir),
    (works) => (works ? 'works' : 'does not work here; the guest is emulated'),
  );
  return {
    stateDir,
    layout,
    kernel,
    accelerator: hasKvm ? 'kvm' : 'tcg',
    memoryMb: await guestMemoryMb(options.guestMemoryMb),
    kernelArguments: options.guestKernelArguments,
    writablePaths: [join(stateDir, 'machines'), ...(options.writablePaths ?? []).map((path) => resolve(path))],
    signal: options.signal,
  };
}

async function startGuest(steps: Steps, plan: GuestPlan): Promise<RunningGuest> {
  const { layout, accelerator } = plan;
  const guest = await steps.run(
    'Boot the guest',
    () => bootGuest(plan),
    ({ ready }) => `Linux ${ready.kernelRelease}, ${plan.memoryMb} MiB`,
  );
  const machines = layout.machines.filter(({ spec }) => spec.placement === 'guest');
  await steps.run('Create the machines in the guest', () => makeGuestNetwork(guest, layout, machines));
  return { guest, mode: accelerator === 'kvm' ? 'guest-kvm' : 'guest-tcg' };
}

function localRunner(): Runner {
  return new Runner(new LocalPrograms());
}
