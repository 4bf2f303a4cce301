/** The most messages in one HTTP request, on every API. */
export const MESSAGES_MAX = 1000;

/** What fits into 255 parts of 153 characters. */
export const TEXT_CHARACTERS_MAX = 39_015;
