const MAX_LENGTH = 63;
/** Leaves space for the number that makes a name unique. */
const MAX_STEM_LENGTH = 58;

/** Turns any text into a name that the API accepts, such as "Old page" into `Old-page`. The result can be empty. */
export const toObjectName = (text: string, maxLength = MAX_LENGTH): string =>
  text
    .normalize('NFKD')
    .replaceAll(/\p{M}/gu, '')
    .replaceAll('ß', 'ss')
    .replaceAll(/[^\w.-]+/g, '-')
    .replace(/^[._-]+/, '')
    .slice(0, maxLength)
    .replace(/[._-]+$/, '');

/** Makes a name from `words`, or else from `noun`, that is not among `taken`. */
export function suggestName(words: readonly string[], noun: string, taken: readonly string[]): string {
  const stem = toObjectName(words.join(' '), MAX_STEM_LENGTH) || toObjectName(noun);
  let name = stem;
  for (let number = 2; taken.includes(name); number += 1) name = `${stem}-${number}`;
  return name;
}
