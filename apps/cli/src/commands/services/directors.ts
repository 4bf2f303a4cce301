import type { Command } from 'commander';
import { unwrap, type Schemas } from '#libs/api-client';
import type { SessionOf } from '../../cli.js';
import type { Column } from '../../output/table.js';
import { nodeIdOf } from '../nodes/nodes.js';

type View = Schemas['FailoverView'];
type Row = Schemas['FailoverDirectorView'] & { readonly addresses: readonly string[] };

const SHOWN = 3;
const COLUMNS: readonly Column<Row>[] = [
  {
    heading: 'VIRTUAL IPS',
    cell: ({ addresses }) =>
      addresses.length > SHOWN
        ? `${addresses.slice(0, SHOWN).join(', ')} and ${addresses.length - SHOWN} more`
        : addresses.join(', '),
  },
  { heading: 'DIRECTOR', cell: ({ name }) => name },
  { heading: 'HAS THEM', cell: ({ isCarrier }) => (isCarrier ? 'yes' : 'no') },
  { heading: 'SINCE', cell: ({ since }) => since },
  { heading: 'READY', cell: ({ isReady }) => (isReady ? 'yes' : 'no') },
  { heading: 'WHY NOT', cell: ({ reason }) => reason },
  { heading: 'IN SYNC', cell: ({ isInSync }) => isInSync ?? 'unknown' },
];

const rowsOf = ({ groups }: View): Row[] =>
  groups.flatMap(({ addresses, directors }) => directors.map((director) => ({ ...director, addresses })));

/** `directors list | handover | drill`: who has the virtual IPs that directors take over from each other. */
export function addDirectors(program: Command, sessionOf: SessionOf): void {
  const noun = program
    .command('directors')
    .description('which director has which virtual IPs, and who would take over');

  noun
    .command('list')
    .aliases(['show', 'status'])
    .description('show who has the virtual IPs, since when, and who would take them over now')
    .action(async (_options: unknown, command: Command) => {
      const session = sessionOf(command);
      const { body } = unwrap(await session.api.GET('/api/v1/failover'));
      session.printer.table(body, rowsOf(body), COLUMNS);
    });

  noun
    .command('drill')
    .description('send the virtual IPs of each director to another one and back')
    .action(async (_options: unknown, command: Command) => {
      const session = sessionOf(command);
      const { body } = unwrap(await session.api.POST('/api/v1/redundancy/director-drill'));
      session.printer.table(body, rowsOf(body), COLUMNS);
    });

  noun
    .command('handover <node>')
    .description('give the virtual IPs of a director to another one; open connections live on')
    .action(async (node: string, _options: unknown, command: Command) => {
      const session = sessionOf(command);
      const params = { path: { id: await nodeIdOf(session, node) } };
      const { body } = unwrap(await session.api.POST('/api/v1/nodes/{id}/hand-over', { params }));
      session.printer.table(body, rowsOf(body), COLUMNS);
    });
}
