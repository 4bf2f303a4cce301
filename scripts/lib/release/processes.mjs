import { execFile, spawn } from 'node:child_process';
import { promisify } from 'node:util';
import { poll } from '#libs/testing';

export const PATH = '/usr/sbin:/usr/bin:/sbin:/bin';
const LIMIT_MS = 180_000;

/** Runs a program to its end and returns its output. */
export async function run([program, ...args], options = {}) {
  const { stdout } = await promisify(execFile)(program, args, { maxBuffer: 2 ** 26, ...options });
  return stdout;
}

/** Starts a program in the background. */
export function start([program, ...args], env) {
  const child = spawn(program, args, { env, stdio: ['ignore', 'inherit', 'inherit'] });
  const ended = new Promise((resolve) => child.once('exit', resolve));
  const stop = async () => {
    child.kill();
    await ended;
  };
  return { pid: child.pid, stop };
}

/** Polls until `probe` returns a truthy value, and returns it. A rejection counts as "not yet". */
export async function waitFor(what, probe) {
  console.log(`waiting for ${what}`);
  let cause;
  const tolerantProbe = async () => (await probe().catch((error) => void (cause = error))) || undefined;
  const found = await poll(tolerantProbe, { limitMs: LIMIT_MS, everyMs: 500 });
  if (found === null) throw new Error(`Timed out waiting for ${what}`, { cause });
  return found.value;
}
