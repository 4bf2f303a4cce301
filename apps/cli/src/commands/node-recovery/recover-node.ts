import type { Command } from 'commander';
import { type Schemas, unwrap } from '#libs/api-client';
import { type ChangeOptions, changeQuery, idempotent, reportChange } from '../../change.js';
import { commaList } from '../../options.js';
import type { Column } from '../../output/table.js';
import type { Session, SessionOf } from '../../session.js';

const WAIT_SECONDS = 24 * 3600;

const COLUMNS: readonly Column<Schemas['RecoveryPartView']>[] = [
  { heading: 'KIND', cell: ({ kind }) => kind },
  { heading: 'NAME', cell: ({ name }) => name },
  { heading: 'PLAN', cell: ({ detail }) => detail },
];

/** Adds `nodes recover`. */
export function addRecoverNode(
  nodes: Command,
  sessionOf: SessionOf,
  nodeIdOf: (session: Session, name: string) => Promise<string>,
): void {
  nodes
    .command('recover <node>')
    .description('give a node the stores and services of removed nodes, and restore their data from the backups')
    .option('--day <day>', 'use no backup after this day, such as 2026-12-20')
    .option('--stores <names>', 'only these stores, also if the node has them already and lost their disk', commaList)
    .option('--database-services <names>', 'only these database services, also after a lost disk', commaList)
    .option('--mail', 'only the mail service, besides the named stores and database services')
    .option('--device <path>', 'an empty disk for the store (default: an image file)')
    .option('--accept-data-loss', 'put whatever cannot be restored into service empty')
    .option('--wait [seconds]', 'wait for the recovery to finish (default timeout: one day)')
    .option('--dry-run', 'show the plan without changing anything')
    .action(async (node: string, options: ChangeOptions & Schemas['RecoverNode'], command: Command) => {
      const session = sessionOf(command);
      const { printer } = session;
      const { wait = false, dryRun: _dryRun, ...request } = options;
      const params = { path: { id: await nodeIdOf(session, node) }, header: idempotent(), query: changeQuery(options) };
      const { body } = unwrap(await session.api.POST('/api/v1/nodes/{id}/recovery', { params, body: request }));
      const { parts = [], addedRoles = [], warnings = [], heldSiteCount = 0 } = body.object ?? {};
      if (body.operation === null) printer.table(body.object, parts, COLUMNS);
      if (parts.length === 0)
        printer.note('There is nothing to recover. Remove the lost nodes first, or name what was on a lost disk.');
      if (addedRoles.length > 0) printer.note(`New roles of ${node}: ${addedRoles.join(', ')}.`);
      if (heldSiteCount > 0) printer.note(`Sites that are unavailable until they are restored: ${heldSiteCount}.`);
      for (const warning of warnings) printer.note(warning);
      if (body.operation === null) printer.note('Nothing was changed.');
      else await reportChange(session, body, { wait: wait === true ? String(WAIT_SECONDS) : wait });
    });
}
