import { readFileSync } from 'node:fs';

/** Returns the rows of the tables in a section of the manual, without their heads and without backticks. */
export function readRows(page: string, heading: string): string[][] {
  const sections = readFileSync(`docs/${page}`, 'utf8').split(/^#+ /m);
  const section = sections.find((text) => text.startsWith(`${heading}\n`));
  if (section === undefined) throw new Error(`docs/${page} has no section "${heading}".`);
  const tables = section.replaceAll('`', '').match(/(^\|.*\n)+/gm) ?? [];
  const lines = tables.flatMap((table) => table.trimEnd().split('\n').slice(2));
  return lines.map((line) =>
    line
      .split('|')
      .slice(1, -1)
      .map((cell) => cell.trim()),
  );
}
