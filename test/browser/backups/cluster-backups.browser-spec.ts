import { readFile } from 'node:fs/promises';
import type { Page } from 'playwright-core';
import { afterAll, beforeAll, beforeEach, describe, expect, it } from 'vitest';
import { recoveryKit } from '#libs/contracts';
import { tellPageOnFailure } from '../../shared/clients/browser.js';
import { expectFit } from '../harness/looks.js';
import { playCluster } from '../harness/played-cluster.js';

let page: Page;
let stop: () => Promise<void>;

const button = (name: string) => page.getByRole('button', { name, exact: true });
const reminder = () => page.getByText('only with the current recovery kit');

beforeAll(async () => {
  const cluster = await playCluster({});
  ({ page, stop } = cluster);
  await cluster.admin.post('/stores', {
    name: 'nas',
    spec: { kind: 'external', servers: ['10.77.0.40'], path: '/www' },
  });
});
beforeEach(() => {
  tellPageOnFailure(page);
});
afterAll(() => stop());

describe('the page Backups', () => {
  it('shows the SSH key before the test, and enables backups', async () => {
    await page.getByRole('link', { name: 'Backups', exact: true }).click();
    await button('Enable backups').click();
    expect(await page.getByRole('textbox', { name: 'Public key' }).inputValue()).toMatch(/^ssh-ed25519 /);
    await page.getByLabel('Location').fill('backup@nas.example:backups');
    await button('Test and save').click();
    await page.getByText('needs an absolute directory').first().waitFor();
    await expectFit(page, 'backups-sftp');
    await page.getByLabel('Location').fill('backup@nas.example:/srv/backups');
    await button('Test and save').click();
    await reminder().waitFor();
    await page.getByRole('row', { name: 'Store nas' }).getByText('No backups').waitFor();
    await expectFit(page, 'backups-enabled');
  });

  it('asks for the kit on other pages until it is downloaded, and again after a change', async () => {
    await page.goto('/panel/nodes');
    await reminder().getByRole('link').click();
    const [download] = await Promise.all([page.waitForEvent('download'), button('Download the recovery kit').click()]);
    const kit = recoveryKit.parse(JSON.parse(await readFile(await download.path(), 'utf8')));
    expect(kit.location).toMatchObject({ host: 'nas.example' });
    await reminder().waitFor({ state: 'detached' });

    await button('Change destination').click();
    await page.getByLabel('S3-compatible storage').check();
    await page.getByLabel('Location').fill('s3.example/bucket');
    await page.getByLabel('Access key ID').fill('ID');
    await page.getByLabel('Secret access key').fill('secret');
    await expectFit(page, 'backups-s3');
    await button('Test and save').click();
    await reminder().waitFor();
  });

  it('disables backups', async () => {
    await button('Disable').click();
    await page.getByRole('dialog').getByRole('button', { name: 'Disable' }).click();
    await button('Enable backups').waitFor();
  });
});
