import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { decodeCursor, encodeCursor } from './cursor.js';

describe(decodeCursor.name, () => {
  const ofNodes = { list: 'node', sort: 'name', direction: 'next', id: '1', value: 'a' } as const;

  it('decodes an encoded cursor to the same value', async () => {
    const parts = fc.record({
      list: fc.string(),
      sort: fc.stringMatching(/^[a-zA-Z]{1,10}(:(asc|desc))?$/),
      direction: fc.constantFrom('next' as const, 'prev' as const),
      id: fc.stringMatching(/^[0-9A-Z]{26}$/),
      value: fc.string().filter((text) => !text.includes('\0')),
    });
    await fc.assert(
      fc.property(parts, (cursor) => {
        expect(decodeCursor(encodeCursor(cursor), cursor.list, cursor.sort)).toEqual(cursor);
      }),
    );
  });

  it('treats a sort without a direction as ascending', () => {
    expect(decodeCursor(encodeCursor(ofNodes), 'node', 'name:asc')).toEqual(ofNodes);
  });

  it.each([
    ['another list', 'user', 'name', 'is a cursor of another list'],
    ['another sort', 'node', 'state', 'is a cursor of a list sorted by name:asc, not by state:asc'],
    ['the other direction', 'node', 'name:desc', 'is a cursor of a list sorted by name:asc, not by name:desc'],
  ])('refuses the cursor of %s with the reason', (_what, list, sort, message) => {
    expect(() => decodeCursor(encodeCursor(ofNodes), list, sort)).toThrow(
      expect.objectContaining({ faults: [expect.objectContaining({ pointer: '/query/cursor', message })] }),
    );
  });

  it('refuses any other input with a validation error, and never crashes', async () => {
    const anything = fc.oneof(
      fc.string(),
      fc.json().map((text) => Buffer.from(text).toString('base64url')),
    );
    await fc.assert(
      fc.property(anything, (text) => {
        expect(() => decodeCursor(text, 'node')).toThrow(
          expect.objectContaining({
            code: 'invalid-input',
            faults: [expect.objectContaining({ pointer: '/query/cursor' })],
          }),
        );
      }),
    );
  });
});
