/** Writes the name of a local file as the API's paths need it, where `\xNN` stands for one byte. */
export const escapeFileName = (name: string): string =>
  name.replaceAll(/\p{Cc}|\\(?=x[0-9a-fA-F]{2})/gu, (character) =>
    encodeURIComponent(character).toLowerCase().replaceAll('%', '\\x'),
  );

const BACKUP_FILE = /^(?!wordpress|latest\.).*\.(tar(\.(gz|bz2|xz|zst))?|tgz)$/i;
const BACKUP_DIRECTORY = /^(cpmove|backup)-/;

/** Whether a source can be a cPanel backup. The import directory also has dumps of databases and WordPress. */
export const isAccountBackup = ({ name, kind }: { readonly name: string; readonly kind: string }): boolean =>
  (kind === 'archive' ? BACKUP_FILE : BACKUP_DIRECTORY).test(name);

/** Dumps and sources of imports need plain names, but browsers save downloads as `shop (1).sql` or `shop.sql (1).gz`. */
export const toPlainFileName = (name: string): string =>
  name
    .replace(/(\.(?:sql|tar)) ?\((\d+)\)(\.\w+)$/i, '-$2$1$3')
    .replaceAll(/[^\w.+-]+/g, '_')
    .slice(-190)
    .replace(/^(?=\W)/, '_');
