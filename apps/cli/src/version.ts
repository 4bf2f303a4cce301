/** The version of this program. */
export const VERSION = '0.4.0';
