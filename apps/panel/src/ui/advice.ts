import { type ReceivedAdvice, wordAdvice } from '#libs/errors';
import { texts } from '../texts/index.js';

/** Words advice from the API with the panel's pages and buttons. */
export const inPanelWords = (advice: ReceivedAdvice): string => wordAdvice(advice, texts.remedyWords) ?? '';

export const capital = (word: string): string => word.charAt(0).toUpperCase() + word.slice(1);

/** Appends a hint to a message as a separate sentence. */
export const withHint = (message: string, advice: ReceivedAdvice): string => {
  const words = inPanelWords(advice);
  return words === '' ? message : `${message.replace(/(?<![.!?:])$/, '.')} ${words}`;
};

/** Normalises a JSON Pointer from the API to the form `/spec/address`, without a leading `#` or `/body`. */
export const plainPointer = (pointer: string): string => pointer.replace(/^#/, '').replace(/^\/body(?=\/|$)/, '');

type Labels = ReadonlyMap<string, string>;

/**
 * Names a field by its label in the form. Without a label, `/spec/health/checks/0/intervalMs` becomes `Health › Checks
 * 1 › Interval ms`.
 */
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

/** Replaces the JSON Pointer at the start of a message with the field's name. */
export const inFieldWords = (message: string, labels?: Labels): string =>
  message.replace(/^#?(?:\/\w+)+(?= )/, (pointer) => fieldWords(pointer, labels));
