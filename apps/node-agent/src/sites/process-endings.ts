import { z } from 'zod';
import type { ServedSite } from '#libs/contracts';
import type { ProcessGeneration, SitePort } from '#libs/host';
import { PHP_GRACE_SECONDS } from '#libs/sites';
import type { Clock } from '../shared/clock.js';
import type { StateDirectory } from '../shared/state-directory.js';
import { until } from '../shared/until.js';

const FILE = 'ended-processes.json';
const timesById = z.record(z.string(), z.string());
const AFTER_KILL_SECONDS = 2;

/** Ends the noted processes, and returns why a site still has some, by its id. */
type FinishEnding = (areSandboxed: boolean) => Promise<ReadonlyMap<string, string>>;

/**
 * Ends all processes of a site when its `processesEndedAt` changes: PHP and what it has started, cron runs, shells and
 * uploads. The handled times are on disk, so a node that was cut off catches up, and a restarted agent ends nothing.
 */
export class ProcessEndings {
  private handled: Record<string, string> | undefined;

  constructor(
    private readonly port: Pick<SitePort, 'findProcessGeneration'>,
    private readonly directory: StateDirectory,
    private readonly clock: Clock,
  ) {}

  /** Call this before the sites' PHP is replaced, and its result afterwards, so that the new PHP is left alone. */
  async begin(served: readonly ServedSite[]): Promise<FinishEnding> {
    const handled = (this.handled ??= timesById.parse(JSON.parse((await this.directory.read(FILE)) ?? '{}')));
    const due = served.filter(({ id, processesEndedAt: at }) => at !== undefined && at !== handled[id]);
    if (due.length === 0) return () => Promise.resolve(new Map());
    const former = await this.find(due);
    return async (areSandboxed) => {
      former.letPhpEnd();
      await until(() => Promise.resolve(!former.hasPhp()), PHP_GRACE_SECONDS, this.clock);
      // A stopped site needs no process at all. Without sandboxes, the children of the former ones look like any other.
      const swept = due.filter(({ state }) => state !== 'active' || !areSandboxed);
      const leftUids = await this.kill(former, swept);
      this.handled = Object.fromEntries(served.flatMap(({ id, processesEndedAt: at }) => (at ? [[id, at]] : [])));
      await this.directory.write(FILE, JSON.stringify(this.handled));
      const stuck = due.filter(({ uid }) => leftUids.has(uid));
      return new Map(stuck.map(({ id }) => [id, 'one of its processes was killed, but has not exited yet']));
    };
  }

  private find(sites: readonly ServedSite[]): Promise<ProcessGeneration> {
    return this.port.findProcessGeneration(new Set(sites.map(({ uid }) => uid)));
  }

  private async kill(former: ProcessGeneration, swept: readonly ServedSite[]): Promise<ReadonlySet<number>> {
    let leftUids: ReadonlySet<number> = new Set();
    const killAgain = async (): Promise<boolean> => {
      const generations = swept.length === 0 ? [former] : [former, await this.find(swept)];
      leftUids = new Set(generations.flatMap((generation) => [...generation.listLivingUids()]));
      for (const generation of generations) generation.kill();
      return leftUids.size === 0;
    };
    await until(killAgain, AFTER_KILL_SECONDS, this.clock);
    return leftUids;
  }
}
