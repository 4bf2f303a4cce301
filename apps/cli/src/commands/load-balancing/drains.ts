import { Option, type Command } from 'commander';
import { unwrap, type Schemas } from '#libs/api-client';
import { asChange, controlledQuery, idempotent, reportChange, type ChangeOptions } from '../../change.js';
import { isDrained } from '../../drained.js';
import { UsageError } from '../../exit-codes.js';
import { listAll } from '../../lookup.js';
import { commaList, wholeNumber } from '../../options.js';
import type { Column } from '../../output/table.js';
import type { Session, SessionOf } from '../../session.js';
import { nodeIdOf } from '../nodes/nodes.js';
import { serverOf } from './find-server.js';
import { serviceOf } from './find-service.js';

const MODES = ['graceful', 'firm', 'immediate'];
const COLUMNS: readonly Column<Schemas['DrainView']>[] = [
  { heading: 'ID', cell: ({ id }) => id },
  { heading: 'STATE', cell: ({ state }) => state },
  { heading: 'MODE', cell: ({ mode }) => mode },
  { heading: 'SERVERS', cell: ({ servers }) => servers.length },
  { heading: 'TITLE', cell: ({ title }) => title },
];
const SERVER_COLUMNS: readonly Column<Schemas['DrainServerView']>[] = [
  { heading: 'SERVER', cell: ({ name }) => name },
  { heading: 'STATE', cell: ({ state }) => state },
  { heading: 'MODE', cell: ({ mode }) => mode },
  { heading: 'ACTIVE', cell: ({ activeConnections }) => activeConnections },
  { heading: 'INACTIVE', cell: ({ inactiveConnections }) => inactiveConnections },
  { heading: 'PINNED', cell: ({ pinnedClients }) => pinnedClients },
  { heading: 'EMPTY IN S', cell: ({ emptyInSeconds }) => emptyInSeconds },
  { heading: 'DEADLINE', cell: ({ deadlineAt }) => deadlineAt },
];

interface StartOptions extends ChangeOptions {
  readonly nodes?: string[];
  readonly parallel?: number;
  readonly service?: string;
  readonly server?: string;
  readonly mode?: Schemas['DrainMode'];
  readonly deadline?: number;
  readonly onDeadline?: Schemas['OnDeadline'];
  readonly hold?: number;
  readonly ignoreCapacity?: boolean;
  readonly thenDelete?: boolean;
  readonly confirmBlastRadius?: boolean;
}

/** Adds `drains start | list | show | set-mode | release | cancel`. */
export function addDrains(program: Command, sessionOf: SessionOf): void {
  const noun = program
    .command('drains')
    .alias('drain')
    .description('drain connections from servers and return them to service');

  asChange(noun.command('start'))
    .description('drain nodes, one real server, or a whole service before deleting it')
    .option('--nodes <names>', 'comma-separated nodes to drain', commaList)
    .option('--parallel <count>', 'how many of the nodes are out of service at the same time', wholeNumber)
    .option('--service <name>', 'the virtual service')
    .option('--server <server>', 'with --service: the real server, by node name, address, address:port or id')
    .addOption(new Option('--mode <mode>', 'how connections end').choices(MODES))
    .option('--deadline <seconds>', 'how long to wait for connections to end (default: no limit)', wholeNumber)
    .addOption(new Option('--on-deadline <what>', 'what to do at the deadline').choices(['stop', 'force', 'give-up']))
    .option(
      '--hold <seconds>',
      'how long drained servers stay out of service (default: until "drains release")',
      wholeNumber,
    )
    .option('--then-delete', 'delete the real server once it is drained, or the whole service if --server is omitted')
    .option('--ignore-capacity', 'drain even if the remaining servers cannot handle the load')
    .option('--confirm-blast-radius', "allow deleting a service that affects more servers than the cluster's limit")
    .action(async (options: StartOptions, command: Command) => {
      const session = sessionOf(command);
      const body = await requestOf(session, options);
      const params = { header: idempotent(), query: controlledQuery(options) };
      const { body: begun } = unwrap(await session.api.POST('/api/v1/drains', { params, body }));
      // If the drain ends automatically, --wait waits for its end. Otherwise it waits until the servers are empty.
      const isEndless = options.hold === undefined && options.thenDelete !== true;
      const drainId = begun.object?.id;
      const isReached = isEndless && drainId !== undefined ? () => isDrained(session, drainId) : undefined;
      await reportChange(session, begun, options, isReached);
    });

  noun
    .command('list')
    .description('list drains, newest first')
    .option('--limit <count>', 'maximum number of results')
    .action(async (options: { limit?: string }, command: Command) => {
      const session = sessionOf(command);
      const page = (query: object) => session.api.GET('/api/v1/drains', { params: { query } });
      session.printer.list(await listAll(page, options), COLUMNS);
    });

  noun
    .command('show <id>')
    .description('show the progress of a drain')
    .action(async (id: string, _options: unknown, command: Command) => {
      const session = sessionOf(command);
      const { body } = unwrap(await session.api.GET('/api/v1/drains/{id}', { params: { path: { id } } }));
      session.printer.table(body, body.servers, SERVER_COLUMNS);
    });

  noun
    .command('set-mode <id>')
    .description('change how a running drain ends connections')
    .addArgument(noun.createArgument('<mode>', 'how connections end').choices(MODES))
    .action(async (id: string, mode: Schemas['DrainMode'], _options: unknown, command: Command) => {
      const session = sessionOf(command);
      // A running drain changes continuously, so the update must not depend on its ETag.
      const params = { path: { id }, header: { 'If-Match': '*' } };
      const answer = await session.api.PATCH('/api/v1/drains/{id}', { params, body: { mode } });
      session.printer.table(unwrap(answer).body, unwrap(answer).body.servers, SERVER_COLUMNS);
    });

  for (const [verb, description] of [
    ['release', 'return the servers to service once they are drained'],
    ['cancel', 'cancel a drain and return all its servers to service'],
  ] as const) {
    noun
      .command(`${verb} <id>`)
      .description(description)
      .action(async (id: string, _options: unknown, command: Command) => {
        const session = sessionOf(command);
        const params = { path: { id }, header: idempotent() };
        const answer =
          verb === 'release'
            ? await session.api.POST('/api/v1/drains/{id}/release', { params })
            : await session.api.POST('/api/v1/drains/{id}/cancel', { params });
        const { body } = unwrap(answer);
        session.printer.table(body, body.servers, SERVER_COLUMNS);
      });
  }
}

async function requestOf(session: Session, options: StartOptions): Promise<Schemas['StartDrain']> {
  const { mode, deadline, onDeadline, hold, ignoreCapacity, thenDelete } = options;
  return {
    subject: await subjectOf(session, options),
    ...(mode === undefined ? {} : { mode }),
    ...(deadline === undefined ? {} : { deadlineSeconds: deadline }),
    ...(onDeadline === undefined ? {} : { onDeadline }),
    ...(hold === undefined ? {} : { hold: { seconds: hold } }),
    ...(ignoreCapacity === true ? { ignoreCapacity } : {}),
    ...(thenDelete === true ? { thenDelete } : {}),
  };
}

async function subjectOf(session: Session, options: StartOptions): Promise<Schemas['DrainSubjectSpec']> {
  const { nodes = [], parallel: atOnce, service, server, thenDelete } = options;
  if (nodes.length > 0) {
    const ids = await Promise.all(nodes.map((name) => nodeIdOf(session, name)));
    const [only] = ids;
    if (ids.length === 1 && only !== undefined) return { nodeId: only };
    return { nodeIds: ids, ...(atOnce === undefined ? {} : { atOnce }) };
  }
  if (service !== undefined && server === undefined && thenDelete === true) {
    return { virtualServiceId: (await serviceOf(session, service)).body.id };
  }
  if (service === undefined || server === undefined) {
    throw new UsageError('Specify --nodes, or --service with --server, or --service with --then-delete.');
  }
  const { path } = await serverOf(session, service, server);
  return { virtualServiceId: path.id, realServerId: path.serverId };
}
