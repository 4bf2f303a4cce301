/** The version of this program. */
export const VERSION = '0.5.0';
