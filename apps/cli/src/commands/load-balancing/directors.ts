import type { Command } from 'commander';
import { unwrap, type Schemas } from '#libs/api-client';
import type { SessionOf } from '../../session.js';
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
  { heading: 'ACTIVE', cell: ({ isCarrier }) => (isCarrier ? 'yes' : 'no') },
  { heading: 'SINCE', cell: ({ since }) => since },
  { heading: 'READY', cell: ({ isReady }) => (isReady ? 'yes' : 'no') },
  { heading: 'WHY NOT', cell: ({ reason }) => reason },
  { heading: 'IN SYNC', cell: ({ isInSync }) => isInSync ?? 'unknown' },
];

/** The manager answers only when an address provider has moved the addresses, too. */
const MOVE_TIMEOUT_MS = 15 * 60_000;

const rowsOf = ({ groups }: View): Row[] =>
  groups.flatMap(({ addresses, directors, addressFault }) =>
    directors.map((director) => {
      // A standby that would get the addresses without their clients is of no use.
      const isUseless = addressFault !== undefined && director.isReady && !director.isCarrier;
      return { ...director, addresses, ...(isUseless && { isReady: false, reason: addressFault }) };
    }),
  );

/** Adds `directors list | handover | drill`. */
export function addDirectors(program: Command, sessionOf: SessionOf): void {
  const noun = program.command('directors').description('inspect and switch over the virtual IPs of directors');

  noun
    .command('list')
    .aliases(['show', 'status'])
    .description('show which director holds which virtual IPs, and which directors could take over')
    .action(async (_options: unknown, command: Command) => {
      const session = sessionOf(command);
      const { body } = unwrap(await session.api.GET('/api/v1/failover'));
      session.printer.table(body, rowsOf(body), COLUMNS);
    });

  noun
    .command('drill')
    .description("test failover by moving each director's virtual IPs to another director and back")
    .action(async (_options: unknown, command: Command) => {
      const session = sessionOf(command);
      const { body } = unwrap(await session.withTimeout(MOVE_TIMEOUT_MS).POST('/api/v1/redundancy/director-drill'));
      session.printer.table(body, rowsOf(body), COLUMNS);
    });

  noun
    .command('handover <node>')
    .description("move a director's virtual IPs to another director, keeping open connections")
    .action(async (node: string, _options: unknown, command: Command) => {
      const session = sessionOf(command);
      const params = { path: { id: await nodeIdOf(session, node) } };
      const { body } = unwrap(
        await session.withTimeout(MOVE_TIMEOUT_MS).POST('/api/v1/nodes/{id}/hand-over', { params }),
      );
      session.printer.table(body, rowsOf(body), COLUMNS);
    });
}
