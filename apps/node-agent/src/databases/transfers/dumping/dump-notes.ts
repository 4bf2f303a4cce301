/** Says what will be missing after a restore. */
export interface DumpNote {
  readonly text: string;
  /** The object that the dump lacks completely. Its kind is a word of SQL, such as `VIEW`. */
  readonly omitted?: { readonly kind: string; readonly name: string };
}

const SHOWN_MAX = 20;

/** Returns the first notes for the user, each on one line. */
export function summarizeNotes(notes: readonly DumpNote[]): string[] {
  // A name can contain a line break, which would end the comment that holds the note in a dump.
  const shown = notes.slice(0, SHOWN_MAX).map(({ text }) => text.replaceAll(/\p{Cc}/gu, ' '));
  return notes.length > SHOWN_MAX ? [...shown, `${notes.length - SHOWN_MAX} more such notes are not shown.`] : shown;
}
