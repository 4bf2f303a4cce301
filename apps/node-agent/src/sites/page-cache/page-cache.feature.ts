import type { SitesSection } from '#libs/contracts';
import type { CommandLine } from '#libs/host';
import { WEB_CACHE_DIRECTORY, WEB_RUN_DIRECTORY } from '#libs/sites';
import type { FeatureContext } from '../../context.js';
import type { Feature } from '../../feature.js';
import type { MachinePart } from '../../machine-state/part.js';
import type { StoreStates } from '../../storage/store-states.js';
import { PageCachePart } from './page-cache.part.js';
import { WordpressPlugins } from './wordpress-plugins.js';

/** The purges of the page cache, and its plugin for WordPress. The cache itself is part of the front nginx. */
export function pageCacheFeature(
  { host, member, clock, log }: FeatureContext,
  stores: StoreStates,
  sites: {
    readonly isServing: () => Promise<boolean>;
    readonly inSandbox: (user: string, command: CommandLine) => CommandLine;
  },
) {
  const { commands } = host;
  const places = { run: WEB_RUN_DIRECTORY, cache: WEB_CACHE_DIRECTORY };
  const part = new PageCachePart({ ...sites, places, port: host.sites, commands, stores, member, clock, log });
  /** The sites whose sandboxes are ready. */
  let applied: SitesSection | undefined;
  const plugins = new WordpressPlugins({ ...sites, sites: () => applied?.served ?? [], commands, stores, clock, log });
  const pluginsPart: MachinePart = {
    id: 'page-cache-plugins',
    name: 'plugins of the page cache',
    reconcile: (document) => {
      const former = applied;
      applied = document?.sections?.sites;
      if (applied !== former) void plugins.wake();
      return Promise.resolve({ aim: '', steps: [], failures: [] });
    },
  };
  return {
    load: () => part.load(),
    start: { duringApply: () => part.start(), afterApply: () => plugins.start() },
    stop: { whileListening: () => part.stop(), loops: () => plugins.stop() },
    parts: [part],
    lateParts: [pluginsPart],
    exports: { listPurges: (cursor: string) => part.listPurges(cursor) },
  } satisfies Feature;
}
