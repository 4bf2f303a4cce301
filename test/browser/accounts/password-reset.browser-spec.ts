import type { Browser } from 'playwright-core';
import { afterAll, beforeAll, expect, it } from 'vitest';
import { TestCluster } from '../../e2e/harness/cluster.js';
import { decodeMail, MailServer } from '../../e2e/harness/mail-server.js';
import { openBrowser, originOf, PATIENCE_MS } from '../../shared/clients/browser.js';
import { expectFit } from '../harness/looks.js';

const PASSWORD = 'the password after the reset';
const server = new MailServer();
let cluster: TestCluster;
let browser: Browser;
let origin: string;

beforeAll(async () => {
  cluster = await TestCluster.start();
  browser = await openBrowser();
  origin = originOf(cluster.manager.server);
  const admin = await cluster.manager.logIn();
  await admin.patch('/alarms/notification', { spec: { mail: await server.listen(), panelUrl: origin } });
  const spec = { role: 'customer', email: 'owner@shop.example' };
  await admin.post('/users', { name: 'shop', password: 'the forgotten password', spec });
});
afterAll(async () => {
  await browser.close();
  await cluster.stop();
  await server.close();
});

it('lets a customer reset the password by mail, and change the address', async () => {
  const page = await browser.newPage({ viewport: { width: 1280, height: 800 }, reducedMotion: 'reduce' });
  page.setDefaultTimeout(PATIENCE_MS);
  const press = (name: string) => page.getByRole('button', { name }).click();
  const choosePassword = async (link: string): Promise<void> => {
    await page.goto(link);
    await page.getByLabel('New password, at least').fill(PASSWORD);
    await page.getByLabel('New password again').fill(PASSWORD);
    await press('Set the password');
  };
  await page.goto(`${origin}/panel/`);
  await press('Forgot your password?');
  await page.getByLabel('User name or e-mail address').fill('owner@shop.example');
  await expectFit(page, 'forgot-password');
  await press('Send the link');
  await page.getByText('Check your mail').waitFor();
  await expect.poll(() => server.mails, { timeout: PATIENCE_MS }).toHaveLength(1);
  const link = /^http\S+/m.exec(decodeMail(server.mails.join()))?.[0] ?? '';

  await choosePassword(link);
  await page.getByText('The password of shop has been changed').waitFor();
  expect(page.url()).not.toContain('reset-password');
  await page.getByRole('link', { name: 'Log in' }).click();
  await page.getByLabel('User name').fill('shop');
  await page.getByLabel('Password').fill(PASSWORD);
  await press('Log in');
  await page.locator('main.login').waitFor({ state: 'detached' });

  await page.goto(`${origin}/panel/account`);
  await press('Change the address');
  await page.getByRole('dialog').getByLabel('E-mail address').fill('new@shop.example');
  await page.getByRole('dialog').getByLabel('Current password').fill(PASSWORD);
  await press('Save');
  await page.getByText('goes to new@shop.example').waitFor();
  await expectFit(page, 'own-email');

  await choosePassword(link);
  await page.getByText('has already been used').waitFor();
  await expectFit(page, 'reset-password');
});
