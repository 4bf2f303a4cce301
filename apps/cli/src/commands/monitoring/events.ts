import { Option, type Command } from 'commander';
import { unwrap, type Schemas } from '#libs/api-client';
import { UsageError } from '../../exit-codes.js';
import { listAll } from '../../lookup.js';
import { wholeNumber } from '../../options.js';
import type { Column } from '../../output/table.js';
import type { Session, SessionOf } from '../../session.js';
import { addEventsFollow } from './events-follow.js';

type Event = Schemas['EventView'];

const COLUMNS: readonly Column<Event>[] = [
  { heading: 'AT', cell: ({ at }) => at },
  { heading: 'SEVERITY', cell: ({ severity }) => severity },
  { heading: 'TYPE', cell: ({ type }) => type },
  { heading: 'SUBJECT', cell: ({ subject }) => subject.name },
  { heading: 'MESSAGE', cell: ({ message }) => message },
];
const DEFAULT_LIMIT = 50;
const POLL_MS = 1_000;

interface ListEventsOptions {
  readonly limit: number;
  readonly since?: string;
  readonly type?: Schemas['EventType'];
  readonly severity?: Schemas['EventSeverity'];
  readonly follow?: boolean;
  readonly brief?: boolean;
}

/** Adds `events list | follow`. */
export function addEvents(program: Command, sessionOf: SessionOf): void {
  const noun = program.command('events').description('list and stream cluster events');
  addEventsFollow(noun, sessionOf);

  noun
    .command('list')
    .description('list events, newest first')
    .option('--limit <count>', 'maximum number of results', wholeNumber, DEFAULT_LIMIT)
    .option('--since <id-or-time>', 'list the events after this event id or time, oldest first')
    .option('--type <type>', 'filter by type, such as drift-repaired')
    .addOption(new Option('--severity <severity>', 'filter by severity').choices(['info', 'warning', 'error']))
    .option('--brief', 'one line per incident: omit events that an alarm also reports')
    .option('--follow', 'print new events until Ctrl-C')
    .action(async (options: ListEventsOptions, command: Command) => {
      const session = sessionOf(command);
      if (options.limit < 1) throw new UsageError('--limit must be at least 1.');
      if (options.follow === true) await followEvents(session, options);
      else
        session.printer.list(
          await listAll((query) => page(session, options, query), { limit: String(options.limit) }),
          COLUMNS,
        );
    });
}

function page(
  session: Session,
  options: ListEventsOptions,
  query: { readonly limit: number; readonly cursor?: string; readonly since?: string },
) {
  const { since, type, severity, brief } = options;
  return session.api.GET('/api/v1/events', {
    params: {
      query: {
        ...(since === undefined ? {} : { since }),
        ...(type === undefined ? {} : { type }),
        ...(severity === undefined ? {} : { severity }),
        ...(brief === undefined ? {} : { brief }),
        ...query,
      },
    },
  });
}

async function followEvents(session: Session, options: ListEventsOptions): Promise<void> {
  const [newest] = unwrap(await page(session, options, { limit: 1 })).body.items;
  for (let since = options.since ?? newest?.id ?? '0'; session.printer.isRead;) {
    const { items } = unwrap(await page(session, options, { limit: 500, since })).body;
    if (items.length > 0) session.printer.list({ items }, COLUMNS);
    since = items.at(-1)?.id ?? since;
    await session.sleep(POLL_MS);
  }
}
