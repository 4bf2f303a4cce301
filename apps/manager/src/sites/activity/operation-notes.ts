import { z } from 'zod';

const transferResult = z.object({
  file: z.string().optional(),
  previousDump: z.string().nullish(),
  notes: z.array(z.string()).optional(),
});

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
