import { z } from 'zod';

/** A node's progress report, or what a restore has done with an address or a zone. */
const REPORT = /^(?:\S+: \d+ % |(?=Restore |Skip ))(.*)/s;
/** Every node reports this for every change. */
const ROUTINE = 'the document is stored';

const transferResult = z.object({
  file: z.string().optional(),
  previousDump: z.string().nullish(),
  notes: z.array(z.string()).optional(),
});

/** Picks from an operation's log what matters to the owner of a site. */
export const listLogNotes = (lines: readonly string[]): string[] =>
  lines.flatMap((line) => REPORT.exec(line)?.[1] ?? []).filter((note) => note !== ROUTINE);

/** Describes the result of a dump or an import. Other results have no notes. */
export function listResultNotes(kind: string, result: unknown): string[] {
  if (!kind.startsWith('database.')) return [];
  const { file, previousDump, notes = [] } = transferResult.safeParse(result).data ?? {};
  return [
    ...(file === undefined ? [] : [`The dump is in ${file}.`]),
    ...notes,
    ...(typeof previousDump === 'string' ? [`The previous contents are in ${previousDump}.`] : []),
  ];
}
