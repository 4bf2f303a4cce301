import type { Command } from 'commander';
import { unwrap, type Schemas } from '#libs/api-client';
import type { SessionOf } from '../../session.js';
import type { Column } from '../../output/table.js';

const SCHEDULERS: readonly Column<Schemas['SchedulerView']>[] = [
  { heading: 'NAME', cell: ({ name }) => name },
  { heading: 'TITLE', cell: ({ title }) => title },
  { heading: 'AVAILABLE', cell: ({ available }) => available },
  { heading: 'BEST WHEN', cell: ({ bestWhen }) => bestWhen },
  { heading: 'BASED ON', cell: ({ looksAt }) => looksAt },
  { heading: 'FLAGS', cell: ({ flags }) => flags },
  { heading: 'ON FAILOVER', cell: ({ atTakeover }) => atTakeover },
];

const TEMPLATES: readonly Column<Schemas['ServiceTemplateView']>[] = [
  { heading: 'NAME', cell: ({ name }) => name },
  { heading: 'SERVICES', cell: ({ services }) => services.map(({ protocol, port }) => `${protocol} ${port}`) },
  { heading: 'REQUIRES', cell: ({ asks }) => asks },
  { heading: 'DESCRIPTION', cell: ({ description }) => description },
];

/** Adds `schedulers list`, `templates list` and `capabilities`. */
export function addCatalogue(program: Command, sessionOf: SessionOf): void {
  program
    .command('schedulers')
    .alias('scheduler')
    .description('list the load-balancing algorithms')
    .command('list', { isDefault: true })
    .description('list the schedulers and whether the directors support them')
    .action(async (_options: unknown, command: Command) => {
      const session = sessionOf(command);
      session.printer.list(unwrap(await session.api.GET('/api/v1/schedulers')).body, SCHEDULERS);
    });

  program
    .command('templates')
    .alias('template')
    .description('list the templates for common services')
    .command('list', { isDefault: true })
    .description('list the service templates')
    .action(async (_options: unknown, command: Command) => {
      const session = sessionOf(command);
      const { body } = unwrap(await session.api.GET('/api/v1/service-templates'));
      session.printer.table(body, body.items, TEMPLATES);
    });

  program
    .command('capabilities')
    .description("show the IPVS features that each director's kernel supports")
    .action(async (_options: unknown, command: Command) => {
      const session = sessionOf(command);
      const { body } = unwrap(await session.api.GET('/api/v1/capabilities'));
      session.printer.object(body, { directors: body.directors.map(summariseDirector) });
    });
}

function summariseDirector(director: Schemas['CapabilitiesView']['directors'][number]): object {
  return {
    ...director,
    schedulers: groupByAvailability(director.schedulers),
    tunnelTypes: groupByAvailability(director.tunnelTypes),
    persistenceEngines: groupByAvailability(director.persistenceEngines),
    kernelSettings: groupByAvailability(director.kernelSettings),
  };
}

/** Lists feature names under `available`, `missing` and `unknown`, omitting empty groups. */
function groupByAvailability(features: readonly { name: string; available: boolean | null }[]): object {
  const groups: Record<string, string[]> = {};
  for (const { name, available } of features) {
    (groups[available === null ? 'unknown' : available ? 'available' : 'missing'] ??= []).push(name);
  }
  return groups;
}
