import MiniSearch, { type SearchOptions } from 'minisearch';
import { stemmer } from 'stemmer';

/** One section of a page. */
export interface SearchEntry {
  readonly url: string;
  readonly page: string;
  readonly heading: string;
  readonly text: string;
  /** The factor for the section's rank. */
  readonly weight: number;
}

/** A piece of an excerpt, which is either a word that was searched for, or the text between such words. */
export interface Piece {
  readonly text: string;
  readonly isMatch: boolean;
}

export interface Hit {
  readonly entry: SearchEntry;
  readonly excerpt: readonly Piece[];
}

export interface Results {
  readonly total: number;
  /** False if no section has all the words, and the hits have only some of them, or similar ones. */
  readonly isExact: boolean;
  /** The best hits. */
  readonly hits: readonly Hit[];
}

const WORD = /[\p{L}\p{N}]+/gu;
/** People type these words in questions, but the section with the answer need not have them. */
const FILLER = /^(a|an|the|my|i|to|of|in|is|do|does|can|how|what|why)$/i;
const HITS_MAX = 30;
const EXCERPT_LENGTH = 220;
const EXCERPT_LEAD = 50;
const PHRASE_BOOST = 3;

/** Returns a function that searches the entries. */
export function createSearch(entries: readonly SearchEntry[]): (query: string) => Results {
  const index = new MiniSearch<SearchEntry & { id: number }>({
    fields: ['heading', 'page', 'text'],
    tokenize: (text) => text.match(WORD) ?? [],
    processTerm: stemmer,
  });
  index.addAll(entries.map((entry, id) => ({ ...entry, id })));
  const lowerTexts = entries.map(({ heading, text }) => `${heading} ${text}`.toLowerCase());

  return (query) => {
    const phrase = query.trim().replaceAll(/\s+/g, ' ').toLowerCase();
    const options: SearchOptions = {
      tokenize: splitQuery,
      boost: { heading: 4, page: 1.5 },
      // The last word may not be finished yet.
      prefix: (_term, place, terms) => place === terms.length - 1,
      // Names such as `DIRECTORATE_API_PORT` consist of common words, and are only found by their exact spelling.
      boostDocument: (id: number) =>
        (entries[id]?.weight ?? 1) * (lowerTexts[id]?.includes(phrase) === true ? PHRASE_BOOST : 1),
    };
    const exact = index.search(query, { ...options, combineWith: 'AND' });
    const found = exact.length > 0 ? exact : index.search(query, { ...options, fuzzy: 0.25 });
    const hits = found.slice(0, HITS_MAX).flatMap(({ id, terms }) => {
      const entry = entries[id as number];
      return entry === undefined ? [] : { entry, excerpt: cutExcerpt(entry.text, phrase, terms) };
    });
    return { total: found.length, isExact: exact.length > 0, hits };
  };
}

function splitQuery(query: string): string[] {
  const words = query.match(WORD) ?? [];
  const keywords = words.filter((word) => !FILLER.test(word));
  return keywords.length > 0 ? keywords : words;
}

/** Cuts out the text around the phrase, or else around the first word with one of the stems. */
function cutExcerpt(text: string, phrase: string, stems: readonly string[]): Piece[] {
  const isMatch = (word: string): boolean => stems.includes(stemmer(word));
  const phraseAt = text.toLowerCase().indexOf(phrase);
  const matchAt = phraseAt >= 0 ? phraseAt : ([...text.matchAll(WORD)].find(([word]) => isMatch(word))?.index ?? 0);
  const start = matchAt > EXCERPT_LEAD ? text.lastIndexOf(' ', matchAt - EXCERPT_LEAD) + 1 : 0;
  const end = text.indexOf(' ', Math.max(matchAt, start + EXCERPT_LENGTH));
  const excerpt = (start > 0 ? '… ' : '') + (end < 0 ? text.slice(start) : `${text.slice(start, end)} …`);
  return excerpt.split(new RegExp(`(${WORD.source})`, 'u')).map((piece) => ({ text: piece, isMatch: isMatch(piece) }));
}
