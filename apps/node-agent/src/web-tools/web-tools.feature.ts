import { DATABASE_RUN_DIRECTORY, type MachineReport, WEB_TOOLS } from '#libs/contracts';
import { BackgroundProcesses } from '#libs/host';
import type { WebPlaces } from '#libs/sites';
import type { FeatureContext } from '../context.js';
import type { Feature } from '../feature.js';
import { listToolNeeds, TOOL_PROGRAMS } from './tool-programs.js';
import { WebToolsPart } from './web-tools.part.js';

/** Adminer and Roundcube. It declares no `programs`, because its part restarts them after a package update. */
export function webToolsFeature(context: FeatureContext, { places }: { readonly places: WebPlaces }) {
  const { host, directory, member, clock, random, bootId } = context;
  const part = new WebToolsPart({
    state: directory.pathOf('web-tools'),
    port: host.sites,
    places,
    databaseSockets: DATABASE_RUN_DIRECTORY,
    processes: new BackgroundProcesses(),
    member,
    clock,
    random,
    bootId,
    onChange: context.onService,
    effects: context.effects,
  });
  return {
    load: () => part.load(),
    parts: [part],
    packages: async ({ webTools }) => {
      if (webTools === undefined) return {};
      const php = [...(await host.sites.programs()).phpFpm.keys()].at(-1);
      const used = WEB_TOOLS.filter((name) => webTools[name] !== undefined);
      return Object.fromEntries(used.flatMap((name) => Object.entries(listToolNeeds(TOOL_PROGRAMS[name], php))));
    },
    // These clean up the database of Debian's own configuration, and fail because there is none.
    unwantedUnits: {
      'roundcube-core': ['cleandb', 'gc'].flatMap((job) => [`roundcube-${job}.timer`, `roundcube-${job}.service`]),
    },
    report: (): Pick<MachineReport, 'webTools'> => (part.observed.length === 0 ? {} : { webTools: part.observed }),
  } satisfies Feature;
}
