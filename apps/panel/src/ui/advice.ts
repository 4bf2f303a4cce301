import { texts } from '../texts/index.js';

/** A hint of the API in the words of these pages. */
export const inPanelWords = (hint: string | null | undefined): string =>
  texts.advice.reduce(
    (text, [pattern, words]) =>
      typeof words === 'string' ? text.replace(pattern, words) : text.replace(pattern, words),
    hint ?? '',
  );

export const capital = (word: string): string => word.charAt(0).toUpperCase() + word.slice(1);

/** A hint follows its message as a sentence of its own. */
export const withHint = (message: string, hint: string | null | undefined): string => {
  const words = inPanelWords(hint);
  return words === '' ? message : `${message.replace(/(?<![.!?:])$/, '.')} ${words}`;
};

/** What a field's pointer is called by the API: `/spec/address`, with or without `/body` before it. */
export const plainPointer = (pointer: string): string => pointer.replace(/^#/, '').replace(/^\/body(?=\/|$)/, '');

type Labels = ReadonlyMap<string, string>;

/** By its label in the form, else `/spec/health/checks/0/intervalMs` as people read it: `Health › Checks 1 › Interval ms`. */
export function fieldWords(pointer: string, labels?: Labels): string {
  const [, field = '', index] = /^(.*?)(?:\/(\d+))?$/.exec(plainPointer(pointer)) ?? [];
  const own = labels?.get(plainPointer(pointer));
  if (own !== undefined) return texts.labelled(own);
  const list = labels?.get(field);
  if (list !== undefined) return texts.entryOf(Number(index) + 1, texts.labelled(list));
  const parts = pointer
    .replace(/^#/, '')
    .split('/')
    .filter((part) => part !== '' && !['body', 'spec'].includes(part));
  const words = parts.map((part) => capital(part.replace(/[A-Z]/g, (letter) => ` ${letter.toLowerCase()}`)));
  return words
    .join(texts.fieldPath)
    .replaceAll(new RegExp(`${texts.fieldPath}(\\d+)`, 'g'), (_all, index) => ` ${Number(index) + 1}`);
}

/** A message that begins with the pointer of its field. */
export const inFieldWords = (message: string, labels?: Labels): string =>
  message.replace(/^#?(?:\/\w+)+(?= )/, (pointer) => fieldWords(pointer, labels));
