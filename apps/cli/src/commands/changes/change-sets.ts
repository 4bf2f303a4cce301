import { Option, type Command } from 'commander';
import { unwrap, type Schemas } from '#libs/api-client';
import { KIND_TYPES } from '#libs/kinds';
import { asControlledChange, controlledQuery, idempotent, reportChange, type ControlledOptions } from '../../change.js';
import type { SessionOf } from '../../session.js';
import { UsageError } from '../../exit-codes.js';
import { listAll } from '../../lookup.js';
import { wholeNumber } from '../../options.js';
import type { Column } from '../../output/table.js';
import { readIntactText } from '../../text-file.js';

const COLUMNS: readonly Column<Schemas['ChangeSetView']>[] = [
  { heading: 'ID', cell: ({ id }) => id },
  { heading: 'STATE', cell: ({ state }) => state },
  { heading: 'ITEMS', cell: ({ items }) => items.length },
  { heading: 'TITLE', cell: ({ title }) => title },
];
const ITEM_COLUMNS: readonly Column<Schemas['ChangeSetItemView']>[] = [
  { heading: 'ITEM', cell: ({ id }) => id },
  { heading: 'ACTION', cell: ({ action }) => action },
  { heading: 'RESOURCE', cell: ({ resource }) => resource },
  { heading: 'OBJECT', cell: ({ objectId }) => objectId },
  { heading: 'BODY', cell: ({ body }) => (body === null ? '' : JSON.stringify(body)) },
];

interface AddOptions {
  readonly id?: string;
  readonly service?: string;
  readonly body?: string;
  readonly revision?: number;
}

/** Adds `change-sets create | list | show | add | remove-item | apply | discard`. */
export function addChangeSets(program: Command, sessionOf: SessionOf): void {
  const noun = program
    .command('change-sets')
    .alias('change-set')
    .description('group several edits and apply them atomically');

  noun
    .command('create <title>')
    .description('create an empty change set')
    .action(async (title: string, _options: unknown, command: Command) => {
      const session = sessionOf(command);
      const params = { header: idempotent() };
      session.printer.object(unwrap(await session.api.POST('/api/v1/change-sets', { params, body: { title } })).body);
    });

  noun
    .command('list')
    .description('list change sets, newest first')
    .option('--limit <count>', 'maximum number of results')
    .action(async (options: { limit?: string }, command: Command) => {
      const session = sessionOf(command);
      const page = (query: object) => session.api.GET('/api/v1/change-sets', { params: { query } });
      session.printer.list(await listAll(page, options), COLUMNS);
    });

  noun
    .command('show <id>')
    .description('show a change set with its items')
    .action(async (id: string, _options: unknown, command: Command) => {
      const session = sessionOf(command);
      const { body } = unwrap(await session.api.GET('/api/v1/change-sets/{id}', { params: { path: { id } } }));
      session.printer.table(body, body.items, ITEM_COLUMNS);
    });

  noun
    .command('add <id>')
    .description('add an item to a change set')
    .addOption(actionOption())
    .addOption(resourceOption())
    .option('--id <id>', 'id of the object to update or delete')
    .option('--service <id>', 'id of the virtual service, when creating a real server')
    .option('--body <json>', 'request body, as for the object\'s own API route; "-" reads standard input')
    .option('--revision <number>', 'expected revision of the object', wholeNumber)
    .action(async (id: string, options: AddOptions & Edit, command: Command) => {
      const session = sessionOf(command);
      const params = { path: { id }, header: idempotent() };
      const answer = await session.api.POST('/api/v1/change-sets/{id}/items', { params, body: itemOf(options) });
      const { body } = unwrap(answer);
      session.printer.table(body, body.items, ITEM_COLUMNS);
    });

  noun
    .command('remove-item <id> <item>')
    .description('remove an item from a change set')
    .action(async (id: string, itemId: string, _options: unknown, command: Command) => {
      const session = sessionOf(command);
      const { etag } = unwrap(await session.api.GET('/api/v1/change-sets/{id}', { params: { path: { id } } }));
      const answer = await session.api.DELETE('/api/v1/change-sets/{id}/items/{itemId}', {
        params: { path: { id, itemId }, header: { 'If-Match': etag } },
      });
      const { body } = unwrap(answer);
      session.printer.table(body, body.items, ITEM_COLUMNS);
    });

  asControlledChange(noun.command('apply <id>'))
    .description('apply all items of a change set atomically')
    .action(async (id: string, options: ControlledOptions, command: Command) => {
      const session = sessionOf(command);
      const params = { path: { id }, header: idempotent(), query: controlledQuery(options) };
      await reportChange(
        session,
        unwrap(await session.api.POST('/api/v1/change-sets/{id}/apply', { params })).body,
        options,
      );
    });

  noun
    .command('discard <id>')
    .description('discard a change set; changes that were already applied are kept')
    .action(async (id: string, _options: unknown, command: Command) => {
      const session = sessionOf(command);
      const { etag } = unwrap(await session.api.GET('/api/v1/change-sets/{id}', { params: { path: { id } } }));
      const params = { path: { id }, header: { 'If-Match': etag } };
      unwrap(await session.api.DELETE('/api/v1/change-sets/{id}', { params }));
      session.printer.note('Discarded.');
    });
}

type Edit = Pick<Schemas['NewChangeSetItem'], 'action' | 'resource'>;

const actionOption = (): Option =>
  new Option('--action <action>', 'the kind of edit').choices(['create', 'update', 'delete']).makeOptionMandatory();

const resourceOption = (): Option =>
  new Option('--resource <resource>', 'the kind of object').choices(KIND_TYPES).makeOptionMandatory();

function itemOf({ action, resource, id, service, body, revision }: AddOptions & Edit): Schemas['NewChangeSetItem'] {
  return {
    action,
    resource,
    ...(id === undefined ? {} : { id }),
    ...(service === undefined ? {} : { virtualServiceId: service }),
    ...(revision === undefined ? {} : { revision }),
    ...(body === undefined ? {} : { body: jsonOf(body === '-' ? readIntactText('-') : body) }),
  };
}

function jsonOf(text: string): Record<string, unknown> {
  try {
    const value: unknown = JSON.parse(text);
    if (typeof value === 'object' && value !== null && !Array.isArray(value)) return value as Record<string, unknown>;
  } catch {
    // Invalid JSON gets the same error as JSON that is not an object.
  }
  throw new UsageError('--body expects one JSON object.');
}
