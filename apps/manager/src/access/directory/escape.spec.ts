import * as fc from 'fast-check';
import { AndFilter, EqualityFilter, FilterParser } from 'ldapts';
import { describe, expect, it } from 'vitest';
import { escapeDn, escapeFilter, fillTemplate } from './escape.js';

const text = fc.oneof(
  fc.string({ unit: 'binary' }),
  fc
    .array(fc.constantFrom('*', '(', ')', '\\', '\u0000', '{name}', '&', '|', '=', 'a', ',', '+', ' ', '#'))
    .map((all) => all.join('')),
);

describe('a template', () => {
  it('keeps the structure of the filter, and treats any input as literal text', async () => {
    await fc.assert(
      fc.property(text, (name) => {
        const filter = FilterParser.parseString(
          fillTemplate('(&(objectClass=person)(uid={name}))', { name }, escapeFilter),
        );
        if (!(filter instanceof AndFilter)) throw new Error('no longer an and');
        const [kind, own, ...more] = filter.filters;
        expect(more).toEqual([]);
        expect(kind).toMatchObject({ attribute: 'objectClass', value: 'person' });
        expect(own).toBeInstanceOf(EqualityFilter);
        if (own instanceof EqualityFilter) expect(own.value.toString()).toBe(name);
      }),
    );
  });

  it('fills only known placeholders, and never those inside an inserted value', () => {
    const values = { dn: 'cn={name}', name: 'ada' };
    expect(fillTemplate('(|(member={dn})(uid={name})(x={other}))', values, escapeFilter)).toBe(
      '(|(member=cn={name})(uid=ada)(x={other}))',
    );
  });
});

describe(escapeFilter.name, () => {
  it.each([
    ['*', '\\2a'],
    ['a)(uid=*', 'a\\29\\28uid=\\2a'],
    ['a\\b', 'a\\5cb'],
    ['\u0000', '\\00'],
    ['Jürgen', 'Jürgen'],
  ])('escapes %j as %s', (value, escaped) => expect(escapeFilter(value)).toBe(escaped));
});

describe(escapeDn.name, () => {
  it.each([
    ['ada,ou=admins', 'ada\\,ou\\=admins'],
    [' ada ', '\\ ada\\ '],
    ['#1', '\\#1'],
    ['a+b"c\\d;<e>', 'a\\+b\\"c\\\\d\\;\\<e\\>'],
  ])('escapes %j as %s', (value, escaped) => expect(escapeDn(value)).toBe(escaped));
});
