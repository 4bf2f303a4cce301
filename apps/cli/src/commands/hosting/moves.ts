import type { Command } from 'commander';
import { unwrap, type Schemas } from '#libs/api-client';
import { asChange, changeQuery, idempotent, settle, WAIT_OPTION, type ChangeOptions } from '../../change.js';
import type { SessionOf } from '../../cli.js';
import { forEachOf } from '../../each.js';
import { UsageError } from '../../exit-codes.js';
import { wholeNumber } from '../../options.js';
import { sizeText } from '../../output/sizes.js';
import type { Column } from '../../output/table.js';
import type { Session } from '../../session.js';
import { siteOf } from './find-site.js';

export interface MoveOptions extends ChangeOptions {
  readonly to: string;
  readonly keepDays?: number;
  readonly maxPause?: number;
  readonly together?: boolean;
}

const PLANNED: readonly Column<Schemas['PlannedMoveView']>[] = [
  { heading: 'SITE', cell: ({ name }) => name },
  { heading: 'FROM', cell: ({ from }) => from },
  { heading: 'SIZE', cell: ({ bytes, isSizeKnown }) => (isSizeKnown ? sizeText(bytes) : 'not known') },
  { heading: 'FILES', cell: ({ files, isSizeKnown }) => (isSizeKnown ? files : '') },
  { heading: 'TAKES ABOUT', cell: ({ seconds, isSizeKnown }) => (isSizeKnown ? `${seconds} s` : '') },
  { heading: 'PAUSE', cell: ({ pauseSeconds, isSizeKnown }) => (isSizeKnown ? `${pauseSeconds} s` : '') },
];

/** Options of whatever moves sites. */
export const asMove = (command: Command): Command =>
  asChange(command)
    .requiredOption('--to <store>', 'the store where their files shall be')
    .option(
      '--keep-days <days>',
      'how long the copy on the former store is kept (7; 0 deletes it at once)',
      wholeNumber,
    )
    .option('--together', 'switch all sites in one common pause; if one fails, all stay')
    .option('--max-pause <seconds>', 'break a pause off that takes longer, and try again later (30)', wholeNumber);

export const moveTerms = ({ to: store, keepDays, maxPause, together }: MoveOptions): Schemas['MoveStore'] => ({
  store,
  ...(together === true ? { together } : {}),
  ...(keepDays === undefined ? {} : { keepDays }),
  ...(maxPause === undefined ? {} : { maxPauseSeconds: maxPause }),
});

/** Follows sites on their way, or shows what a dry run has told of them. */
export async function tellMoves(
  session: Session,
  answer: Schemas['SiteMovesView'],
  options: ChangeOptions,
): Promise<void> {
  if (answer.operation !== null) {
    await settle(session, answer, options);
    return;
  }
  session.printer.list(answer, PLANNED);
  for (const { name, reason } of answer.left) session.printer.note(`${name} stays: ${reason}`);
  session.printer.note(
    answer.items.every(({ isPauseMeasured }) => isPauseMeasured)
      ? 'The pause is forecast from earlier moves of this cluster.'
      : 'No such move was measured in this cluster yet: the pause may be much longer.',
  );
  const room = `${sizeText(answer.neededBytes)} are needed on the other store, and ${sizeText(answer.freeBytes)} are free`;
  session.printer.note(`${room}. It takes about ${answer.seconds} s. Nothing was changed.`);
}

/** `sites move | stay | release`: to another store while they serve. */
export function addMoves(noun: Command, sessionOf: SessionOf): void {
  asMove(noun.command('move [site...]'))
    .description('move sites to another store while they serve; moving back is the same')
    .option('--from <store>', 'all sites of this store, instead of names')
    .action(async (names: string[], options: MoveOptions & { readonly from?: string }, command: Command) => {
      const session = sessionOf(command);
      const { from } = options;
      if ((names.length === 0) === (from === undefined)) throw new UsageError('Name sites, or a store with --from.');
      const sites: string[] = [];
      for (const name of names) sites.push((await siteOf(session, name)).body.id);
      const body = { ...moveTerms(options), ...(from === undefined ? { sites } : { from }) };
      const params = { header: idempotent(), query: changeQuery(options) };
      await tellMoves(session, unwrap(await session.api.POST('/api/v1/sites/move', { params, body })).body, options);
    });

  noun
    .command('stay <site...>')
    .description('cancel the move of sites; they stay on their store')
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
    .command('release <site...>')
    .description('delete what moved sites left on their former stores')
    .option(...WAIT_OPTION)
    .action(async (names: string[], options: ChangeOptions, command: Command) => {
      const session = sessionOf(command);
      await forEachOf(names, async (name) => {
        const { id } = (await siteOf(session, name)).body;
        const params = { path: { id }, header: idempotent() };
        await settle(
          session,
          unwrap(await session.api.POST('/api/v1/sites/{id}/move/release', { params })).body,
          options,
        );
      });
    });
}
