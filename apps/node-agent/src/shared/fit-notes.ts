import { oneLine } from './one-line.js';

const NOTE_MAX_LENGTH = 300;

/** Shortens the notes of an import to what an answer to the manager may hold, and says how many are missing. */
export function fitNotes(notes: readonly string[], countMax: number): string[] {
  const shown = notes.slice(0, notes.length > countMax ? countMax - 1 : countMax);
  const missing = notes.length - shown.length;
  const fitted = shown.map((note) => oneLine(note, NOTE_MAX_LENGTH));
  return missing === 0 ? fitted : [...fitted, `${missing} more notes on what was skipped or changed are not shown.`];
}
