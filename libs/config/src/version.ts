import manifest from '#package.json' with { type: 'json' };

/** The version of all of Directorate's programs, and of its API document. */
export const VERSION: string = manifest.version;
