import type { Browser, Page } from 'playwright-core';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { createApiClient } from '#libs/api-client';
import { token } from '../../../apps/manager/src/init/token.js';
import { setUpFirstServer } from '../../../apps/manager/src/setup/first-server.js';
import type { TestManager } from '../../e2e/harness/manager.js';
import { queueTls } from '../../e2e/harness/queue-tls.js';
import { Stores } from '../../e2e/harness/stores.js';
import { runCli } from '../../e2e/redundancy/command-line.js';
import { planVirtualIp, PlayedServers, startManager } from '../../e2e/redundancy/played-server.js';
import { openBrowser, originOf, takePicture, tellPageOnFailure } from '../../shared/clients/browser.js';
import { openAdminPage } from '../harness/admin-page.js';
import { expectFit } from '../harness/looks.js';
import { openMenu } from '../harness/menu.js';

let stores: Stores;
let manager: TestManager;
let servers: PlayedServers;
let browser: Browser;
let page: Page;

const button = (name: string) => page.getByRole('button', { name, exact: true }).last();

beforeAll(async () => {
  stores = await Stores.start({ redisTls: queueTls });
  manager = await startManager(stores);
  await (await manager.logIn()).put('/cluster', { name: 'main', spec: { topology: 'one-nic', quorumIp: '10.77.0.1' } });
  servers = new PlayedServers(() => manager, stores);
  const [url, { joinKey }] = [originOf(manager.server), await servers.add('server-1', '10.77.0.1')];
  const api = createApiClient({ url, caPem: null, ...(await token(manager.config, 'setup', new Date())) });
  await setUpFirstServer(api, joinKey, planVirtualIp('10.77.0.80'), () => undefined);
  browser = await openBrowser();
  page = await openAdminPage(browser, url);
});
afterAll(async () => {
  await browser.close();
  await servers.stop();
  await manager.stop();
  await stores.stop();
});

describe('the wizard for two servers', () => {
  it('shows obstacles, keeps the input, and starts only after the warnings are accepted', async () => {
    tellPageOnFailure(page);
    const second = await servers.add('server-2', '10.77.0.12');
    second.checks = [
      { check: 'hosted-data', title: 'Accounts', result: 'warn', measured: '2 found', fix: 'Import them.' },
    ];
    second.installFault = 'No space left on device';
    await openMenu(page, 'High availability', 'Two servers');
    await button('Make highly available…').click();
    await page.getByLabel('Join key of the new host').fill(second.joinKey);
    await page.getByLabel('for the manager').fill('10.77.0.5');
    await page.getByLabel('for the store main').fill('10.77.0.6');
    await page.getByLabel('for the database service main').fill('10.77.0.12');
    await page.getByLabel('use the router as a tie-breaker').check();
    await page.getByLabel('Address of the router').fill('10.77.0.254');
    expect(await button('Check').isDisabled()).toBe(true);
    await page.getByLabel('I accept the risk').check();
    await expectFit(page, 'two-servers-hosts');
    await button('Check').click();
    await page.getByText('is an address of server-2 already').waitFor();
    await button('Back').click();
    await page.getByLabel('for the database service main').fill('10.77.0.7');
    await button('Check').click();
    await page.getByText('Replicate the store main at 10.77.0.6').waitFor();
    await page.getByText('Use the router 10.77.0.254 as the tie-breaker').waitFor();
    expect(await button('Start').isDisabled()).toBe(true);
    await takePicture(page, 'two-servers-plan');
    await page.getByLabel('Start despite the warnings').check();
    await button('Start').click();
    await page.getByRole('heading', { name: /No space left on device/ }).waitFor();
  });

  it('resumes a failed run without the drill, and cancels it', async () => {
    tellPageOnFailure(page);
    await expectFit(page, 'two-servers-run');
    await button('Resume…').click();
    await page.getByLabel('Skip the drill').check();
    await button('Resume').click();
    await page.getByText('Drill: move the manager').waitFor({ state: 'detached' });
    await button('Cancel run').click();
    await page.getByRole('dialog').getByRole('button', { name: 'Cancel run' }).click();
    await page.getByRole('heading', { name: /Pair server-1 with server-2 Cancelled/ }).waitFor();
  });

  it("asks for a new address for sites at the server's own, and for no other with the overlay", async () => {
    tellPageOnFailure(page);
    for (const line of [
      'login',
      'addresses add 10.77.0.1 --node server-1',
      'sites add shop.example --user shop --address 10.77.0.1',
    ])
      await runCli(manager, stores, line, 0);
    await page.reload();
    await button('Make highly available…').click();
    await page.getByLabel('Join key of the new host').fill(servers.all[1]?.joinKey ?? '');
    await page.getByLabel('New address for the sites').fill(' 10.77.0.81, ');
    await expectFit(page, 'two-servers-one-address');
    await page.getByLabel('encrypted overlay network').check();
    expect(await page.getByLabel('for the manager').count()).toBe(0);
    await button('Check').click();
    await page.getByText('Offer the panel and the API at 10.77.0.81').waitFor();
    await page.getByText('change A from 10.77.0.1 to 10.77.0.81').waitFor();
  });

  it('checks the network of a direct cable, and offers that of the latest run', async () => {
    tellPageOnFailure(page);
    const field = page.getByLabel('Network of a direct cable');
    await button('Back').click();
    await field.fill('10.9.0.1');
    await button('Check').click();
    await page.getByText('Must be a network with its prefix length').first().waitFor();
    await expectFit(page, 'two-servers-cable');
    await field.fill('10.9.0.0/30');
    await button('Check').click();
    await page.getByText('server-1 has no address in the replication network 10.9.0.0/30').waitFor();

    await manager.query(`UPDATE ha_run SET run = run || '{"replicationNetwork": "10.8.0.0/30"}'`);
    await page.reload();
    await button('Make highly available…').click();
    expect(await field.inputValue()).toBe('10.8.0.0/30');
    await field.clear();
    await page.getByLabel('Join key of the new host').fill(servers.all[1]?.joinKey ?? '');
    await page.getByLabel('New address for the sites').fill('10.77.0.81');
    await page.getByLabel('encrypted overlay network').check();
    await button('Check').click();
    await page.getByRole('dialog').getByText('Offer the panel and the API at 10.77.0.81').waitFor();
  });

  it("says on a node's page why its network cannot be tested", async () => {
    tellPageOnFailure(page);
    await page.goto(`/panel/nodes/${servers.all[0]?.id ?? ''}/network`);
    await button('Test network').click();
    await page.getByText('No other node is a director.').waitFor();
    await expectFit(page, 'node-network-test');
  });
});
