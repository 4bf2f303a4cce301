import type { Browser, Page } from 'playwright-core';
import { afterAll, beforeAll, expect, it } from 'vitest';
import { type PublicDns, startPublicDns } from '../../e2e/harness/accounts.js';
import type { TestCluster } from '../../e2e/harness/cluster.js';
import { requireAccepted, startProvider } from '../../e2e/harness/hosting-provider.js';
import { openBrowser, originOf, PATIENCE_MS } from '../../shared/clients/browser.js';
import { openAdminPage } from '../harness/admin-page.js';
import { expectFit } from '../harness/looks.js';
import { openSiteTab } from '../harness/site-page.js';

let cluster: TestCluster;
let dns: PublicDns;
let browser: Browser;
let admin: Page;
let customer: Page;

const press = (page: Page, name: string) => page.getByRole('button', { name }).last().click();
const open = (page: Page, path: string) => page.goto(new URL(`/panel${path}`, page.url()).href);

async function fill(page: Page, fields: Record<string, string>): Promise<void> {
  for (const [label, value] of Object.entries(fields))
    await page
      .getByRole('dialog')
      .getByLabel(new RegExp(`^${label}`))
      .first()
      .fill(value);
}

async function save(page: Page): Promise<void> {
  await press(page, 'Save');
  await page.getByRole('dialog').waitFor({ state: 'detached' });
}

async function openTab(url: string): Promise<Page> {
  const page = await browser.newPage({ viewport: { width: 1280, height: 800 }, reducedMotion: 'reduce' });
  page.setDefaultTimeout(PATIENCE_MS);
  await page.goto(url);
  return page;
}

async function readSecret(label: string): Promise<string> {
  await admin.getByText('Directorate cannot show it again').or(admin.getByText('It works once')).waitFor();
  const secret = await admin.getByRole('dialog').getByRole('textbox', { name: label }).inputValue();
  await admin.getByRole('dialog').getByRole('button').last().click();
  return secret;
}

beforeAll(async () => {
  dns = await startPublicDns();
  cluster = await startProvider();
  browser = await openBrowser();
  admin = await openAdminPage(browser, originOf(cluster.manager.server));
});
afterAll(async () => {
  await browser.close();
  await cluster.stop();
  dns.stop();
});

it('adds a plan, and an account with its site and login', async () => {
  await open(admin, '/plans');
  await press(admin, 'Add plan');
  await fill(admin, { Name: 'small', Disk: '4096', Sites: '2' });
  await expectFit(admin, 'plan-dialog');
  await save(admin);
  await admin.getByRole('row', { name: /small 4096 2 Unlimited/ }).waitFor();
  await expectFit(admin, 'plans');

  await open(admin, '/accounts');
  await press(admin, 'Add account');
  await fill(admin, { Name: 'acme', Domain: 'acme.example' });
  await admin.getByRole('combobox', { name: 'Plan' }).selectOption('small');
  await expectFit(admin, 'order-dialog');
  await press(admin, 'Save');
  await cluster.manager.logIn('acme', await readSecret('Password'));
  await admin.getByRole('row', { name: /acme small Active 1 of 2/ }).waitFor();
  await expectFit(admin, 'accounts');
});

it('manages the logins, and opens the panel with a sign-in link, once', async () => {
  await admin.getByRole('link', { name: 'acme', exact: true }).click();
  await press(admin, 'Add login');
  await fill(admin, { Name: 'ada' });
  await press(admin, 'Add login');
  await cluster.manager.logIn('ada', await readSecret('Password'));
  await expectFit(admin, 'account');
  await press(admin, 'Create sign-in link: ada');
  const link = await readSecret('Sign-in link');
  customer = await openTab(link);
  await customer.getByRole('heading', { name: 'Account acme, plan small' }).waitFor();
  expect(customer.url()).not.toContain('sign-in');
  const late = await openTab(link);
  await late.getByText('The sign-in link has expired or has already been used.').waitFor();
  await late.close();
});

it('lets the customer add a site and a mail domain within the plan', async () => {
  await open(customer, '/sites');
  await press(customer, 'Add site');
  await fill(customer, { Domains: 'blog.example' });
  await expectFit(customer, 'customer-site-dialog');
  await save(customer);
  await customer.getByRole('heading', { name: 'blog.example', level: 1 }).waitFor();
  dns.records = [{ type: 'A', name: 'blog.example', data: '192.0.2.80' }];
  await openSiteTab(customer, 'Mail');
  await press(customer, 'Add mail domain');
  await save(customer);
  await customer.getByRole('button', { name: 'Mail settings of blog.example' }).waitFor();

  await open(customer, '/sites');
  await customer.getByText('2 of 2').waitFor();
  await expectFit(customer, 'customer-sites');
  await press(customer, 'Add site');
  await fill(customer, { Domains: 'third.example' });
  await press(customer, 'Save');
  await customer.getByText('The plan small allows 2 sites').waitFor();
  await press(customer, 'Cancel');
});

it('lets the customer prove a domain with its TXT record', async () => {
  await customer.getByRole('link', { name: 'blog.example' }).first().click();
  await openSiteTab(customer, 'Domains');
  await press(customer, 'Prove a domain…');
  const [proof = ''] = /account=\w+/.exec(await customer.getByRole('dialog').innerText()) ?? [];
  await press(customer, 'Prove');
  await customer.getByText('Public DNS does not show that blog.example is yours').waitFor();
  await expectFit(customer, 'prove-domain');
  dns.records = [{ type: 'TXT', name: '_directorate.blog.example', data: proof }];
  await press(customer, 'Prove');
  await customer.getByRole('button', { name: 'Prove a domain…', includeHidden: true }).waitFor({ state: 'detached' });
  await open(customer, '/sites');
});

it('lets an operator hand a domain over to a new account, and release one', async () => {
  const start = admin.url();
  await open(admin, '/accounts');
  await press(admin, 'Add account');
  await fill(admin, { Name: 'blogger', Domain: 'blog.example' });
  await press(admin, 'Save');
  await admin.getByRole('button', { name: 'Take these names and save' }).waitFor();
  await expectFit(admin, 'order-overlap');
  await press(admin, 'Take these names and save');
  await readSecret('Password');

  await open(admin, '/sites');
  await press(admin, 'Release a domain…');
  await fill(admin, { Domain: 'blog.example' });
  await press(admin, 'List the names');
  await admin.getByText('Sites lose these names').waitFor();
  await expectFit(admin, 'release-domain');
  await press(admin, 'Release');
  await admin.getByRole('link', { name: 'blog.example', includeHidden: true }).waitFor({ state: 'detached' });
  await admin.goto(start);
});

it('shows the customer why the account is suspended', async () => {
  await press(admin, 'Suspend');
  await fill(admin, { Reason: '<b>Invoice 1042</b> is overdue.' });
  await expectFit(admin, 'suspend-account');
  await press(admin, 'Suspend');
  await customer.getByText('<b>Invoice 1042</b> is overdue.').waitFor();
  expect(await customer.getByRole('button', { name: 'Add site' }).count()).toBe(0);
  await expectFit(customer, 'customer-suspended');
  await customer.getByRole('link', { name: 'acme.example' }).first().click();
  await customer.locator('.site-content > :first-child').getByText('is overdue.').waitFor();
  expect(await customer.getByRole('button', { name: 'Resume' }).count()).toBe(0);
  await expectFit(customer, 'customer-suspended-site');
});

it('asks before it terminates an account, and says that resuming it leaves the sites deleted', async () => {
  await press(admin, 'Terminate');
  await admin.getByRole('dialog').getByText('Affected sites: acme.example').waitFor();
  await admin.getByRole('dialog').getByRole('textbox').fill('acme');
  await expectFit(admin, 'terminate-account');
  await press(admin, 'Terminate');
  await admin.getByText('This account is terminated').waitFor();
  await admin.getByRole('dialog').waitFor({ state: 'detached' });
  await press(admin, 'Resume');
  await admin.getByRole('dialog').getByText('The sites stay deleted').waitFor();
  await press(admin, 'Resume');
  await admin.getByText('All sites of this account are deleted').waitFor();
  await expectFit(admin, 'resumed-account');
});

it("shows a customer without sites no “Read only”, and no scopes on another customer's site", async () => {
  const id = await requireAccepted(cluster.admin.post('/accounts', { name: 'fresh', spec: {} }));
  await requireAccepted(cluster.admin.post(`/accounts/${id}/logins`, { name: 'fresh' }));
  const link = (await cluster.admin.post(`/accounts/${id}/sign-in-links`, { login: 'fresh' })).body as { url: string };
  const { items } = (await cluster.admin.get('/sites')).body as { items: [{ id: string }] };
  const fresh = await openTab(originOf(cluster.manager.server) + link.url.slice(link.url.indexOf('/panel')));
  await fresh.getByRole('button', { name: 'Add site' }).waitFor();
  await open(fresh, `/sites/${items[0].id}`);
  await fresh.getByText('You have no access to this site').waitFor();
  await expectFit(fresh, 'foreign-site');
  expect(await fresh.locator('body').innerText()).not.toMatch(/Read only|scope/);
});

it('starts a custom token without scopes, and has a preset for billing', async () => {
  await open(admin, '/tokens');
  await press(admin, 'Create a token');
  await admin.getByRole('combobox', { name: 'Permissions' }).selectOption('custom');
  expect(await admin.getByRole('checkbox').count()).toBeGreaterThan(30);
  expect(await admin.getByRole('checkbox', { checked: true }).count()).toBe(0);
  await admin.getByRole('combobox', { name: 'Permissions' }).selectOption('billing');
  await admin.getByText('accounts:read, accounts:write', { exact: true }).waitFor();
  await expectFit(admin, 'billing-token');
});
