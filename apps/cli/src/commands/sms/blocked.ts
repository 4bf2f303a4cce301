import type { Command } from 'commander';
import type { Schemas } from '#libs/api-client';
import { kindOf } from '#libs/kinds';
import { asControlledChange, reportChangeWithHint, type ControlledOptions } from '../../change.js';
import { UsageError } from '../../exit-codes.js';
import { addKindCommands } from '../../kinds/kind-commands.js';
import { KindRequests } from '../../kinds/kind-requests.js';
import type { Column } from '../../output/table.js';
import type { Session, SessionOf } from '../../session.js';
import { type EncodingOption, encodingOption, readEncodedText } from '../../text-file.js';

type Item = Schemas['SmsBlockListItemView'];

const kind = kindOf('sms-block-list');

const COLUMNS: readonly Column<Item>[] = [
  { heading: 'NAME', cell: ({ name }) => name },
  { heading: 'NUMBERS', cell: ({ status }) => status.count },
];

interface AddOptions extends ControlledOptions, EncodingOption {
  readonly file?: string;
}

/** Adds `sms blocked list | show | add | remove-numbers | remove`. */
export function addSmsBlocked(sms: Command, sessionOf: SessionOf): void {
  const noun = sms.command('blocked').description('manage lists of blocked phone numbers');
  addKindCommands(noun, sessionOf, {
    kind,
    columns: COLUMNS,
    flags: null,
    help: { remove: 'remove whole block lists, so that their numbers receive messages again' },
  });

  asControlledChange(noun.command('add <list> [number...]'))
    .description('add numbers to a block list, creating it if needed; "+44 79*" blocks a prefix')
    .option('-f, --file <path>', 'read numbers from a file, one per line or as CSV; "-" reads standard input')
    .addOption(encodingOption())
    .action(async (name: string, numbers: string[], options: AddOptions, command: Command) => {
      const { file } = options;
      if (numbers.length === 0 && file === undefined)
        throw new UsageError('Specify phone numbers, or a file of numbers with --file.');
      const session = sessionOf(command);
      const spec = {
        added: numbers.join('\n'),
        ...(file === undefined ? {} : { file: readEncodedText(file, options, session.printer) }),
      };
      const lists = new KindRequests<Item>(session, kind);
      const isThere = (await lists.list({ search: name })).items.some((list) => list.name === name);
      if (isThere) return change(session, name, spec, options);
      await reportChangeWithHint(session, await lists.create(name, spec, options), options);
    });

  asControlledChange(noun.command('remove-numbers <list> <number...>'))
    .description('remove numbers from a block list, so that they receive messages again')
    .action(async (name: string, removed: string[], options: ControlledOptions, command: Command) => {
      await change(sessionOf(command), name, { removed }, options);
    });
}

async function change(
  session: Session,
  name: string,
  spec: Schemas['SmsBlockListSpecPatch'],
  options: ControlledOptions,
): Promise<void> {
  const lists = new KindRequests<Item>(session, kind);
  await reportChangeWithHint(session, await lists.patch(await lists.find(name), spec, options), options);
}
