/** Reads a number from a line of `ss --info`, which leaves out the fields that are zero. */
export const readField = (line: string, name: string): number =>
  Number(new RegExp(`\\b${name}:(\\d+)`).exec(line)?.[1] ?? 0);
