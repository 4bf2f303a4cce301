import type { Command } from 'commander';
import { unwrap, type Schemas } from '#libs/api-client';
import { asChange, changeQuery, idempotent, reportChange, WAIT_OPTION, type ChangeOptions } from '../../change.js';
import { forEachOf } from '../../each.js';
import { UsageError } from '../../exit-codes.js';
import { wholeNumber } from '../../options.js';
import { sizeText } from '../../output/sizes.js';
import type { Column } from '../../output/table.js';
import type { Session, SessionOf } from '../../session.js';
import { siteOf } from '../sites/lookup/find-site.js';

export interface MoveOptions extends ChangeOptions {
  readonly to: string;
  readonly keepDays?: number;
  readonly maxPause?: number;
  readonly together?: boolean;
}

const PLANNED: readonly Column<Schemas['PlannedMoveView']>[] = [
  { heading: 'SITE', cell: ({ name }) => name },
  { heading: 'FROM', cell: ({ from }) => from },
  { heading: 'SIZE', cell: ({ bytes, isSizeKnown }) => (isSizeKnown ? sizeText(bytes) : 'unknown') },
  { heading: 'FILES', cell: ({ files, isSizeKnown }) => (isSizeKnown ? files : '') },
  { heading: 'ESTIMATED TIME', cell: ({ seconds, isSizeKnown }) => (isSizeKnown ? `${seconds} s` : '') },
  { heading: 'PAUSE', cell: ({ pauseSeconds, isSizeKnown }) => (isSizeKnown ? `${pauseSeconds} s` : '') },
];

/** Adds the options shared by `sites move` and `stores move`. */
export const asMove = (command: Command): Command =>
  asChange(command)
    .requiredOption('--to <store>', 'the destination store')
    .option(
      '--keep-days <days>',
      'days to keep the old copy on the source store; 0 deletes it immediately (default: 7)',
      wholeNumber,
    )
    .option('--together', 'switch all sites in a single pause; if one fails, none is moved')
    .option(
      '--max-pause <seconds>',
      'abort a pause that lasts longer than this, and retry later (default: 30)',
      wholeNumber,
    );

export const moveTerms = ({ to: store, keepDays, maxPause, together }: MoveOptions): Schemas['MoveStore'] => ({
  store,
  ...(together === true ? { together } : {}),
  ...(keepDays === undefined ? {} : { keepDays }),
  ...(maxPause === undefined ? {} : { maxPauseSeconds: maxPause }),
});

/** Prints the move operation, or the estimates from a dry run. */
export async function printMoves(
  session: Session,
  answer: Schemas['SiteMovesView'],
  options: ChangeOptions,
): Promise<void> {
  if (answer.operation !== null) {
    await reportChange(session, answer, options);
    return;
  }
  session.printer.list(answer, PLANNED);
  for (const { name, reason } of answer.left) session.printer.note(`${name} will not be moved: ${reason}`);
  session.printer.note(
    answer.items.every(({ isPauseMeasured }) => isPauseMeasured)
      ? 'The pause is estimated from earlier moves in this cluster.'
      : 'No comparable move has been measured in this cluster yet, so the pause may be much longer.',
  );
  const space = `The move needs ${sizeText(answer.neededBytes)} on the destination store, which has ${sizeText(answer.freeBytes)} free`;
  session.printer.note(`${space}. Expected about ${answer.seconds} s. Nothing was changed.`);
}

/** Adds `sites move | move-cancel | move-cleanup`, which move sites between stores while they stay online. */
export function addMoves(noun: Command, sessionOf: SessionOf): void {
  asMove(noun.command('move [site...]'))
    .description('move sites to another store while they stay online; also used to move them back')
    .option('--from <store>', 'move all sites of this store, instead of named sites')
    .action(async (names: string[], options: MoveOptions & { readonly from?: string }, command: Command) => {
      const session = sessionOf(command);
      const { from } = options;
      if ((names.length === 0) === (from === undefined))
        throw new UsageError('Specify either site names or --from with a store.');
      const sites: string[] = [];
      for (const name of names) sites.push((await siteOf(session, name)).body.id);
      const body = { ...moveTerms(options), ...(from === undefined ? { sites } : { from }) };
      const params = { header: idempotent(), query: changeQuery(options) };
      await printMoves(session, unwrap(await session.api.POST('/api/v1/sites/move', { params, body })).body, options);
    });

  noun
    .command('move-cancel <site...>')
    .description('cancel the move of sites, which then stay on their current store')
    .action(async (names: string[], _options: unknown, command: Command) => {
      const session = sessionOf(command);
      await forEachOf(names, async (name) => {
        const { id } = (await siteOf(session, name)).body;
        const params = { path: { id }, header: idempotent() };
        const { body } = unwrap(await session.api.POST('/api/v1/sites/{id}/move/cancel', { params }));
        session.printer.text(`${body.name} stays on the store ${body.spec.store}.`, body);
      });
    });

  noun
    .command('move-cleanup <site...>')
    .description('delete the old copies that moved sites left on their previous stores')
    .option(...WAIT_OPTION)
    .action(async (names: string[], options: ChangeOptions, command: Command) => {
      const session = sessionOf(command);
      await forEachOf(names, async (name) => {
        const { id } = (await siteOf(session, name)).body;
        const params = { path: { id }, header: idempotent() };
        await reportChange(
          session,
          unwrap(await session.api.POST('/api/v1/sites/{id}/move/release', { params })).body,
          options,
        );
      });
    });
}
