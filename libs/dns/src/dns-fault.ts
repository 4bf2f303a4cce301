/** Input that DNS cannot hold. The message is a sentence for the user, without a full stop. */
export class DnsFault extends Error {}

const QUOTED_MAX_LENGTH = 60;

/** Shortens a part of the input for a message. */
export const quote = (text: string): string =>
  JSON.stringify(text.length > QUOTED_MAX_LENGTH ? `${text.slice(0, QUOTED_MAX_LENGTH)}…` : text);
