import { expect, it } from 'vitest';
import { listKindsWithStatus, OTHER_STATUSES, STATUS_KINDS } from './status-kinds.js';

it('every kind with a status is compared across the views, or has a reason why not', () => {
  const covered = [...Object.keys(STATUS_KINDS), ...Object.keys(OTHER_STATUSES)];
  expect(covered.toSorted()).toEqual(listKindsWithStatus().toSorted());
});
