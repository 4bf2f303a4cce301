import type { ServedSite } from '#libs/contracts';
import { type CommandLine, type CommandRunner, embedFile, errorOutputOf } from '#libs/host';
import type { Clock } from '../../shared/clock.js';
import type { Log } from '../../shared/log.js';
import { servesCachedPages } from '../../shared/site-states.js';
import { WakeableLoop } from '../../shared/wakeable-loop.js';
import type { StoreStates } from '../../storage/store-states.js';

export interface WordpressPluginsOptions {
  readonly sites: () => readonly ServedSite[];
  readonly inSandbox: (user: string, command: CommandLine) => CommandLine;
  readonly commands: CommandRunner;
  readonly stores: StoreStates;
  readonly clock: Clock;
  readonly log: Log;
}

const PLUGIN = embedFile(import.meta.url, './wordpress-plugin.php');
const PLACE_SCRIPT = embedFile(import.meta.url, './place-plugin.pl');
const TIMEOUT_MS = 30_000;
/** An owner may upload a WordPress at any time. */
const RECHECK_MS = 3_600_000;
const RETRY_MS = 60_000;
const INTERVAL_MS = 60_000;

/** Gives each WordPress with a page cache the plugin that allows its pages to be stored, and that purges them. */
export class WordpressPlugins {
  private readonly loop: WakeableLoop;
  /** What each site was like at its last check, and when the next is due, by site id. */
  private checked = new Map<string, { readonly state: string; readonly dueMs: number }>();

  constructor(private readonly options: WordpressPluginsOptions) {
    const { clock, log } = options;
    const work = (): Promise<void> => this.placeDue();
    this.loop = new WakeableLoop({ name: 'placing WordPress plugins', intervalMs: INTERVAL_MS, clock, log, work });
  }

  start(): void {
    this.loop.start();
  }

  /** Resolves when all sites have been checked. */
  wake(): Promise<void> {
    return this.loop.wake();
  }

  /** Does not wait for a check in progress, whose store may hang. */
  stop(): void {
    void this.loop.stop();
  }

  private async placeDue(): Promise<void> {
    const { sites, stores, clock } = this.options;
    const cached = sites().filter(servesCachedPages);
    const ids = new Set(cached.map(({ id }) => id));
    this.checked = new Map([...this.checked].filter(([id]) => ids.has(id)));
    for (const site of cached) {
      // The manager purges a site after each installation, import and restore.
      const state = `${site.pagesPurgedAt ?? ''} ${site.documentRoot ?? ''}`;
      const last = this.checked.get(site.id);
      if (last?.state === state && clock.monotonicMs() < last.dueMs) continue;
      // The site may have been paused for a move since this loop began.
      const isActive = sites().some(({ id, state: now }) => id === site.id && now === 'active');
      if (!isActive || stores.troubleWith(site.store) !== null) continue;
      const afterMs = (await this.place(site)) ? RECHECK_MS : RETRY_MS;
      this.checked.set(site.id, { state, dueMs: clock.monotonicMs() + afterMs });
    }
  }

  private async place({ user, documentRoot = '' }: ServedSite): Promise<boolean> {
    const { inSandbox, commands, log } = this.options;
    const command = inSandbox(user, { program: '/usr/bin/perl', args: ['-e', PLACE_SCRIPT, `html/${documentRoot}`] });
    try {
      await commands.run({ ...command, stdin: PLUGIN, timeoutMs: TIMEOUT_MS });
      return true;
    } catch (error) {
      log.warn('cannot give a site the plugin of the page cache', { site: user, error: errorOutputOf(error) });
      return false;
    }
  }
}
