import type { Command } from 'commander';
import { unwrap, type Schemas } from '#libs/api-client';
import { idempotent } from '../../../change.js';
import type { SessionOf } from '../../../session.js';
import type { Column } from '../../../output/table.js';
import { siteOf } from '../lookup/find-site.js';

const EFFECTS: Readonly<Record<Schemas['HtaccessEffect'], string>> = {
  exposed: 'not enforced',
  closed: 'closed to everybody',
  ignored: 'ignored',
};

const COLUMNS: readonly Column<Schemas['HtaccessNoteView']>[] = [
  { heading: 'FILE', cell: ({ file, line }) => `${file}:${line}` },
  { heading: 'EFFECT', cell: ({ effect }) => EFFECTS[effect] },
  { heading: 'LINE', cell: ({ text }) => text },
];

/** Adds `sites htaccess`. */
export function addHtaccess(noun: Command, sessionOf: SessionOf): void {
  noun
    .command('htaccess <site>')
    .description("list the lines of a site's .htaccess files that are not applied")
    .action(async (name: string, _options: unknown, command: Command) => {
      const session = sessionOf(command);
      const params = { path: { id: (await siteOf(session, name)).body.id }, header: idempotent() };
      const { body } = unwrap(await session.api.POST('/api/v1/sites/{id}/htaccess/examine', { params }));
      session.printer.table(body, body.notes, COLUMNS);
      for (const { file, line, explanation } of body.notes)
        if (explanation !== undefined) session.printer.note(`${file}:${line}: ${explanation}`);
      session.printer.note(`Files read on ${body.node}: ${body.fileCount}. Lines not applied: ${body.noteCount}.`);
      if (!body.isComplete)
        session.printer.note('The site is too large to search completely, so some files were not read.');
    });
}
