import { spawn } from 'node:child_process';
import { createWriteStream, mkdirSync } from 'node:fs';
import { dirname } from 'node:path';
import { Refusal } from './project.mjs';

const running = new Set();
let isEnding = false;
const KEPT_OUTPUT = 200_000;
const STOPPED = 'Stopped by a signal.';

/**
 * Runs a program in its own process group and keeps the end of its output. It never throws because of the exit status.
 * `show` receives each chunk of output as it arrives, and `signal` stops the program. After `endAll`, no new program is
 * started, and the promises of running programs reject.
 */
export function run(program, args, options = {}) {
  return new Promise((resolve, reject) => {
    if (isEnding) {
      reject(new Refusal(STOPPED));
      return;
    }
    const startedAt = Date.now();
    const child = spawn(program, args, {
      cwd: options.cwd,
      env: { ...process.env, ...options.env },
      stdio: ['ignore', 'pipe', 'pipe'],
      detached: true,
    });
    running.add(child);
    let log = null;
    if (options.logFile !== undefined) {
      mkdirSync(dirname(options.logFile), { recursive: true });
      log = createWriteStream(options.logFile);
    }
    let output = '';
    let isLate = false;
    const take = (chunk) => {
      output = (output + chunk).slice(-KEPT_OUTPUT);
      log?.write(chunk);
      options.show?.(String(chunk));
    };
    child.stdout.on('data', take);
    child.stderr.on('data', take);
    const stop = () => {
      endGroup(child, 'SIGTERM');
      setTimeout(() => endGroup(child, 'SIGKILL'), 10_000).unref();
    };
    options.signal?.addEventListener('abort', stop);
    const timer =
      options.timeoutMs === undefined
        ? undefined
        : setTimeout(() => {
            isLate = true;
            stop();
          }, options.timeoutMs);
    const finish = (status) => {
      clearTimeout(timer);
      options.signal?.removeEventListener('abort', stop);
      running.delete(child);
      log?.end();
      if (isEnding) {
        reject(new Refusal(STOPPED));
        return;
      }
      if (isLate) output += `\nIt was stopped after ${Math.round(options.timeoutMs / 1000)} s.`;
      resolve({ status: isLate ? 124 : status, output, seconds: (Date.now() - startedAt) / 1000 });
    };
    child.once('error', (error) => {
      take(`${program}: ${error.message}\n`);
      finish(127);
    });
    child.once('close', (code) => finish(code ?? 1));
  });
}

/** Runs a program in a directory, and refuses with the end of its output if it fails. */
export async function mustRun(program, args, cwd) {
  const { status, output } = await run(program, args, { cwd, timeoutMs: 600_000 });
  if (status !== 0) throw new Refusal(`${program} ${args.join(' ')} failed:\n${tail(output)}`);
}

/** Stops every program that `run` started, and prevents new ones from starting. */
export function endAll(signal = 'SIGTERM') {
  isEnding = true;
  for (const child of running) endGroup(child, signal);
}

function endGroup(child, signal) {
  try {
    process.kill(-child.pid, signal);
  } catch {
    // The program has already exited.
  }
}

/** The last lines of an output, for a message. */
export function tail(output, lines = 15) {
  return output.trimEnd().split('\n').slice(-lines).join('\n');
}
