import { actions, advise } from './advise.js';

/** What to do after the error `encoding-required`. */
export const ENCODING_ADVICE = advise`The encoding depends on the language of the computer that made the archive. For example, for Windows in Western Europe, ${actions.repeatWith('encoding', 'cp850')}.`;
