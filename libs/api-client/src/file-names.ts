/** Writes the name of a local file as the API's paths need it, where `\xNN` stands for one byte. */
export const escapeFileName = (name: string): string =>
  name.replaceAll(/\p{Cc}|\\(?=x[0-9a-fA-F]{2})/gu, (character) =>
    encodeURIComponent(character).toLowerCase().replaceAll('%', '\\x'),
  );

/** Dumps and sources of imports need plain names, but browsers save downloads as `shop (1).sql` or `shop.sql (1).gz`. */
export const toPlainFileName = (name: string): string =>
  name
    .replace(/(\.(?:sql|tar)) ?\((\d+)\)(\.\w+)$/i, '-$2$1$3')
    .replaceAll(/[^\w.+-]+/g, '_')
    .slice(-190)
    .replace(/^(?=\W)/, '_');
