import { expect, it } from 'vitest';
import { nameRefusedAction } from './refused-action.js';

it.each([
  ['POST', '/sites', 'site.create'],
  ['PATCH', '/sites/:id', 'site.update'],
  ['POST', '/sites/:id/backups/restore', 'site.backups.restore'],
  ['POST', '/sites/:id/backups', 'site.backups.create'],
  ['DELETE', '/policies/:id', 'policy.delete'],
  ['POST', '/sms/links', 'sms-link.create'],
  ['DELETE', '/nodes/:id/maintenance', 'node.maintenance.delete'],
  ['PUT', '/cluster', 'cluster.update'],
])('names %s %s as %s', (method, route, action) => {
  expect(nameRefusedAction(method, `/api/v1${route}`).action).toBe(action);
});
