/** Adds a full stop, unless the text is empty or already ends like a sentence. */
export const endSentence = (text: string): string => (text === '' || /[.!?…]$/.test(text) ? text : `${text}.`);
