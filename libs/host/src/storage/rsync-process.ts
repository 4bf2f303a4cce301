import { spawn } from 'node:child_process';
import { mkdtemp, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import type { Duplex } from 'node:stream';
import { messageOf } from '#libs/errors';
import { FIXED_PATH } from '../command/command-runner.js';
import { usualPriority } from '../processes/priority.js';
import { wrapCommand, type CommandLine, type RunAs } from '../processes/run-as.js';
import { signalGroup } from '../command/start-program.js';

/**
 * The command that rsync uses as its connection. It relays both directions through file descriptor 3, which this
 * process holds.
 */
const CONNECT = 'cat <&3 & exec cat >&3';
/** An rsync that receives writes almost nothing, so it notices a closed connection only if the whole relay ends. */
const CONNECT_TO_RECEIVE = 'exec 4<&0; cat <&4 >&3 & cat <&3; kill $! 2>/dev/null';
const SHOWN_OF_STDERR = 800;
export const AS_ROOT: RunAs = { deathSignal: 'KILL' };

export interface Ending {
  readonly code: number | null;
  readonly words: string;
}

export interface RsyncRun {
  readonly args: readonly string[];
  readonly input?: string;
  readonly runAs: RunAs;
  /** The connection to the other side's `serveRsync`. Null for a local copy. */
  readonly connection: Duplex | null;
  readonly isReceiver?: boolean;
  readonly signal: AbortSignal;
  readonly onOutput: (text: string) => void;
}

const commandFor = (args: readonly string[], runAs: RunAs): CommandLine =>
  wrapCommand({ program: 'rsync', args }, { ...runAs, prefix: [...usualPriority(), ...(runAs.prefix ?? [])] });

/** Runs the rsync(1) client. An abort kills it with its children, and throws once they have exited. */
export async function runRsync(run: RsyncRun): Promise<Ending> {
  const { args, input: text, runAs, connection, isReceiver = false, signal, onOutput } = run;
  signal.throwIfAborted();
  const line = commandFor(args, runAs);
  const child = spawn(line.program, line.args, {
    cwd: '/',
    detached: true,
    env: { PATH: FIXED_PATH, LC_ALL: 'C', RSYNC_CONNECT_PROG: isReceiver ? CONNECT_TO_RECEIVE : CONNECT },
    stdio: ['pipe', 'pipe', 'pipe', 'pipe'],
  });
  const [input, output, errors, way] = child.stdio as unknown as [Duplex, Duplex, Duplex, Duplex];
  const end = (): void => signalGroup(child, 'SIGKILL');
  signal.addEventListener('abort', end, { once: true });
  let words = '';
  errors.setEncoding('utf8').on('data', (more: string) => (words = (words + more).slice(-SHOWN_OF_STDERR)));
  output.setEncoding('utf8').on('data', onOutput);
  for (const stream of [input, way]) stream.on('error', () => undefined);
  input.end(text ?? '');
  if (connection === null) way.destroy();
  else {
    connection.pipe(way);
    // Keep the connection open, because a receiver still has to sync after rsync has finished.
    way.pipe(connection, { end: false });
    // Pass a closed connection on to rsync. Detecting a peer that just stops answering is up to the caller.
    connection.once('close', () => way.destroy());
  }
  const ending = await new Promise<Ending>((resolve) => {
    child.once('error', (error) => resolve({ code: null, words: messageOf(error) }));
    child.once('close', (code) => resolve({ code, words: words.trim() }));
  });
  signal.removeEventListener('abort', end);
  signal.throwIfAborted();
  return ending;
}

/** Runs an rsync daemon with this rsyncd.conf(5) for one connection, which it leaves open. */
export async function serveRsync(settings: string, connection: Duplex, runAs = AS_ROOT): Promise<void> {
  const place = await mkdtemp(join(tmpdir(), 'directorate-copy-'));
  try {
    const file = join(place, 'rsyncd.conf');
    await writeFile(file, settings, { mode: 0o600 });
    if (connection.destroyed) return;
    const line = commandFor([`--config=${file}`, '--server', '--daemon', '.'], runAs);
    const child = spawn(line.program, line.args, {
      cwd: '/',
      env: { PATH: FIXED_PATH, LC_ALL: 'C' },
      stdio: ['pipe', 'pipe', 'ignore'],
    });
    const ended = new Promise<void>((resolve) => {
      child.once('error', () => resolve()).once('close', () => resolve());
    });
    // A daemon that sends would otherwise wait forever for its output to be read.
    connection.once('close', () => [child.stdin, child.stdout].forEach((stream) => stream.destroy()));
    connection.pipe(child.stdin).on('error', () => undefined);
    child.stdout.pipe(connection, { end: false });
    await ended;
  } finally {
    await rm(place, { recursive: true, force: true });
  }
}
