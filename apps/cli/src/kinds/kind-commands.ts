import type { Command } from 'commander';
import type { NamedObject } from '#libs/api-client';
import { type ListedKind, withArticle } from '#libs/kinds';
import { asControlledChange, reportChange, type ControlledOptions } from '../change.js';
import { forEachOf } from '../each.js';
import { UsageError } from '../exit-codes.js';
import type { ListOptions } from '../lookup.js';
import { asList } from '../options.js';
import type { Column } from '../output/table.js';
import type { Session, SessionOf } from '../session.js';
import { KindRequests } from './kind-requests.js';
import type { SpecFlags } from './spec-flags.js';

/** What the commands of one kind need besides its descriptor. `fieldColumns` and `fieldFlags` give the defaults. */
export interface KindCommands<Item, One, Options> {
  readonly kind: ListedKind;
  readonly columns: readonly Column<Item>[];
  /** Null if the kind has its own commands for adding and changing objects. */
  readonly flags: SpecFlags<One, Options> | null;
  /** Replaces the default descriptions of verbs. */
  readonly help?: Partial<Record<'list' | 'show' | 'add' | 'update' | 'remove', string>>;
}

interface Call<Item extends NamedObject, One extends NamedObject, Options> {
  readonly session: Session;
  readonly requests: KindRequests<Item, One>;
  /** The arguments after the site. */
  readonly names: readonly string[];
  readonly options: Options;
}

const SITE_HELP = 'the name or a domain of the site';

/**
 * Adds `list`, `show`, `add`, `update` and `remove` to the command of a kind. If sites own the kind, the first argument
 * of each verb is the site.
 */
export function addKindCommands<Item extends NamedObject, One extends NamedObject, Options extends ControlledOptions>(
  noun: Command,
  sessionOf: SessionOf,
  { kind, columns, flags, help = {} }: KindCommands<Item, One, Options>,
): void {
  const one = withArticle(kind.noun);
  const addVerb = <Own>(verb: string, names: string | null, action: (call: Call<Item, One, Own>) => Promise<void>) => {
    const command = noun.command(verb);
    if (kind.owner !== undefined) command.argument(names === null ? '[site]' : '<site>', SITE_HELP);
    if (names !== null) command.argument(names);
    return command.action(() => {
      const session = sessionOf(command);
      const args = [...command.args];
      const requests = new KindRequests<Item, One>(session, kind, kind.owner === undefined ? undefined : args.shift());
      return action({ session, requests, names: args, options: command.opts() as Own });
    });
  };

  const list = addVerb<ListOptions>('list', null, async ({ session, requests, options }) => {
    session.printer.list(await requests.list(options), columns);
  });
  asList(list).description(help.list ?? `list the ${kind.plural}`);

  addVerb('show', '<name>', async ({ session, requests, names: [name = ''] }) => {
    session.printer.show((await requests.find(name)).body);
  }).description(help.show ?? `show ${one} with all its settings`);

  if (flags !== null) {
    const add = addVerb<Options>('add', '<name>', (call) => saveObject(call, flags, 'add'));
    flags.declare(asControlledChange(add).description(help.add ?? `add ${one}`), 'add');

    const update = addVerb<Options>('update', '<name>', (call) => saveObject(call, flags, 'update'));
    asControlledChange(update).description(help.update ?? `change ${one}; omitted settings are kept`);
    flags.declare(update, 'update');
  }

  const remove = addVerb<ControlledOptions>('remove', '<name...>', ({ session, requests, names, options }) =>
    forEachOf(names, async (name) => {
      await reportChange(session, await requests.remove(await requests.find(name), options), options);
    }),
  );
  asControlledChange(remove).description(help.remove ?? `remove ${kind.plural}`);
}

async function saveObject<Item extends NamedObject, One extends NamedObject, Options extends ControlledOptions>(
  { session, requests, names: [name = ''], options }: Call<Item, One, Options>,
  flags: SpecFlags<One, Options>,
  verb: 'add' | 'update',
): Promise<void> {
  const found = verb === 'add' ? null : await requests.find(name);
  const notes: string[] = [];
  const noteOnSuccess = (text: string): void => void notes.push(text);
  const spec = await flags.toSpec({ session, name, options, present: found?.body ?? null, noteOnSuccess });
  if (found !== null && Object.keys(spec).length === 0) {
    throw new UsageError(`Specify at least one setting to change, such as ${flags.example}.`);
  }
  const answer = await (found === null ? requests.create(name, spec, options) : requests.patch(found, spec, options));
  // The notes come first, because the object exists even if waiting for the nodes fails.
  if (answer.operation !== null) for (const note of notes) session.printer.note(note);
  await reportChange(session, answer, options);
}
