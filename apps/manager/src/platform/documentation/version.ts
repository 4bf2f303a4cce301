/** The version of this program and of its API document. */
export const VERSION = '0.5.0';
