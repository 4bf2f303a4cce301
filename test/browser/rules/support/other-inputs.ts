import { shuffle } from '../../../e2e/rules/support/field-change.js';
import type { Control } from './page-script.js';

const IPV4 = /(\d+\.\d+\.\d+)\.\d+/;
const PASSWORDS = ['YW5vdGhlciBwYXNzd29yZCB0aGF0IHRoZSB0d28gc2hhcmU=', 'secret12'];
const TEXTS = ['x1', '7', '198.51.100.77', 'x@blog.example', '/x', 'https://x.example/x', 'x: 1'];

/** Proposes what a user could enter instead. The manager may refuse some of it. */
export async function proposeInputs(control: Control, seed: number): Promise<string[]> {
  const { type, value, options } = control;
  if (type === 'checkbox') return [String(value === 'false')];
  if (type === 'radio') return value === 'true' ? [] : ['true'];
  if (type === 'password') return PASSWORDS;
  // The first option often turns something off, so it comes last.
  const proposed =
    type === 'select-one'
      ? [...(await shuffle(options.slice(1), seed)).slice(0, 3), ...options.slice(0, 1)]
      : await proposeTexts(control, seed);
  return proposed.filter((text) => text !== '' && text !== value);
}

async function proposeTexts({ type, value, placeholder, min }: Control, seed: number): Promise<string[]> {
  if (value === '') return type === 'number' ? [String(Number(min) + 7), '200'] : [placeholder, ...TEXTS];
  const numbers = /^[\d.]+$/.test(value) && Number(value) >= 0 ? [Number(value) + 1, Math.abs(Number(value) - 1)] : [];
  if (numbers.length > 0) return [...(await shuffle(numbers, seed)), Number(value) + 10].map(String);
  // A text can hold several fields, such as a name and a value, so it is changed at both ends.
  const renumbered = [/[1-9]/, /\d(?=\D*$)/].map((digit) => value.replace(digit, (old) => (old === '3' ? '4' : '3')));
  return [value.replace(IPV4, '$1.199'), `x${value}`, `${value}x`, ...renumbered];
}
