/** Escapes plain text for one line or table cell of Markdown. */
export const escapeMarkdown = (text: string): string =>
  text.replaceAll(/[\\`*_[\]<>|~&#]/g, '\\$&').replaceAll(/\s+/g, ' ');
