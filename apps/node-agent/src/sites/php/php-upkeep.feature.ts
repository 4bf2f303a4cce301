import type { ServedSite } from '#libs/contracts';
import { scriptCacheDirectoryOf, type WebPlaces } from '#libs/sites';
import type { FeatureContext } from '../../context.js';
import type { Feature } from '../../feature.js';
import { WakeableLoop } from '../../shared/wakeable-loop.js';
import type { StoreStates } from '../../storage/store-states.js';
import { DiskGuard, type DiskGuardOptions } from '../disk/disk-guard.js';
import { phpLogDirectoryOf } from './php-pools.js';
import { ScriptCaches } from './script-caches.js';
import { SessionCleaner, type SessionCleanerOptions } from './session-cleaner.js';

const ROUND_MS = 60_000;

/** Removes the sites' expired sessions, and limits what their OPcaches and their requests keep on the node's disk. */
export function phpUpkeepFeature(
  { host, document, clock, log }: FeatureContext,
  stores: StoreStates,
  sites: Pick<SessionCleanerOptions, 'inSandbox' | 'onSessionFiles'> & {
    readonly places: WebPlaces;
    readonly nginx: Pick<DiskGuardOptions, 'directories' | 'listNginxPids'>;
  },
) {
  const { inSandbox, onSessionFiles, places } = sites;
  const common = { port: host.sites, commands: host.commands, log };
  const sessions = new SessionCleaner({ ...common, stores, inSandbox, onSessionFiles, clock });
  const caches = new ScriptCaches({
    ...common,
    directory: scriptCacheDirectoryOf(places),
    logDirectory: phpLogDirectoryOf(places),
  });
  let isStopping = false;
  const listSites = (): readonly ServedSite[] | undefined =>
    isStopping ? undefined : document()?.sections?.sites?.served;
  const createLoop = (
    name: string,
    work: (served: readonly ServedSite[]) => Promise<void>,
    intervalMs = () => ROUND_MS,
  ) =>
    new WakeableLoop({
      name,
      intervalMs,
      clock,
      log,
      work: async () => {
        const served = listSites();
        if (served !== undefined) await work(served);
      },
    });
  const trimming = createLoop('OPcache files', (served) => caches.trim(served));
  const onShrink = (): void => {
    caches.expectDeletedFiles();
    void trimming.wake();
  };
  const guard = new DiskGuard({ ...sites.nginx, commands: host.commands, onShrink });
  const loops = [
    createLoop('session cleanup', () => sessions.cleanDueSites(() => listSites() ?? [])),
    trimming,
    createLoop(
      'guarding the disk',
      () => guard.check(),
      () => guard.pauseMs,
    ),
  ];
  return {
    start: {
      afterApply: () => {
        for (const loop of loops) loop.start();
      },
    },
    stop: {
      // The agent does not wait for a round, which may be waiting for a store.
      loops: () => {
        isStopping = true;
        for (const loop of loops) void loop.stop();
      },
    },
  } satisfies Feature;
}
