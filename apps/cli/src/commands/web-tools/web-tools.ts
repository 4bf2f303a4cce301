import type { Command } from 'commander';
import { unwrap } from '#libs/api-client';
import { kindOf } from '#libs/kinds';
import type { SessionOf } from '../../session.js';
import { KindRequests } from '../../kinds/kind-requests.js';
import { safeText } from '../../output/table.js';

/** Adds `databases open`. */
export function addOpenDatabase(databases: Command, sessionOf: SessionOf): void {
  databases
    .command('open <site> <name>')
    .description('print a link that opens the database in Adminer; it works once, within a minute')
    .action(async (site: string, name: string, _options: unknown, command: Command) => {
      const session = sessionOf(command);
      const params = { path: { id: await new KindRequests(session, kindOf('database'), site).findId(name) } };
      const link = unwrap(await session.api.POST('/api/v1/databases/{id}/link', { params })).body;
      session.printer.text(link.url, link);
    });
}

/** Adds `service-domains tools`. */
export function addToolStatus(serviceDomains: Command, sessionOf: SessionOf): void {
  serviceDomains
    .command('tools')
    .description('show whether Adminer and webmail run, and what they lack')
    .action(async (_options: unknown, command: Command) => {
      const session = sessionOf(command);
      const tools = unwrap(await session.api.GET('/api/v1/web-tools')).body;
      const lines = Object.entries(tools).map(([name, { url, obstacle }]) =>
        safeText(`${name}: ${obstacle ?? `runs at ${url}`}`),
      );
      session.printer.text(lines.join('\n'), tools);
    });
}
