/** Renders absolute paths as a file for `--exclude-file`, in which restic expands variables and wildcards and trims each line. */
export function renderExclusions(paths: readonly Buffer[]): Buffer {
  const lines = paths.map((path) => {
    const pattern = path
      .toString('latin1')
      .replaceAll(/[\\*?[\]]/g, String.raw`\$&`)
      .replaceAll('$', () => '$$')
      // A line of the file cannot contain a newline, so match the newline with the character range from tab to vertical
      // tab.
      .replaceAll('\n', '[\t-\v]');
    // Append a slash so that trailing spaces are not trimmed. restic ignores the slash itself.
    return `${pattern}/\n`;
  });
  return Buffer.from(lines.join(''), 'latin1');
}
