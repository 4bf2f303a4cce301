import type { Browser, Page } from 'playwright-core';
import { afterAll, beforeAll, beforeEach, describe, expect, it } from 'vitest';
import { TestCluster } from '../../e2e/harness/cluster.js';
import { TestIdentityProvider } from '../../e2e/harness/identity-provider.js';
import type { TestManager } from '../../e2e/harness/manager.js';
import {
  logInAs,
  openBrowser,
  originOf,
  PATIENCE_MS,
  overflow,
  axeFaults,
  takePicture,
  tellPageOnFailure,
} from '../../shared/clients/browser.js';

let cluster: TestCluster;
let manager: TestManager;
let provider: TestIdentityProvider;
let browser: Browser;
let page: Page;

beforeAll(async () => {
  provider = await TestIdentityProvider.start();
  provider.visitor = { sub: '7', preferred_username: 'ada', name: 'Ada Lovelace', groups: ['staff', 'masters'] };
  cluster = await TestCluster.start();
  ({ manager } = cluster);
  await (
    await manager.logIn()
  ).put('/cluster', { name: 'main', spec: { topology: 'one-nic', quorumIp: '192.0.2.10' } });
  browser = await openBrowser();
  // The manager trusts the provider's CA, but this browser does not.
  const options = { viewport: { width: 1280, height: 900 }, ignoreHTTPSErrors: true };
  page = await (await browser.newContext({ ...options, baseURL: originOf(manager.server) })).newPage();
  page.setDefaultTimeout(PATIENCE_MS);
});
beforeEach(() => tellPageOnFailure(page));
afterAll(async () => {
  await browser.close();
  provider.stop();
  await cluster.stop();
});

describe('external users', () => {
  it('are configured on a card, log in with a button, and are marked in the user list', async () => {
    await logInAs(page, 'admin', 'a password for tests only');
    await page.getByRole('heading', { name: 'Dashboard' }).waitFor();
    await page.goto('/panel/settings/users');
    const ldap = page.getByRole('form', { name: 'LDAP directory' });
    await ldap.getByRole('button', { name: 'Active Directory' }).click();
    expect(await ldap.getByLabel('User name attribute').inputValue()).toBe('sAMAccountName');
    await ldap.getByLabel('On', { exact: true }).check();
    await ldap.getByRole('button', { name: 'Save' }).click();
    await ldap.getByText('must list at least one server').first().waitFor();
    await ldap.getByLabel('On', { exact: true }).uncheck();

    const oidc = page.getByRole('form', { name: 'OpenID Connect provider' });
    await oidc.getByLabel('Button text').fill('Test SSO');
    await oidc.getByLabel('Issuer').fill(provider.issuer);
    await oidc.getByLabel('CA certificate').fill(provider.ca);
    await oidc.getByLabel('Client ID').fill(provider.client.id);
    await oidc.getByLabel('Client secret').fill(provider.client.secret);
    await oidc.getByLabel('Admin groups').fill('masters');
    await oidc.getByLabel('On', { exact: true }).check();
    await oidc.getByRole('button', { name: 'Test' }).click();
    await oidc.getByText('The test passed.').waitFor();
    expect(await axeFaults(page)).toEqual([]);
    expect(await overflow(page)).toBe(0);
    await takePicture(page, 'user-sources');
    await oidc.getByRole('button', { name: 'Save' }).click();
    await page.locator('.pf-m-toast').getByText('Saved').waitFor();

    await page.context().clearCookies();
    await page.goto('/panel/?refused=no-role');
    await page.getByText('none of your groups has a role here').waitFor();
    expect(await axeFaults(page)).toEqual([]);
    await takePicture(page, 'log-in-refused');
    await page.getByRole('link', { name: 'Log in with Test SSO' }).click();
    await page.getByRole('heading', { name: 'Dashboard' }).waitFor();
    await page.goto('/panel/users');
    await page.getByRole('row').filter({ hasText: 'Ada Lovelace' }).getByText('OpenID Connect').waitFor();
    await page.goto('/panel/account');
    await page.getByText('Managed by the OpenID Connect provider').waitFor();
  });
});
