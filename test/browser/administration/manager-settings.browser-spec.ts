import { readFile } from 'node:fs/promises';
import type { Browser, Page } from 'playwright-core';
import { afterAll, beforeAll, beforeEach, describe, expect, it } from 'vitest';
import { createCa, issueServerCertificate } from '#libs/pki';
import { RunningProcess } from '../../../apps/manager/src/administration/process/running-process.js';
import type { ApiClient } from '../../e2e/harness/api-client.js';
import { TestCluster } from '../../e2e/harness/cluster.js';
import type { TestManager } from '../../e2e/harness/manager.js';
import { openBrowser, originOf, tellPageOnFailure } from '../../shared/clients/browser.js';
import { openAdminPage } from '../harness/admin-page.js';
import { expectFit } from '../harness/looks.js';

let cluster: TestCluster;
let manager: TestManager;
let admin: ApiClient;
let browser: Browser;
let page: Page;
const button = (name: string) => page.getByRole('button', { name, exact: true });

beforeAll(async () => {
  cluster = await TestCluster.start();
  ({ manager, admin } = cluster);
  await admin.put('/cluster', { name: 'main', spec: { topology: 'one-nic', quorumIp: '192.0.2.10' } });
  browser = await openBrowser();
  page = await openAdminPage(browser, originOf(manager.server));
  await page.goto('/panel/settings/manager');
});
beforeEach(() => {
  tellPageOnFailure(page);
});
afterAll(async () => {
  await browser.close();
  await cluster.stop();
});

interface Told {
  readonly spec: { readonly minTlsVersion: string };
  readonly status: { readonly certificate: { readonly source: string } };
}
const told = async (): Promise<Told> => (await admin.get('/manager')).body as Told;

describe('the manager settings', () => {
  it('accepts a certificate after showing what it covers, and removes it with one click', async () => {
    const now = new Date();
    const ca = await createCa({ clusterId: 'x', now, years: 1 });
    const papers = await issueServerCertificate({ ...ca, dnsNames: ['panel.example.org'], now, days: 90 });
    await button('Upload a certificate').click();
    const dialog = page.getByRole('dialog');
    const [certificate, key] = await dialog.locator('input[type=file]').all();
    const file = (name: string, text: string) => ({ name, mimeType: 'text/plain', buffer: Buffer.from(text) });
    await certificate?.setInputFiles(file('fullchain.pem', papers.certificatePem.replaceAll('\n', '\r\n')));
    await dialog.getByText('has no private key').first().waitFor();
    await key?.setInputFiles(file('privkey.pem', papers.keyPem));
    await dialog.getByText('The certificate is valid for panel.example.org').waitFor();
    await expectFit(page, 'manager-certificate-dialog');
    await button('Use this certificate').click();
    await page.getByText('New connections use the uploaded certificate').waitFor();
    await page.getByText('You opened the panel by its IP address').waitFor();
    expect((await told()).status.certificate.source).toBe('uploaded');
    await expectFit(page, 'manager-uploaded');
    await button('Use the cluster certificate').click();
    await page.getByText('The panel uses the cluster certificate again').waitFor();
    expect((await told()).status.certificate.source).toBe('cluster');
  });

  it('says which clients a minimum of TLS 1.3 excludes, and saves the setting', async () => {
    await page.getByText(/Locks out browsers from before 2020/).waitFor();
    await page.getByRole('radio', { name: 'TLS 1.3 only' }).check();
    await button('Save').click();
    await page.getByText('Saved').first().waitFor();
    expect((await told()).spec.minTlsVersion).toBe('1.3');
  });

  it('runs the manager’s checks, and downloads a diagnosis', async () => {
    await button('Check now').click();
    await page.getByText(/problems? found/).waitFor();
    const [download] = await Promise.all([page.waitForEvent('download'), button('Collect a diagnosis').click()]);
    expect(download.suggestedFilename()).toMatch(/^directorate-[\dT-]+\.txt$/);
    await page.getByText(/directorate-.*\.txt, \d+ KiB$/).waitFor();
    const text = await readFile(await download.path(), 'utf8');
    for (const part of ['Doctor', 'Settings', 'Packages', 'Machines', 'Events', 'Log of the manager']) {
      expect(text).toContain(`== ${part} ==`);
    }
    expect(text).not.toMatch(/not available: |: unknown$/m);
    await expectFit(page, 'manager-checked');
  });

  it('restarts a supervised manager, and reconnects automatically', async () => {
    await page.getByText('systemctl restart directorate-manager').waitFor();
    const running = manager.app.get(RunningProcess, { strict: false });
    // The next process has a different start time.
    const end = (): void => void setTimeout(() => Reflect.set(running, 'startedAt', new Date()), 2500);
    running.attach({ recentLines: () => [], end });
    await page.reload();
    await button('Restart the manager').click();
    await page.getByRole('dialog').getByRole('button', { name: 'Restart the manager' }).click();
    await page.getByText('This page reconnects as soon as the manager is running again.').waitFor();
    await page.getByText('The manager is back').waitFor();
  });
});
