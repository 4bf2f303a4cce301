import type { SmsKeyword } from '#libs/contracts';

/**
 * Returns the first keyword that matches an incoming message, or null. `recipients` are the forms of the number to
 * which it was sent.
 */
export function matchKeyword(
  keywords: readonly SmsKeyword[],
  { text, recipients }: { readonly text: string; readonly recipients: readonly string[] },
): SmsKeyword | null {
  const word = firstWord(text);
  const fitting = keywords.filter(
    (keyword) =>
      (keyword.word === '' || firstWord(keyword.word) === word) &&
      (keyword.numbers.length === 0 || recipients.some((recipient) => keyword.numbers.includes(recipient))),
  );
  return fitting.reduce<SmsKeyword | null>((best, one) => (best === null || one.order < best.order ? one : best), null);
}

/**
 * Ignores case and surrounding punctuation, because people write `Stop.`, `"STOP"` and `stop please`. The dot on an i is
 * ignored too, because Turkish pairs i with İ and ı with I.
 */
export const firstWord = (text: string): string =>
  (text.normalize('NFC').trim().split(/\s+/u)[0] ?? '')
    .replace(/^["'(\u201c\u201e]+|["').,!?\u201d\u201c]+$/gu, '')
    .replace(/[İı]/gu, 'i')
    .toLowerCase();
