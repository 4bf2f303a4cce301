import type { Browser, Page } from 'playwright-core';
import { afterAll, beforeAll, beforeEach, expect, it } from 'vitest';
import { KNOWN_SECTIONS } from '#libs/contracts';
import { TestCluster } from '../../e2e/harness/cluster.js';
import { HandMachine } from '../../e2e/harness/hand-machine.js';
import { queueTls } from '../../e2e/harness/queue-tls.js';
import { runCli } from '../../e2e/redundancy/command-line.js';
import { openBrowser, originOf, tellPageOnFailure } from '../../shared/clients/browser.js';
import { openAdminPage } from '../harness/admin-page.js';
import { expectFit } from '../harness/looks.js';
import { openSiteTab } from '../harness/site-page.js';

let cluster: TestCluster;
let node: HandMachine;
let browser: Browser;
let page: Page;

beforeAll(async () => {
  cluster = await TestCluster.start({ redisTls: queueTls });
  const { manager, stores } = cluster;
  node = await HandMachine.join(manager, stores, 'node-1', ['storage', 'app-server']);
  const facts = JSON.stringify({ agentVersion: '0.4.0', sections: KNOWN_SECTIONS });
  await manager.query(
    `UPDATE machine SET facts = '${facts}', addresses = '[{"address": "10.77.0.11", "prefixLength": 24}]'`,
  );
  await cluster.setUp();
  const cli = (line: string) => runCli(manager, stores, line, 0);
  await cli('login');
  await cli('addresses add 192.0.2.80');
  await cli('stores add main --node node-1 --size 10G');
  await cli('databases services add main --node node-1');
  await cluster.admin.post('/sites', { name: 'shop', spec: { domains: ['shop.example'] } });
  await cli('databases add shop orders');
  await manager.query('UPDATE cluster SET is_rehearsal = true');
  await cluster.restart(() => Promise.resolve());
  browser = await openBrowser();
  page = await openAdminPage(browser, originOf(cluster.manager.server));
});
beforeEach(() => {
  tellPageOnFailure(page);
});
afterAll(async () => {
  await browser.close();
  await node.leave();
  await cluster.stop();
});

it('says that the cluster is a rehearsal', async () => {
  await page.locator('.banner-line', { hasText: 'rehearsal' }).waitFor();
  await expectFit(page, 'rehearsal-banner');
});

it("shows when a site's files and databases were backed up and verified", async () => {
  const { manager } = cluster;
  await manager.query(
    `UPDATE site SET created_at = now() - interval '30 days';
     INSERT INTO backup_repository (subject_id, first_seen_at)
       SELECT id, now() FROM store UNION SELECT id, now() FROM database_service ON CONFLICT DO NOTHING;
     INSERT INTO backup_part (subject_id, key, failure, first_seen_at, attempted_at, backed_up_at, verified_at)
       SELECT *, now(), now(), now() - interval '5 hours', now() - interval '3 days'
       FROM (SELECT store_id, name, NULL FROM site
         UNION SELECT service_id, id::text, 'A table differs.' FROM database_claim WHERE kind = 'database') parts`,
  );
  const [site] = await manager.query<{ id: string }>('SELECT id FROM site');
  await page.goto(`/panel/sites/${site?.id}/backups`);
  const card = page.getByRole('region', { name: 'Backups' });
  await card.scrollIntoViewIfNeeded();
  expect((await card.getByRole('definition').allInnerTexts()).join('|')).toMatch(
    /^5 h[^|]*\|3 d[^|]*ago\|5 h.*\|3 d.*failed/,
  );
  await expectFit(page, 'site-backup-times');
});

it('keeps the banner in view on a long page', async () => {
  await openSiteTab(page, 'Domains');
  await page.getByRole('button', { name: 'Add protected directory' }).scrollIntoViewIfNeeded();
  expect((await page.locator('.banner-line', { hasText: 'rehearsal' }).boundingBox())?.y).toBeGreaterThan(0);
});

it('says before an undo that the schedule keeps its backups', async () => {
  await cluster.admin.post('/backup-schedules', { name: 'nightly', spec: { keptMonths: 12 } });
  await page.goto('/panel/revisions');
  await page.getByRole('row', { name: 'Add the backup schedule' }).getByRole('button').last().click();
  await page.getByRole('menuitem', { name: 'Undo' }).click();
  await page.getByRole('dialog').getByText('12 monthly backups').waitFor();
  await expectFit(page, 'undo-backup-schedule');
});
