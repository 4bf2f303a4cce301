// Apart from the schemas, so that the process that translates .htaccess files starts without loading zod.

/**
 * What happens to a line of an `.htaccess` that cannot be applied as it is written. `exposed`: it denies something, and
 * has no effect. `closed`: nobody gets the files that it concerns, although it admits some visitors or runs a script.
 * `ignored`: any other line without effect.
 */
export const HTACCESS_EFFECTS = ['exposed', 'closed', 'ignored'] as const;
export const MAX_HTACCESS_NOTES = 100;
