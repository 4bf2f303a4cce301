import { expect, it } from 'vitest';
import { createRewording } from './reword-message.js';

const reword = createRewording({ nodes: ['node-1', 'node-10', 'mail'], stores: ['main'] });

it.each([
  ['node-1: The dump is damaged.', 'The dump is damaged.'],
  ['node-10 did not finish the restore.', 'The server did not finish the restore.'],
  ['Served by node-1, node-10, mail.', 'Served by the server.'],
  ['mail is busy. A node runs one at a time.', 'The server is busy. A server runs one at a time.'],
  ['An app server cannot use the store main.', 'A server cannot use the storage.'],
  ['Not served by mail: its store does not answer', 'Not served by the server: its storage does not answer'],
  ['It failed. The agent on node-1 is too old. No cgroup exists.', 'It failed. Ask your provider for the details.'],
  ['Add one with "directorate stores add".', 'Ask your provider for the details.'],
])('rewords "%s"', (message, expected) => {
  expect(reword(message)).toBe(expected);
});

it.each([
  'The database store was restored.',
  "Table 'node' is missing in html/node-1/the store.txt.",
  'mail.shop.example does not accept mail for the store.example.',
  "Unknown column 'uid' in node_modules",
])('leaves the names of the user alone in "%s"', (message) => {
  expect(reword(message)).toBe(message);
});
