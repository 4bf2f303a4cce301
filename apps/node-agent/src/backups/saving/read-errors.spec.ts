import { expect, it } from 'vitest';
import { ReadErrors } from './read-errors.js';

const item = '/store/shop/a';

it.each([
  [{ Op: 'lstat', Path: item, Err: 2 }, undefined],
  [{ Op: 'open', Path: item, Err: 40 }, undefined],
  [{ Op: 'read', Path: item, Err: 5 }, 'read shop/a: i/o error'],
  [{ message: `lstat ${item}: no such file or directory` }, undefined],
  [{ message: `parts of ${item} not found in the repository index; storing the file again` }, undefined],
  [{ message: `read ${item}: input/output error` }, 'read shop/a: input/output error'],
])('sorts the error %o', async (error, reason) => {
  const errors = new ReadErrors('/store');
  errors.addLine('Warning: at least one source file could not be read');
  errors.addLine(JSON.stringify({ message_type: 'error', error, during: 'archival', item }));
  expect((await errors.list([])).get('shop')).toBe(reason);
});
