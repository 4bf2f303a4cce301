import { wholeCharacters } from '#libs/sms';

/** Words of a provider as the journal takes them: for a control character it would refuse the whole batch. */
export const oneLine = (text: string, longest = 300): string =>
  wholeCharacters(text.slice(0, longest)).replace(/[\p{Cc}\p{Cf}\u2028\u2029]/gu, ' ');
