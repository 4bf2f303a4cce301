import type { Browser, Page } from 'playwright-core';
import { afterAll, beforeAll, expect, it } from 'vitest';
import { KNOWN_SECTIONS, type MachineState, restoreStep } from '#libs/contracts';
import { TestCluster } from '../../e2e/harness/cluster.js';
import { HandMachine } from '../../e2e/harness/hand-machine.js';
import { queueTls } from '../../e2e/harness/queue-tls.js';
import { runCli } from '../../e2e/redundancy/command-line.js';
import { logInAs, openBrowser, originOf, tellPageOnFailure } from '../../shared/clients/browser.js';
import { expectFit } from '../harness/looks.js';
import { openSiteTab } from '../harness/site-page.js';

const FACTS = { agentVersion: '0.5.0', sections: [...KNOWN_SECTIONS] };
const PASSWORD = 'a password of their own';

let cluster: TestCluster;
let node: HandMachine;
let browser: Browser;
let page: Page;
let reporting: NodeJS.Timeout;
let document: MachineState | undefined;
const times: Record<string, string> = {};

async function playNode(): Promise<void> {
  const redis = await node.connect();
  await node.work(async ({ commandId, type, payload }) => {
    if (type === 'machine-state.apply') document = (payload as { state: MachineState }).state;
    const { step, backup = '' } = restoreStep.safeParse(payload).data ?? {};
    if (step === 'save') times[backup] = backup;
    const result = type === 'backup.list' ? { files: Object.keys(times), databases: {}, times } : { answers: [] };
    await node.answer(redis, commandId, { result });
  });
  const at = new Date().toISOString();
  const store = {
    state: 'ready' as const,
    detail: '',
    since: at,
    totalBytes: 2 ** 40,
    freeBytes: 2 ** 40,
    archives: [],
    folders: [],
  };
  const backup = { state: 'done' as const, detail: 'Backed up.', at };
  reporting = setInterval(() => {
    const stores = (document?.sections?.stores ?? []).map(({ id }) => ({ ...store, id, backup }));
    void node.report(redis, node.machineReport({ ...FACTS, stores })).catch(() => undefined);
  }, 500);
}

beforeAll(async () => {
  cluster = await TestCluster.start({ redisTls: queueTls });
  const { manager, stores, admin } = cluster;
  node = await HandMachine.join(manager, stores, 'node-1', ['storage', 'app-server']);
  await manager.query(
    `UPDATE machine SET facts = '${JSON.stringify(FACTS)}', addresses = '[{"address": "10.77.0.11", "prefixLength": 24}]'`,
  );
  await playNode();
  await cluster.setUp();
  const cli = (line: string) => runCli(manager, stores, line, 0);
  await cli('login');
  await cli('addresses add 192.0.2.80');
  await cli('stores add main --node node-1 --size 10G');
  const site = await admin.post('/sites', {
    name: 'shop',
    spec: { domains: ['shop.example'], documentRoot: 'public' },
  });
  times['2026-12-20'] = new Date().toISOString();
  await cli('sites cron-jobs add shop infect --schedule @daily --command ./infect');
  await cli('sites update shop --document-root . --wait');
  const user = await admin.post('/users', {
    name: 'owner',
    password: 'good for one login',
    spec: { role: 'customer' },
  });
  const { id } = (site.body as { object: { id: string } }).object;
  await admin.put(`/users/${(user.body as { id: string }).id}/grants`, {
    items: [{ resource: 'site', id, scopes: ['sites:write'] }],
  });
  await manager.firstLogIn('owner', 'good for one login', PASSWORD);
  browser = await openBrowser();
  page = await browser.newPage({ baseURL: originOf(manager.server), reducedMotion: 'reduce' });
  page.setDefaultTimeout(120_000);
  await logInAs(page, 'owner', PASSWORD);
});
afterAll(async () => {
  clearInterval(reporting);
  await browser.close();
  await node.leave();
  await cluster.stop();
});

it('shows a customer what a restore changes, and lets them undo it', async () => {
  tellPageOnFailure(page);
  const readServed = () => document?.sections?.sites?.served[0];
  const dialog = page.getByRole('dialog');
  await openSiteTab(page, 'Backups');
  await page.getByRole('button', { name: 'Restore 2026-12-20' }).click();
  await dialog.getByText('Restore the document root: html/public instead of html/').waitFor();
  await dialog.getByText('Remove the cron job infect').waitFor();
  await expectFit(page, 'site-restore-plan');
  await dialog.getByRole('button', { name: 'Restore', exact: true }).click();
  await page.getByRole('button', { name: 'Undo the last restore' }).waitFor();
  expect(readServed()).toMatchObject({ state: 'active', documentRoot: 'public' });
  await expectFit(page, 'site-restore-result');
  await page.getByRole('button', { name: 'Undo the last restore' }).click();
  await dialog.getByText('Restore the cron job infect').waitFor();
  await expectFit(page, 'site-restore-undo');
  await dialog.getByRole('button', { name: 'Undo', exact: true }).click();
  await expect.poll(() => readServed()?.cronJobs?.length).toBe(1);
});
