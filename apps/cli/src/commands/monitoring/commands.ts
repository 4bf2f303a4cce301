import { Option, type Command } from 'commander';
import { unwrap, type Schemas } from '#libs/api-client';
import { reportDone, asChange, changeQuery, idempotent, reportChange, type ChangeOptions } from '../../change.js';
import type { SessionOf } from '../../session.js';
import { listAll, type ListOptions } from '../../lookup.js';
import { asList } from '../../options.js';
import { renderFields, type Column } from '../../output/table.js';
import { nodeIdOf } from '../nodes/nodes.js';

const COLUMNS: readonly Column<Schemas['CommandView']>[] = [
  { heading: 'ID', cell: ({ id }) => id },
  { heading: 'TYPE', cell: ({ spec }) => spec.type },
  { heading: 'NODE', cell: ({ spec }) => spec.nodeName },
  { heading: 'STATE', cell: ({ status }) => status.state },
  { heading: 'OUTCOME', cell: ({ status }) => status.outcome },
  { heading: 'CREATED', cell: ({ createdAt }) => createdAt },
];

/** Adds `commands list | show | service | diagnose | cancel`. */
export function addCommands(program: Command, sessionOf: SessionOf): void {
  const noun = program.command('commands').description('send commands to nodes and inspect the results');

  asList(noun.command('list'))
    .description('list commands, newest first')
    .option('--node <name>', 'filter by node')
    .option('--state <state>', 'filter by state')
    .action(async (options: ListOptions & { node?: string; state?: Schemas['CommandState'] }, command: Command) => {
      const session = sessionOf(command);
      const { node, state } = options;
      const filter = {
        ...(node === undefined ? {} : { nodeId: await nodeIdOf(session, node) }),
        ...(state === undefined ? {} : { state }),
      };
      const page = (query: object) =>
        session.api.GET('/api/v1/commands', { params: { query: { ...query, ...filter } } });
      session.printer.list(await listAll(page, options), COLUMNS);
    });

  noun
    .command('show <id>')
    .description('show a command with its payload and result')
    .action(async (id: string, _options: unknown, command: Command) => {
      const session = sessionOf(command);
      session.printer.object(unwrap(await session.api.GET('/api/v1/commands/{id}', { params: { path: { id } } })).body);
    });

  const actions: readonly Schemas['ServiceAction'][] = ['start', 'stop', 'restart'];
  asChange(noun.command('service <node> <service>'))
    .description("start, stop or restart a service from the node's service catalogue")
    .addOption(new Option('--action <action>', 'the action to perform').choices(actions).makeOptionMandatory())
    .action(
      async (
        node: string,
        service: string,
        options: ChangeOptions & { readonly action: Schemas['ServiceAction'] },
        command: Command,
      ) => {
        const session = sessionOf(command);
        const answer = await session.api.POST('/api/v1/commands', {
          params: { header: idempotent(), query: changeQuery(options) },
          body: {
            nodeId: await nodeIdOf(session, node),
            type: 'service.control',
            payload: { service, action: options.action },
          },
        });
        await reportChange(session, unwrap(answer).body, options);
      },
    );

  asChange(noun.command('diagnose <node>'))
    .description("collect a node's versions, tables, addresses and latest plans")
    .action(async (node: string, options: ChangeOptions, command: Command) => {
      const session = sessionOf(command);
      const answer = await session.api.POST('/api/v1/commands', {
        params: { header: idempotent(), query: changeQuery(options) },
        body: { nodeId: await nodeIdOf(session, node), type: 'diagnosis.collect' },
      });
      const ended = await reportChange(session, unwrap(answer).body, options);
      // JSON and YAML output already contain the result as part of the operation.
      const result = ended?.result ?? null;
      if (result !== null) session.printer.text(renderFields(result), null);
    });

  noun
    .command('cancel <id>')
    .description('cancel a command that the node has not started yet')
    .action(async (id: string, _options: unknown, command: Command) => {
      const session = sessionOf(command);
      const params = { path: { id }, header: idempotent() };
      const { body } = unwrap(await session.api.POST('/api/v1/commands/{id}/cancel', { params }));
      reportDone(session, body, `Cancelled the command ${id}.`);
    });
}
