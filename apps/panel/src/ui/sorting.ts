/** Made when first needed: to load its rules would hold the first page up. */
let words: Intl.Collator | undefined;

/** As people sort: `web-2` before `web-10`, `10.0.0.9` before `10.0.0.10`. */
export const inOrder = (one: string, other: string): number =>
  (words ??= new Intl.Collator('en', { numeric: true, sensitivity: 'base' })).compare(one, other);
