import { expect, it } from 'vitest';
import { actions, advise } from './advise.js';
import { DomainError } from './domain-error.js';
import { OwnerConflict, ownerMessageOf, toOwnerError } from './owner-messages.js';

it("shows the owner an error about the owner's own input as it is", () => {
  const error = new OwnerConflict("Table 'node' is missing in html/node-1/the store.txt.", {
    hint: 'Add it.',
  });
  expect(toOwnerError(error)).toBe(error);
});

it('replaces the message and all advice for operators', () => {
  const error = new DomainError('conflict', 'The store main is full.', {
    ...advise`Add one ${actions.call('stores.create')}.`,
    faults: [{ pointer: '/store', message: 'is on node-1' }],
    retryAfterSeconds: 3,
    forOwner: 'There is no space.',
  });
  expect(toOwnerError(error)).toMatchObject({
    code: 'conflict',
    message: 'There is no space.',
    hint: undefined,
    remedy: undefined,
    faults: [],
    retryAfterSeconds: 3,
  });
});

it.each([
  new DomainError('node-unreachable', 'node-1 has not reported.'),
  new DomainError('node-busy', 'node-1 is busy. A node runs one at a time.'),
  new DomainError('command-failed', 'The agent on node-1 is too old. No cgroup exists.'),
  new DomainError('command-timeout', 'node-1 did not finish the restore.'),
  new DomainError('conflict', 'restic is not installed on this node: apt install restic'),
  new DomainError('capacity', 'The disk of node-1 is full.'),
  new DomainError('not-found', 'There is no directory /var/lib/directorate/import.'),
  new Error('node-1: EACCES /var/lib/directorate'),
  'node-1',
])('hides the cluster in %s, which has no message for owners', (thrown) => {
  expect(ownerMessageOf(thrown)).toMatch(/^The server /);
  expect(ownerMessageOf(thrown)).not.toMatch(/node|agent|cgroup|directorate/);
});

it.each(['conflict', 'capacity', 'address-in-use', 'blast-radius'] as const)(
  'hides a refusal with the code %s if its maker has not thought of owners',
  (code) => {
    const faults = [{ pointer: '/spec', message: 'is on node-1' }];
    const error = toOwnerError(new DomainError(code, 'node-1 has the store main.', { hint: 'Ask node-1.', faults }));
    expect(error).toMatchObject({ code, hint: undefined, faults: [] });
    expect(error.message).toMatch(/^The server /);
  },
);
