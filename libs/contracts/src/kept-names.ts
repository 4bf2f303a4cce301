export const KEPT_NAMES_SHOWN = 3;

/** Returns the warning about unpacked or imported names that are not UTF-8, or nothing if there are none. */
export const describeKeptNames = (paths: readonly string[]): string[] =>
  paths.length === 0
    ? []
    : [`Some names are not UTF-8. They keep their bytes, so that existing links work. Examples: ${paths.join(', ')}`];
