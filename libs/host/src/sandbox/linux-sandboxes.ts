import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { setTimeout as sleep } from 'node:timers/promises';
import type { CommandRunner } from '../command/command-runner.js';
import { errorOutputOf } from '../command/command-failed.js';
import { atOnce } from '../files/at-once.js';
import { listBasicMounts, NodeView } from './node-view.js';
import { FILTER_ROW, renderRows } from './sandbox-description.js';

const BUBBLEWRAP = '/usr/bin/bwrap';
const TRIAL_MS = 60_000;
/** A little longer than the entry program waits before it kills a sandbox. */
const END_MS = 12_000;
const REMOVAL_MS = 600_000;
const POLL_MS = 100;

/** The node's side of the sandboxes whose files are in one directory. */
export interface SandboxPort {
  /** Returns why this node cannot sandbox, or null if it can. */
  findObstacle(): Promise<string | null>;
  /** Updates the sandboxes' copies of the node's files. Returns the text of the description that all sites share. */
  refreshNodeView(): Promise<string>;
  /** Ends the sandboxes whose home is below this directory, gracefully at first, and waits for that. */
  endBelow(store: string): Promise<void>;
  /** Removes the entry program, all descriptions and the OPcaches' files. Running sandboxes notice that, and end. */
  clear(scriptCacheDirectory: string): Promise<void>;
}

export class LinuxSandboxes implements SandboxPort {
  private readonly view: NodeView;

  constructor(
    private readonly commands: CommandRunner,
    private readonly directory: string,
  ) {
    this.view = new NodeView(directory);
  }

  async findObstacle(): Promise<string | null> {
    if (!existsSync(BUBBLEWRAP)) return 'bubblewrap is not installed: apt install bubblewrap';
    // A trial that fails on an overloaded node must not take the sandboxes away, so one success counts until a reboot.
    if (readOrEmpty(`${this.directory}/common`).startsWith('bubblewrap\t')) return null;
    const run = (args: string[]): ReturnType<CommandRunner['run']> =>
      this.commands.run({ program: BUBBLEWRAP, args, timeoutMs: TRIAL_MS });
    try {
      if (!(await run(['--help'])).stdout.includes('--bind-fd'))
        return 'bubblewrap is too old: apt install --only-upgrade bubblewrap';
      await run(['--unshare-pid', '--unshare-ipc', ...listBasicMounts().flat(), '/usr/bin/true']);
      return null;
    } catch (error) {
      return `bubblewrap cannot create a sandbox: ${errorOutputOf(error).replace(/^bwrap: /, '')}`;
    }
  }

  refreshNodeView(): Promise<string> {
    return atOnce(
      () =>
        renderRows([['bubblewrap', BUBBLEWRAP], ...this.view.refresh().map((option) => ['mount', ...option])]) +
        FILTER_ROW,
    );
  }

  async endBelow(store: string): Promise<void> {
    // The entry program has the home in its title.
    const isInStore = (pid: string): boolean =>
      readOrEmpty(`/proc/${pid}/cmdline`).startsWith(`directorate-sandbox ${store}/`);
    const listSandboxes = (): string[] => readdirSync('/proc').filter((name) => /^\d+$/.test(name) && isInStore(name));
    for (let waitedMs = 0; waitedMs < END_MS; waitedMs += POLL_MS) {
      const pids = listSandboxes();
      if (pids.length === 0) return;
      for (const pid of pids) await atOnce(() => process.kill(Number(pid), 'SIGALRM')).catch(() => undefined);
      await sleep(POLL_MS);
    }
  }

  async clear(scriptCacheDirectory: string): Promise<void> {
    await this.commands.run({
      program: 'rm',
      args: ['-rf', this.directory, scriptCacheDirectory],
      timeoutMs: REMOVAL_MS,
    });
  }
}

function readOrEmpty(path: string): string {
  try {
    return readFileSync(path, 'utf8');
  } catch {
    return '';
  }
}
