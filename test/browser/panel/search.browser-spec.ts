import type { Browser, Page } from 'playwright-core';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { KINDS } from '#libs/kinds';
import { requireAccepted } from '../../e2e/harness/hosting-provider.js';
import { SampleCluster } from '../../e2e/rules/support/sample-cluster.js';
import { logInAs, openBrowser, originOf, PATIENCE_MS } from '../../shared/clients/browser.js';
import { openAdminPage } from '../harness/admin-page.js';
import { expectFit } from '../harness/looks.js';

const LISTS = [
  ...KINDS.flatMap(({ noun, path }) => (path === null ? [] : { noun, path: path.replace('/api/v1', '') })),
  { noun: 'node', path: '/nodes' },
  { noun: 'user', path: '/users' },
  { noun: 'API token', path: '/tokens' },
  { noun: 'webhook', path: '/webhooks' },
  { noun: 'writer role', path: '/writer-roles' },
];
/** Settings have no name, so the search finds their page. */
const UNLISTED: Readonly<Record<string, readonly [typed: string, entry: string]>> = {
  'director-settings': ['director settings', 'page /settings/directors'],
  'sms-settings': ['sms settings', 'page /sms/overview'],
  redundancy: ['redundancy', 'page /redundancy/takeover'],
  'real-server': ['198.51.100.24', 'server '],
};

let sample: SampleCluster;
let browser: Browser;
let page: Page;

async function search(on: Page, words: string): Promise<void> {
  const field = on.getByRole('combobox', { name: 'Search everything' });
  if (!(await field.isVisible())) await on.keyboard.press('Control+k');
  await field.fill(words);
}

async function readFirst(path: string): Promise<{ id: string; name: string }> {
  return ((await sample.cluster.admin.get(path)).body as { items: { id: string; name: string }[] }).items[0]!;
}

const entryOf = (on: Page, id: string, noun: string) =>
  on.locator(`[data-entry$=" ${id}"]`).filter({ hasText: new RegExp(`^${noun}`, 'i') });

beforeAll(async () => {
  sample = await SampleCluster.start();
  const expiresAt = new Date(Date.now() + 86_400_000).toISOString();
  await requireAccepted(
    sample.cluster.admin.post('/tokens', { name: 'billing', spec: { scopes: ['sites:read'], expiresAt } }),
  );
  browser = await openBrowser();
  page = await openAdminPage(browser, originOf(sample.cluster.manager.server));
});
afterAll(async () => {
  await browser.close();
  await sample.stop();
});

describe('the search', () => {
  it('finds an object of every kind', async () => {
    const unfound: string[] = [];
    for (const { noun, path } of LISTS) {
      const { id, name } = await readFirst(path);
      await search(page, `${noun} ${name}`);
      const timeout = unfound.length === 0 ? PATIENCE_MS : 1000;
      await entryOf(page, id, noun)
        .waitFor({ timeout })
        .catch(() => unfound.push(noun));
    }
    expect(unfound).toEqual([]);
    await search(page, 'blog');
    await expectFit(page, 'search');
  });

  it.each(KINDS.filter(({ path }) => path === null))('finds the $plural', async ({ type }) => {
    const [typed, entry] = UNLISTED[type]!;
    await search(page, typed);
    await page.locator(`[data-entry^="${entry}"]`).waitFor();
  });

  it('leads to a page that shows the object', async () => {
    const unshown: string[] = [];
    for (const { noun, path } of LISTS.filter(({ path: list }) =>
      KINDS.every((kind) => !(kind.isSingle && kind.path?.endsWith(list))),
    )) {
      const { id, name } = await readFirst(path);
      await search(page, `${noun} ${name}`);
      await entryOf(page, id, noun).click();
      await page
        .locator('main')
        .getByText(name)
        .filter({ visible: true })
        .first()
        .waitFor({ timeout: 10_000 })
        .catch(() => unshown.push(noun));
    }
    expect(unshown).toEqual([]);
  }, 600_000);

  it('finds an object beyond the first page of its list', async () => {
    await sample.cluster.manager.query(
      `INSERT INTO plan SELECT (jsonb_populate_record(plan, jsonb_build_object(
         'id', '01ZZZZZZZZZZZZZZZZZZZZZ' || n, 'name', 'tariff-' || n))).*
       FROM plan, generate_series(100, 399) n WHERE name = 'large'`,
    );
    await search(page, 'plan tariff-399');
    await page.getByRole('option', { name: /tariff-399/ }).waitFor();
    await page.keyboard.press('Escape');
  });

  it('asks only for what the user may read', async () => {
    const viewer = await browser.newPage({ baseURL: originOf(sample.cluster.manager.server) });
    const refused: string[] = [];
    await sample.cluster.manager.query(`UPDATE app_user SET must_change_password = false`);
    await logInAs(viewer, 'anna', sample.environment['ANNA_PASSWORD']!);
    await viewer.getByRole('heading', { name: 'Dashboard' }).waitFor();
    viewer.on('response', (response) => response.status() >= 400 && refused.push(response.url()));
    await search(viewer, 'info@blog');
    await viewer.getByRole('option', { name: /^Mailbox info@blog.example/ }).waitFor();
    await search(viewer, 'zzz');
    await viewer.getByText('Nothing matches').waitFor();
    await search(viewer, 'user admin');
    expect(await entryOf(viewer, (await readFirst('/users?name=admin')).id, 'user').count()).toBe(0);
    expect(refused).toEqual([]);
    await viewer.close();
  });
});
