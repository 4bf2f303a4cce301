import type { Command } from 'commander';
import { type Schemas, unwrap } from '#libs/api-client';
import { secondsOf } from '../../change.js';
import { inCliWords } from '../../cli-words.js';
import { UsageError } from '../../exit-codes.js';
import { listAll, type ListOptions } from '../../lookup.js';
import { asList } from '../../options.js';
import type { Column } from '../../output/table.js';
import type { Session, SessionOf } from '../../session.js';
import { siteOf } from '../sites/lookup/find-site.js';

const COLUMNS: readonly Column<Schemas['OperationView']>[] = [
  { heading: 'ID', cell: ({ id }) => id },
  { heading: 'STATE', cell: ({ state }) => state },
  { heading: 'PERCENT', cell: ({ percent }) => percent },
  { heading: 'TITLE', cell: titleOf },
  { heading: 'BY', cell: ({ actor }) => actor.tokenName ?? actor.userName },
  { heading: 'CREATED', cell: ({ createdAt }) => createdAt },
];

/** Appends the subject if the title lacks it, so that many "Change a real server" rows can be distinguished. */
function titleOf({ title, subject }: Schemas['OperationView']): string {
  return subject === null || subject.name === '' || title.includes(subject.name) ? title : `${title}: ${subject.name}`;
}

/** Adds `operations list | show | follow | cancel`. */
export function addOperations(program: Command, sessionOf: SessionOf): void {
  const noun = program.command('operations').description('inspect long-running operations');

  asList(noun.command('list'))
    .description('list operations, newest first')
    .option('--state <state>', 'filter by state')
    .option('--kind <kind>', 'filter by kind, such as node.add')
    .action(async (options: ListOptions & { state?: Schemas['OperationState']; kind?: string }, command: Command) => {
      const session = sessionOf(command);
      const { state, kind } = options;
      const filter = { ...(state === undefined ? {} : { state }), ...(kind === undefined ? {} : { kind }) };
      const page = (query: object) =>
        session.api.GET('/api/v1/operations', { params: { query: { ...query, ...filter } } });
      session.printer.list(await listAll(page, options), COLUMNS);
    });

  noun
    .command('show <id>')
    .description('show an operation with its steps and log')
    .action(async (id: string, _options: unknown, command: Command) => {
      const session = sessionOf(command);
      printOperation(session, await session.operation(id));
    });

  noun
    .command('follow <id>')
    .description('show the progress of an operation until it finishes')
    .option('--wait <seconds>', 'timeout in seconds', '3600')
    .action(async (id: string, options: { wait: string }, command: Command) => {
      const session = sessionOf(command);
      const ended = await session.follow(await session.operation(id), secondsOf(options.wait));
      printOperation(session, ended);
    });

  noun
    .command('cancel <id>')
    .description('cancel a backup, restore, dump or import that waits for its turn')
    .action(async (operationId: string, _options: unknown, command: Command) => {
      const session = sessionOf(command);
      const { subject } = await session.operation(operationId);
      if (subject?.type !== 'site' && subject?.type !== 'database')
        throw new UsageError('Only an operation of a site or a database can be cancelled with this command.');
      const site = await siteOf(session, subject.name.replace(/\/.*/, ''));
      const params = { path: { id: site.body.id, operationId } };
      const answer = await session.api.POST('/api/v1/sites/{id}/activity/{operationId}/cancel', { params });
      printOperation(session, unwrap(answer).body);
    });
}

function printOperation({ printer }: Session, operation: Schemas['OperationView']): void {
  const { id, kind, state, percent, actor, createdAt, finishedAt, error, warning, result, steps, log } = operation;
  printer.object(operation, {
    id,
    title: titleOf(operation),
    kind,
    state: state === 'running' ? `running, ${percent} %` : state,
    by: actor.tokenName ?? actor.userName,
    started: createdAt,
    finished: finishedAt,
    ...(error === null ? {} : { error: error.message, hint: inCliWords(error) ?? null }),
    ...(warning === null ? {} : { warning }),
    ...(result === null ? {} : { result }),
    steps: steps.map((step) => ({ state: step.state, step: step.title, detail: step.detail })),
    log,
  });
}
