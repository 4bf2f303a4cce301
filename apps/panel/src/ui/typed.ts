/** Splits input at commas and line breaks, and trims each item. */
export const wordsIn = (text: string): string[] =>
  text
    .split(/[,\n]/)
    .map((word) => word.trim())
    .filter((word) => word !== '');

/** Parses a number field. Empty input gives null. */
export const countIn = (text: string): number | null => (text.trim() === '' ? null : Number(text));
export const textOf = (count: number | null | undefined): string =>
  count === null || count === undefined ? '' : String(count);

export const linesIn = (text: string): string[] => text.split('\n').filter((line) => line.trim() !== '');
