import { spawn, type ChildProcess } from 'node:child_process';
import { once } from 'node:events';
import { readFile } from 'node:fs/promises';
import { Duplex } from 'node:stream';
import { setTimeout as sleep } from 'node:timers/promises';
import { LabError } from '../errors.js';
import { tiedToOwner } from '../machines/namespace-exec.js';
import { measureStallMs, sampleBoot } from './boot-progress.js';
import { GuestChannel } from './guest-channel.js';
import { Monitor } from './monitor.js';
import type { ReadyMessage } from '../wire/messages.js';

/** QEMU's first free file descriptor after its standard streams. It carries the control channel. */
export const CONTROL_FD = 3;
export const MONITOR_FD = 4;
const SAMPLE_EVERY_MS = 1000;

export interface GuestLaunch {
  /** QEMU's argv; it finds the control channel's socket at `CONTROL_FD`, and its monitor's at `MONITOR_FD`. */
  readonly argv: readonly string[];
  readonly consoleLog: string;
  /** How long the guest may boot without any sign of progress. The boot as a whole has no limit. */
  readonly stallLimitMs: number;
  readonly signal?: AbortSignal | undefined;
}

/** A running QEMU whose guest answers on its control channel. */
export class Guest {
  private constructor(
    private readonly qemu: ChildProcess,
    readonly channel: GuestChannel,
    readonly monitor: Monitor,
    readonly ready: ReadyMessage,
  ) {}

  static async boot(launch: GuestLaunch): Promise<Guest> {
    const [program = '', ...args] = tiedToOwner(launch.argv);
    // QEMU spends a fifth of its time on misses in its table of translated code. Huge pages reduce them.
    const env = { ...process.env, GLIBC_TUNABLES: 'glibc.malloc.hugetlb=1' };
    const qemu = spawn(program, args, { env, detached: true, stdio: ['ignore', 'pipe', 'pipe', 'pipe', 'pipe'] });
    const said: Buffer[] = [];
    for (const stream of [qemu.stdout, qemu.stderr]) stream?.on('data', (chunk: Buffer) => said.push(chunk));
    const [control, monitorSocket] = [qemu.stdio[CONTROL_FD], qemu.stdio[MONITOR_FD]];
    if (!(control instanceof Duplex && monitorSocket instanceof Duplex))
      throw new Error('The control channel and the monitor each need a socket pair.');
    const monitor = new Monitor(monitorSocket);
    const channel = new GuestChannel(control);
    qemu.once('error', (cause) => channel.fail(new LabError('lab-boot-failed', cause.message, { cause })));
    qemu.once('exit', () => channel.fail(new LabError('lab-guest-gone', 'QEMU has ended, and the guest with it.')));
    try {
      const ready = await answered(channel, qemu.pid ?? 0, launch);
      return new Guest(qemu, channel, monitor, ready);
    } catch (cause) {
      await endProcess(qemu);
      if (cause instanceof LabError && cause.code === 'lab-aborted') throw cause;
      const reason = await bootFailure(launch.consoleLog, said, cause);
      throw new LabError('lab-boot-failed', `The guest did not start: ${reason}`, { cause });
    }
  }

  /** Switches the guest off, as a power cut would. */
  async powerOff(): Promise<void> {
    this.channel.fail(new LabError('lab-guest-gone', 'The lab is being taken down.'));
    await endProcess(this.qemu);
  }
}

async function failWhenStalled(pid: number, launch: GuestLaunch, signal: AbortSignal): Promise<never> {
  let lastProgress = await sampleBoot(pid, launch.consoleLog);
  for (;;) {
    await sleep(SAMPLE_EVERY_MS, undefined, { signal });
    const sample = await sampleBoot(pid, launch.consoleLog);
    const stallMs = measureStallMs(lastProgress, sample);
    if (stallMs === null) lastProgress = sample;
    else if (stallMs >= launch.stallLimitMs)
      throw new LabError('lab-boot-failed', `it made no progress for ${launch.stallLimitMs / 1000} s.`);
  }
}

async function answered(channel: GuestChannel, pid: number, launch: GuestLaunch): Promise<ReadyMessage> {
  const stop = new AbortController();
  const late = failWhenStalled(pid, launch, stop.signal);
  const aborted = new Promise<never>((_resolve, reject) => {
    const onAbort = () => reject(new LabError('lab-aborted', 'The lab was stopped while its guest was starting.'));
    launch.signal?.addEventListener('abort', onAbort, { signal: stop.signal });
    if (launch.signal?.aborted) onAbort();
  });
  late.catch(() => undefined);
  try {
    return await Promise.race([channel.ready, late, aborted]);
  } finally {
    stop.abort();
  }
}

async function endProcess(child: ChildProcess): Promise<void> {
  if (child.pid === undefined || child.exitCode !== null || child.signalCode !== null) return;
  const exited = once(child, 'exit');
  child.kill('SIGKILL');
  await exited;
}

async function bootFailure(consoleLog: string, said: readonly Buffer[], cause: unknown): Promise<string> {
  const consoleText = await readFile(consoleLog, 'utf8').catch(() => '');
  const lastLines = (Buffer.concat(said).toString('utf8') + consoleText).trim().split('\n').slice(-5).join(' | ');
  return `${cause instanceof Error ? cause.message : String(cause)} ${lastLines}`.trim();
}
