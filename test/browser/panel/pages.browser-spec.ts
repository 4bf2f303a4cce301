import { afterAll, beforeAll, beforeEach, expect, it } from 'vitest';
import { SETTINGS_TABS } from '../../../apps/panel/src/pages/administration/settings-tabs.js';
import { tellPageOnFailure } from '../../shared/clients/browser.js';
import { expectFit } from '../harness/looks.js';
import { playCluster, type PlayedCluster } from '../harness/played-cluster.js';

/** The pages that every cluster has. Placeholders such as `:service` stand for an existing object. */
const PAGES = [
  'nodes',
  'nodes/:node',
  'nodes/:node/services',
  'policies',
  'imports',
  'services',
  'services/new',
  'services/:service',
  'operations',
  'operations/:operation',
  'revisions',
  'events',
  'alarms',
  'metrics',
  'users',
  'tokens',
  'audit',
  'sessions',
  'account',
  ...SETTINGS_TABS.map((tab) => `settings/${tab}`),
];

const LISTS = { ':service': '/virtual-services', ':node': '/nodes', ':operation': '/operations' };

let cluster: PlayedCluster;
const objects = new Map<string, string>();

beforeAll(async () => {
  cluster = await playCluster({ shop: '192.0.2.80' });
  for (const [placeholder, list] of Object.entries(LISTS))
    objects.set(placeholder, ((await cluster.admin.get(list)).body as { items: { id: string }[] }).items[0]!.id);
});
beforeEach(() => tellPageOnFailure(cluster.page));
afterAll(() => cluster.stop());

it.each(PAGES)('the page "%s" has no accessibility violations, and fits every window', async (path) => {
  const { page } = cluster;
  const errors: string[] = [];
  const listen = (message: { type(): string; text(): string }): void => {
    if (message.type() === 'error') errors.push(message.text());
  };
  page.on('console', listen);
  await page.goto(`/panel/${path.replace(/:\w+/, (name) => objects.get(name) ?? name)}`);
  await page.locator('#page-title').waitFor();
  await expectFit(page, path, ['best-practice']);
  page.off('console', listen);
  expect(errors).toEqual([]);
});
