import type { Command } from 'commander';
import { unwrap, type Schemas } from '#libs/api-client';
import {
  reportDone,
  asChange,
  changeQuery,
  idempotent,
  secondsOf,
  reportChange,
  reportChangeWithHint,
  WAIT_OPTION,
  type ChangeOptions,
} from '../../change.js';
import { EXIT, OperationFailed, UsageError } from '../../exit-codes.js';
import { idOf, listAll, type ListOptions, type ListQuery } from '../../lookup.js';
import { asList, byState, commaList, type StateOption, wholeNumber } from '../../options.js';
import type { Column } from '../../output/table.js';
import type { Session, SessionOf } from '../../session.js';
import { sizeText } from '../../output/sizes.js';
import { addJoinRequests } from './join-requests.js';
import { addNodeNetwork } from './network.js';
import { readText } from '../../text-file.js';
import { addRecoverNode } from '../node-recovery/recover-node.js';

const AFTER_JOIN =
  'A new app server is added only to the services of the sites. Add it to other services with "directorate servers add", and start the programs of its catalogue with "directorate commands service".';

const COLUMNS: readonly Column<Schemas['NodeView']>[] = [
  { heading: 'NAME', cell: ({ name }) => name },
  { heading: 'ROLES', cell: ({ spec }) => spec.roles },
  { heading: 'ADDRESSES', cell: ({ spec }) => spec.addresses.map(({ address }) => address) },
  { heading: 'STATE', cell: ({ status }) => status.state },
  { heading: 'HOLDS', cell: ({ status }) => status.holds.map(({ name }) => name) },
  { heading: 'CONNECTIONS', cell: ({ status }) => status.connections },
  { heading: 'REASON', cell: ({ status }) => status.reason },
];
const SIZING_COLUMNS: readonly Column<Schemas['SizedNodeView']>[] = [
  { heading: 'NAME', cell: ({ name }) => name },
  { heading: 'ROLES', cell: ({ roles }) => roles },
  { heading: 'CPUS', cell: ({ processors }) => processors },
  { heading: 'PEAK CPUS', cell: ({ busyProcessors }) => busyProcessors.toFixed(1) },
  { heading: 'MEMORY', cell: ({ memoryBytes }) => sizeText(memoryBytes) },
  { heading: 'PEAK MEMORY', cell: ({ usedMemoryBytes }) => sizeText(usedMemoryBytes) },
];
const CHECK_COLUMNS: readonly Column<Schemas['CheckView']>[] = [
  { heading: 'RESULT', cell: ({ result }) => result },
  { heading: 'CHECK', cell: ({ title }) => title },
  { heading: 'MEASURED', cell: ({ measured }) => measured },
  { heading: 'HOW TO FIX', cell: ({ fix }) => fix },
];

interface JoinOptions {
  readonly request?: string;
  readonly roles: string[];
  readonly addresses?: string[];
}
interface AddOptions extends ChangeOptions, JoinOptions {
  readonly name?: string;
  readonly acceptWarnings?: boolean;
}
interface UpdateOptions extends ChangeOptions {
  readonly rename?: string;
  readonly roles?: string[];
  readonly maintenance?: 'on' | 'off';
  readonly confirm?: string;
}
interface RemoveOptions extends ChangeOptions {
  readonly force?: boolean;
  readonly drainSeconds?: number;
  readonly confirm?: string;
}

const TEST_SECONDS = 120;

/** Adds `nodes list | show | invite | requests | deny | test | add | update | remove | readmit`. */
export function addNodes(program: Command, sessionOf: SessionOf): void {
  const noun = program.command('nodes').description('add, inspect and remove nodes, including directors');

  byState(asList(noun.command('list')))
    .description('list the nodes with their state')
    .action(async (options: ListOptions & StateOption, command: Command) => {
      const session = sessionOf(command);
      session.printer.list(await listAll(pageOf(session, options), options), COLUMNS);
    });

  noun
    .command('sizing')
    .description('check whether the nodes can handle the busiest hour, even with one node down')
    .action(async (_options: unknown, command: Command) => {
      const session = sessionOf(command);
      const sizing = unwrap(await session.api.GET('/api/v1/sizing')).body;
      session.printer.table(sizing, sizing.nodes, SIZING_COLUMNS);
      for (const { message } of sizing.advice) session.printer.note(message);
      if (sizing.advice.length === 0) session.printer.note('Sizing advice is available after one full day of data.');
    });

  noun
    .command('show <name>')
    .description('show a node')
    .action(async (name: string, _options: unknown, command: Command) => {
      const session = sessionOf(command);
      session.printer.show((await nodeOf(session, name)).body);
    });

  asJoin(noun.command('test [join-key]'))
    .description('test whether a host can join, without changing anything; "-" reads the key from standard input')
    .option(...WAIT_OPTION)
    .action(async (key: string | undefined, options: JoinOptions & Pick<ChangeOptions, 'wait'>, command: Command) => {
      await runJoinTest(sessionOf(command), joinOf(key, options), options);
    });

  asChange(asJoin(noun.command('add [join-key]')))
    .description('test a host and add it to the cluster; "-" reads the key from standard input')
    .option('--name <name>', 'node name (default: the host name)')
    .option('--accept-warnings', 'add the host even if its test has warnings')
    .action(async (key: string | undefined, options: AddOptions, command: Command) => {
      const session = sessionOf(command);
      const join = joinOf(key, options);
      const answer = await session.api.POST('/api/v1/nodes', {
        params: { header: idempotent(), query: changeQuery(options) },
        body: {
          ...join,
          acceptWarnings: options.acceptWarnings === true,
          ...(options.name === undefined ? {} : { name: options.name }),
        },
      });
      const { body } = unwrap(answer);
      // A dry run should show whether the host can join, which is what the test reports.
      if (options.dryRun === true) return runJoinTest(session, join, options);
      await reportChange(session, body, options);
      if (join.roles.includes('app-server')) session.printer.note(AFTER_JOIN);
    });

  asChange(noun.command('update <name>'))
    .description("change a node's name, roles or maintenance mode")
    .option('--rename <name>', 'the new name')
    .option('--roles <roles>', "replace the node's roles, such as director,manager", commaList)
    .option('--maintenance <state>', '"on" stops new connections to the node, "off" allows them again')
    .option(
      '--confirm <name>',
      'the node name; required if the cluster would lose its last director or waiting mail, or cannot spare the node for maintenance',
    )
    .action(async (name: string, options: UpdateOptions, command: Command) => {
      const session = sessionOf(command);
      const { body, etag } = await nodeOf(session, name);
      const answer = await session.api.PATCH('/api/v1/nodes/{id}', {
        params: {
          path: { id: body.id },
          header: { 'If-Match': etag },
          query: { ...changeQuery(options), ...confirmOf(options) },
        },
        body: changesOf(options),
      });
      await reportChangeWithHint(session, unwrap(answer).body, options);
    });

  asChange(noun.command('remove <name>'))
    .description("drain a node, remove it from the cluster and undo the cluster's changes on it")
    .option('--force', 'for a dead node: do not wait for the node or its connections')
    .option('--drain-seconds <seconds>', 'how long to wait for connections to end', wholeNumber)
    .option(
      '--confirm <name>',
      'the node name; required if a service or the cluster would lose its last server, or mail still waits on the node',
    )
    .action(async (name: string, options: RemoveOptions, command: Command) => {
      const session = sessionOf(command);
      const { body, etag } = await nodeOf(session, name);
      const { force, drainSeconds } = options;
      const query = {
        ...changeQuery(options),
        ...confirmOf(options),
        ...(force === true ? { force } : {}),
        ...(drainSeconds === undefined ? {} : { drainSeconds }),
      };
      const answer = await session.api.DELETE('/api/v1/nodes/{id}', {
        params: { path: { id: body.id }, header: { 'If-Match': etag }, query },
      });
      await reportChange(session, unwrap(answer).body, options);
    });

  asChange(noun.command('install-packages <node>'))
    .description("install the Debian packages that the node's stores, sites and databases need")
    .action(async (node: string, options: ChangeOptions, command: Command) => {
      const session = sessionOf(command);
      const params = { path: { id: await nodeIdOf(session, node) }, header: idempotent(), query: changeQuery(options) };
      const { body } = unwrap(await session.api.POST('/api/v1/nodes/{id}/install-packages', { params }));
      const packages = body.object?.status.missingPackages ?? [];
      if (body.operation === null) session.printer.text(`Would install: ${packages.join(', ')}`, { packages });
      else await reportChange(session, body, options);
    });

  addJoinRequests(noun, sessionOf);
  addReadmit(noun, sessionOf);
  addRecoverNode(noun, sessionOf, nodeIdOf);
  addNodeNetwork(noun, sessionOf, nodeIdOf);
}

function addReadmit(noun: Command, sessionOf: SessionOf): void {
  noun
    .command('readmit <name>')
    .description('allow a quarantined node to connect to the manager again')
    .action(async (name: string, _options: unknown, command: Command) => {
      const session = sessionOf(command);
      const params = { path: { id: await nodeIdOf(session, name) }, header: idempotent() };
      const { body } = unwrap(await session.api.POST('/api/v1/nodes/{id}/readmit', { params }));
      reportDone(session, body, `Readmitted ${name}.`);
    });
}

/** Runs the join test. Progress is suppressed because the final table shows the same checks. */
async function runJoinTest(
  session: Session,
  join: Schemas['TestNode'],
  { wait }: Pick<ChangeOptions, 'wait'>,
): Promise<void> {
  const params = { header: idempotent() };
  const { body } = unwrap(await session.api.POST('/api/v1/node-tests', { params, body: join }));
  const seconds = wait === undefined || wait === false ? TEST_SECONDS : secondsOf(wait);
  const ended = body.operation === null ? null : await session.follow(body.operation, seconds, { isQuiet: true });
  const id = (ended?.result as { nodeTestId?: string } | null)?.nodeTestId ?? '';
  printTestResult(session, unwrap(await session.api.GET('/api/v1/node-tests/{id}', { params: { path: { id } } })).body);
}

/** Prints the checks of a join test, and fails with exit status 1 if the host cannot join. */
function printTestResult(session: Session, test: Schemas['NodeTestView']): void {
  session.printer.table(test, test.checks, CHECK_COLUMNS);
  if (test.verdict === 'fail') throw new OperationFailed(`${test.hostname} cannot join yet.`, undefined, EXIT.refused);
  const advice = test.verdict === 'warn' ? 'can join with --accept-warnings' : 'passed all tests and can join';
  session.printer.note(`${test.hostname} ${advice}.`);
}

function asJoin(command: Command): Command {
  return command
    .requiredOption('--roles <roles>', 'comma-separated roles, such as app-server or director', commaList)
    .option('--request <id>', 'id of a join request, instead of a join key; see "nodes requests"')
    .option('--addresses <addresses>', "the host's addresses, to override those in the join key", commaList);
}

function joinOf(key: string | undefined, { request, roles, addresses }: JoinOptions): Schemas['TestNode'] {
  if ((key === undefined) === (request === undefined)) throw new UsageError('Specify either a join key or --request.');
  return {
    ...(request === undefined ? {} : { joinRequestId: request }),
    ...(key === undefined ? {} : { joinKey: key === '-' ? readText('-') : key }),
    // The cast is safe because the API validates the value.
    roles: roles as Schemas['MachineRole'][],
    ...(addresses === undefined ? {} : { addresses }),
  };
}

function changesOf({ rename, roles, maintenance }: UpdateOptions): Schemas['ChangeNode'] {
  const spec = {
    ...(roles === undefined ? {} : { roles: roles as Schemas['MachineRole'][] }),
    ...(maintenance === undefined ? {} : { maintenance: maintenance === 'on' }),
  };
  return { spec, ...(rename === undefined ? {} : { name: rename }) };
}

export const confirmOf = ({ confirm }: { confirm?: string }): { confirm?: string } =>
  confirm === undefined ? {} : { confirm };

const pageOf =
  (session: Session, { state }: StateOption = {}) =>
  (query: ListQuery) =>
    session.api.GET('/api/v1/nodes', { params: { query: { ...query, ...(state === undefined ? {} : { state }) } } });

export const nodeIdOf = (session: Session, name: string): Promise<string> => idOf('node', name, pageOf(session));

async function nodeOf(session: Session, name: string): Promise<{ body: Schemas['NodeView']; etag: string }> {
  const id = await nodeIdOf(session, name);
  return unwrap(await session.api.GET('/api/v1/nodes/{id}', { params: { path: { id } } }));
}
