import { describe, expect, it } from 'vitest';
import { servedSettingSchema } from '#libs/contracts';
import { DomainError } from '#libs/errors';
import type { SiteSetting } from '#libs/kinds';
import { StrictValidationPipe } from '../../platform/http/problems/validation.pipe.js';
import { buildWrittenSettings } from './setting-bodies.js';

const common = {
  label: 'Sample',
  noun: 'the sample',
  help: 'A sample.',
  isForNodes: true,
  isForOperators: false,
  flagGroup: 'Options',
  dialog: null,
} as const;
const text = { ...common, type: 'text', default: '', example: 'a' } as const;
const pattern = { regex: /^[a-z]+$/, message: 'must be letters' };

/** One setting of each form that the table of settings accepts. */
const SAMPLES = {
  isOn: { ...common, type: 'boolean', default: false, flags: { on: ['--on', ''], off: ['--no-on', ''] } },
  count: { ...common, type: 'integer', default: 1, min: 1, max: 9 },
  limit: { ...common, type: 'integer', nullMeans: 'none', min: 0, max: 9 },
  mode: { ...common, type: 'choice', default: 'a', choices: ['a', 'b'] },
  note: { ...text, maxLength: 3 },
  title: { ...text, default: 'a' },
  word: { ...text, pattern },
  notes: { ...text, isList: true, maxLength: 3 },
  words: { ...text, isList: true, pattern },
} as const satisfies Record<string, SiteSetting>;
type Name = keyof typeof SAMPLES;

const metatype = buildWrittenSettings(SAMPLES);

async function findFaults(body: object): Promise<string[]> {
  try {
    await new StrictValidationPipe().transform(body, { type: 'body', metatype });
    return [];
  } catch (error) {
    if (!(error instanceof DomainError)) throw error;
    return error.faults.map(({ pointer }) => pointer);
  }
}

describe('a declared setting', () => {
  it.each<[Name, unknown]>([
    ['isOn', true],
    ['count', 9],
    ['limit', 0],
    ['limit', null],
    ['mode', 'b'],
    ['note', 'a b'],
    ['title', 'Shop'],
    ['word', 'abc'],
    ['notes', ['abc', 'ü']],
    ['words', ['a', 'b']],
  ])('%s accepts %j, in the API and on the nodes', async (name, value) => {
    expect(await findFaults({ [name]: value })).toEqual([]);
    expect(servedSettingSchema(SAMPLES[name]).safeParse(value).success).toBe(true);
  });

  it('can be left out, or be emptied if it is empty by default', async () => {
    expect(await findFaults({})).toEqual([]);
    expect(await findFaults({ note: '', word: '', notes: [], words: [] })).toEqual([]);
  });

  it.each<[Name, unknown]>([
    ['isOn', 'true'],
    ['isOn', null],
    ['count', 0],
    ['count', 10],
    ['count', 1.5],
    ['count', null],
    ['limit', -1],
    ['mode', 'c'],
    ['note', 'abcd'],
    ['note', 'a\n'],
    ['note', ['a']],
    ['title', ''],
    ['word', 'a b'],
    ['word', 7],
    ['notes', 'a'],
    ['notes', ['abcd']],
    ['notes', Array.from({ length: 101 }, () => 'a')],
    ['words', ['a', '']],
    ['words', [['a']]],
  ])('%s refuses %j, in the API and on the nodes', async (name, value) => {
    expect(await findFaults({ [name]: value })).toEqual([`/${name}`]);
    expect(servedSettingSchema(SAMPLES[name]).safeParse(value).success).toBe(false);
  });
});
