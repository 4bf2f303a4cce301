import { type ChildProcess, execFile, spawn } from 'node:child_process';
import { existsSync } from 'node:fs';
import { mkdir, readdir, rm } from 'node:fs/promises';
import { join } from 'node:path';
import { createInterface } from 'node:readline';
import { promisify } from 'node:util';
import { cleanUpLeftovers } from '../../../lab/src/index.js';
import type { ClusterPlace } from '../support/cluster.js';
import { eventually, expect, expectEqual } from '../../../lab/src/checks/expect.js';

const PORT = '18080';
export const ORIGIN = `http://127.0.0.1:${PORT}`;
const LIMIT_MS = 900_000;

/** Runs `npm start` as a user would, with its own state directory. */
export class Demonstration {
  readonly stateDir: string;
  #child: ChildProcess | null = null;
  #output = '';

  constructor(private readonly place: ClusterPlace) {
    this.stateDir = join(place.stateDir, 'd', 'state');
  }

  /** Removes the state of earlier starts. The parent directory is closed to other users, like root's home. */
  async clear(): Promise<void> {
    for (const variant of ['.', 'wordpress', 'nfs', 'pairs'])
      await cleanUpLeftovers(join(this.stateDir, variant, 'lab'));
    await rm(this.stateDir, { recursive: true, force: true });
    await mkdir(join(this.stateDir, '..'), { recursive: true, mode: 0o700 });
    await mkdir(this.stateDir);
    const kernel = join(this.place.stateDir, '..', 'kernel');
    if (existsSync(kernel)) await promisify(execFile)('cp', ['-al', kernel, this.stateDir]);
  }

  async start(...flags: string[]): Promise<void> {
    await this.end('SIGINT');
    this.#output = '';
    const child = spawn(process.execPath, [join(this.place.projectDir, 'scripts/start.mjs'), ...flags], {
      env: { ...process.env, DIRECTORATE_STATE: this.stateDir, DIRECTORATE_PORT: PORT },
      stdio: ['ignore', 'pipe', 'inherit'],
    });
    this.#child = child;
    child.once('close', () => (this.#child = null));
    createInterface(child.stdout).on('line', (line) => {
      this.#output += `${line}\n`;
      this.place.say(`    | ${line}`);
    });
  }

  /** Waits until the demo prints a match, and returns the pattern's first group. */
  async says(pattern: RegExp): Promise<string> {
    const isDecided = (): boolean =>
      this.#child === null || pattern.test(this.#output) || this.#output.includes('Press Ctrl-C to stop the demo');
    await eventually(`it to say ${pattern.source}`, LIMIT_MS, () => Promise.resolve(isDecided()));
    const found = pattern.exec(this.#output);
    expect(found !== null, `it did not say ${pattern.source}`);
    return found[1] ?? '';
  }

  /** Returns the demo's exit status. */
  async end(signal?: NodeJS.Signals): Promise<number | null> {
    const child = this.#child;
    if (signal !== undefined) child?.kill(signal);
    await eventually('it to end', LIMIT_MS, () => Promise.resolve(this.#child === null));
    return child?.exitCode ?? null;
  }

  /** Checks that the demo exits with 0 and leaves no machine behind. */
  async finish(signal?: NodeJS.Signals): Promise<void> {
    expectEqual(await this.end(signal), 0, 'its exit status');
    const namespaces = await readdir('/run/netns').catch(() => []);
    expectEqual(
      namespaces.filter((name) => name.startsWith('dlab-')),
      [],
      'the machines that are left',
    );
  }
}
