/** Removes the final period and the initial capital. A word such as `CAs` or `MariaDB` keeps its capital. */
export const toMidSentence = (text: string): string =>
  text.replace(/^[A-Z][a-z]*\b/, (word) => word.toLowerCase()).replace(/\.$/, '');
