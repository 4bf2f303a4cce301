/** The most messages in one HTTP request, on every API. */
export const MESSAGES_MAX = 1000;
