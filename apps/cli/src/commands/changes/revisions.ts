import type { Command } from 'commander';
import { unwrap, type Schemas } from '#libs/api-client';
import {
  reportDone,
  asControlledChange,
  controlledQuery,
  idempotent,
  reportChange,
  type ControlledOptions,
} from '../../change.js';
import type { SessionOf } from '../../session.js';
import { listAll } from '../../lookup.js';
import { wholeNumber } from '../../options.js';
import type { Column } from '../../output/table.js';

const COLUMNS: readonly Column<Schemas['RevisionView']>[] = [
  { heading: 'NUMBER', cell: ({ number }) => number },
  { heading: 'CREATED', cell: ({ createdAt }) => createdAt },
  { heading: 'STATE', cell: ({ state }) => state },
  { heading: 'BY', cell: ({ actor }) => actor.tokenName ?? actor.userName },
  { heading: 'TITLE', cell: ({ title }) => title },
];
const OBJECT_COLUMNS: readonly Column<Schemas['ConfigurationObjectView']>[] = [
  { heading: 'TYPE', cell: ({ type }) => type },
  { heading: 'NAME', cell: ({ name }) => name },
  { heading: 'ID', cell: ({ id }) => id },
];
interface ComparedField {
  readonly object: string;
  readonly change: string;
  readonly field: string;
  readonly before: string;
  readonly after: string;
}
const FIELD_COLUMNS: readonly Column<ComparedField>[] = [
  { heading: 'OBJECT', cell: ({ object }) => object },
  { heading: 'CHANGE', cell: ({ change }) => change },
  { heading: 'FIELD', cell: ({ field }) => field },
  { heading: 'BEFORE', cell: ({ before }) => before },
  { heading: 'AFTER', cell: ({ after }) => after },
];

/** Adds `revisions list | show | compare | restore | undo | confirm | settings`. */
export function addRevisions(program: Command, sessionOf: SessionOf): void {
  const noun = program
    .command('revisions')
    .alias('revision')
    .description('inspect and roll back the configuration history');

  noun
    .command('list')
    .description('list revisions, newest first')
    .option('--limit <count>', 'maximum number of results')
    .action(async (options: { limit?: string }, command: Command) => {
      const session = sessionOf(command);
      const page = (query: object) => session.api.GET('/api/v1/revisions', { params: { query } });
      session.printer.list(await listAll(page, options), COLUMNS);
    });

  noun
    .command('show')
    .argument('<number>', 'revision number', wholeNumber)
    .description('show the whole configuration at a revision')
    .action(async (number: number, _options: unknown, command: Command) => {
      const session = sessionOf(command);
      const { body } = unwrap(await session.api.GET('/api/v1/revisions/{number}', { params: { path: { number } } }));
      session.printer.table(body, body.objects, OBJECT_COLUMNS);
    });

  noun
    .command('compare')
    .argument('<from>', 'number of the first revision', wholeNumber)
    .argument('<to>', 'number of the second revision', wholeNumber)
    .description('show the differences between two revisions')
    .action(async (number: number, to: number, _options: unknown, command: Command) => {
      const session = sessionOf(command);
      const params = { path: { number }, query: { with: to } };
      const { body } = unwrap(await session.api.GET('/api/v1/revisions/{number}/compare', { params }));
      session.printer.table(body, body.objects.flatMap(fieldsOf), FIELD_COLUMNS);
    });

  for (const [verb, description] of [
    ['restore', 'restore the whole configuration of a revision'],
    ['undo', 'undo one revision, unless the same objects have changed since'],
  ] as const) {
    asControlledChange(noun.command(verb).argument('<number>', 'revision number', wholeNumber))
      .description(description)
      .action(async (number: number, options: ControlledOptions, command: Command) => {
        const session = sessionOf(command);
        const params = { path: { number }, header: idempotent(), query: controlledQuery(options) };
        const answer =
          verb === 'restore'
            ? await session.api.POST('/api/v1/revisions/{number}/restore', { params })
            : await session.api.POST('/api/v1/revisions/{number}/undo', { params });
        const { body } = unwrap(answer);
        for (const { text } of body.object?.effects ?? []) session.printer.note(text);
        await reportChange(session, body, options);
      });
  }

  noun
    .command('confirm')
    .argument('<number>', 'revision number', wholeNumber)
    .description('confirm a revision made with --confirm-within, so that it is not rolled back')
    .action(async (number: number, _options: unknown, command: Command) => {
      const session = sessionOf(command);
      const params = { path: { number }, header: idempotent() };
      const { body } = unwrap(await session.api.POST('/api/v1/revisions/{number}/confirm', { params }));
      reportDone(session, body, `Confirmed revision ${number}.`);
    });

  addSettings(noun, sessionOf);
}

interface SettingsOptions {
  readonly keep?: number;
  readonly keepDays?: number;
  readonly ownerChangesPerDay?: number;
}

function addSettings(noun: Command, sessionOf: SessionOf): void {
  noun
    .command('settings')
    .description('show or change how long revisions are kept, and how many a site owner may create')
    .option('--keep <count>', 'keep at least this many revisions', wholeNumber)
    .option('--keep-days <days>', 'keep all revisions of this many days', wholeNumber)
    .option('--owner-changes-per-day <count>', 'changes that each site owner may make in 24 hours', wholeNumber)
    .action(async ({ keep, keepDays, ownerChangesPerDay }: SettingsOptions, command: Command) => {
      const session = sessionOf(command);
      const given = Object.entries({ keptRevisions: keep, keptDays: keepDays, ownerChangesPerDay });
      const spec = Object.fromEntries(given.filter(([, value]) => value !== undefined));
      const present = unwrap(await session.api.GET('/api/v1/change-control'));
      const params = { header: { 'If-Match': present.etag } };
      const { body } =
        Object.keys(spec).length === 0
          ? present
          : unwrap(await session.api.PATCH('/api/v1/change-control', { params, body: { spec } }));
      session.printer.object(body, body.spec);
    });
}

function fieldsOf({ type, name, change, fields }: Schemas['ComparedObjectView']): ComparedField[] {
  const object = `${type} ${name}`;
  return fields.map(({ field, before, after }) => ({
    object,
    change,
    field,
    before: JSON.stringify(before),
    after: JSON.stringify(after),
  }));
}
