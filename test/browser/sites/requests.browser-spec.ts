import type { Page } from 'playwright-core';
import { afterAll, beforeAll, beforeEach, describe, expect, it } from 'vitest';
import type { ApiClient } from '../../e2e/harness/api-client.js';
import { tellPageOnFailure } from '../../shared/clients/browser.js';
import { expectFit } from '../harness/looks.js';
import { openSiteTab } from '../harness/site-page.js';
import { playCluster } from '../harness/played-cluster.js';

let page: Page;
let admin: ApiClient;
let stop: () => Promise<void>;

const button = (name: string) => page.getByRole('button', { name, exact: true });
const field = (name: string) => page.getByRole('dialog').getByRole('textbox', { name, exact: true });
const card = (name: string) => page.getByRole('region', { name, exact: true });

beforeAll(async () => {
  ({ page, admin, stop } = await playCluster({}));
  await admin.post('/addresses', { spec: { address: '192.0.2.80' } });
  await admin.post('/stores', { name: 'nas', spec: { kind: 'external', servers: ['10.77.0.40'], path: '/www' } });
  await admin.post('/sites', { name: 'shop', spec: { domains: ['shop.example'] } });
  await page.goto('/panel/sites');
  await page.getByRole('link', { name: 'shop.example' }).click();
  await openSiteTab(page, 'Domains');
});
beforeEach(() => {
  tellPageOnFailure(page);
});
afterAll(() => stop());

describe('the page of a site', () => {
  it('changes the request settings, and shows a mistake at its field', async () => {
    const dialog = page.getByRole('dialog');
    await button('Change request settings…').click();
    await dialog.getByLabel('Canonical host').selectOption('www.shop.example');
    await dialog.getByLabel('Paths without a file').selectOption('page');
    await field('Page for 404').fill('404.html');
    await button('Save').click();
    await dialog.getByText('such as /404.html').first().waitFor();
    await expectFit(page, 'site-requests-form');
    await field('Page for 404').fill('/404.html');
    await button('Save').click();
    await card('Requests').getByText('Go to /index.html').waitFor();
    const requestSettings = { canonicalHost: 'www.shop.example', indexOrder: 'php-first', notFoundPage: '/404.html' };
    expect((await admin.get('/sites')).body).toMatchObject({ items: [{ spec: { requestSettings } }] });
  });

  it('adds a redirect, but no loop', async () => {
    await button('Add redirect').click();
    await field('Name').fill('Old blog');
    await field('Path').fill('/blog');
    await field('Target').fill('/blog/new');
    await page.getByRole('checkbox', { name: 'Prefix', exact: true }).check();
    await button('Save').click();
    await page.getByRole('dialog').getByText('cause a loop').first().waitFor();
    await expectFit(page, 'site-redirect-form');
    await field('Target').fill('https://news.example/<b>articles</b>');
    await button('Save').click();
    await card('Redirects').getByText('<b>articles</b>').waitFor();
    expect((await admin.get('/redirects')).body).toMatchObject({
      items: [{ name: 'Old-blog', spec: { isPrefix: true, status: 301 } }],
    });
  });

  it('protects a directory with a password that is shown once', async () => {
    const dialog = page.getByRole('dialog');
    await button('Add protected directory').click();
    await field('Path').fill('/staff');
    await field('User name').fill('ada');
    await expectFit(page, 'site-protected-directory-form');
    await button('Save').click();
    await dialog.getByText('cannot show it again').waitFor();
    await dialog.getByRole('button').last().click();
    await card('Protected directories').getByText('/staff').waitFor();
    await expectFit(page, 'site-requests');
    expect((await admin.get('/protected-directories')).body).toMatchObject({
      items: [{ name: 'staff-ada', spec: { password: null } }],
    });
  });
});
