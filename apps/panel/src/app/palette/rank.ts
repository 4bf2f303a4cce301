/** A searchable entry. `words` are search terms in addition to its title. */
export interface Findable {
  readonly title: string;
  readonly words: string;
}

export interface PaletteEntry extends Findable {
  readonly id: string;
  /** What the entry is, such as "Mailbox". */
  readonly label: string;
  readonly detail: string;
  /** Names the role that the user lacks for this action, or is null if the action is allowed. */
  readonly needs?: string | null;
  readonly run: () => void;
}

/**
 * Scores an entry against the search words. A match at the start of the title scores highest. Returns null if a word is
 * missing.
 */
function fitness({ title, words }: Findable, asked: readonly string[]): number | null {
  const name = title.toLowerCase();
  const all = `${name} ${words.toLowerCase()}`;
  let sum = 0;
  for (const word of asked) {
    if (name.startsWith(word)) sum += 4;
    else if (name.includes(` ${word}`)) sum += 3;
    else if (name.includes(word)) sum += 2;
    else if (all.includes(word)) sum += 1;
    else return null;
  }
  return sum;
}

export const splitWords = (typed: string): string[] =>
  typed
    .toLowerCase()
    .split(/[\s?]+/)
    .filter((word) => word !== '');

/** Returns the matching entries, best first. Entries with equal scores keep their order. */
export function rank<F extends Findable>(all: readonly F[], typed: string, limit: number): F[] {
  const asked = splitWords(typed);
  return all
    .flatMap((one) => {
      const fit = fitness(one, asked);
      return fit === null ? [] : [{ one, fit }];
    })
    .sort((a, b) => b.fit - a.fit)
    .slice(0, limit)
    .map(({ one }) => one);
}
