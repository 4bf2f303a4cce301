import type { Page } from 'playwright-core';
import { afterAll, beforeAll, expect, it } from 'vitest';
import { requireAccepted } from '../../e2e/harness/hosting-provider.js';
import { originOf, PATIENCE_MS } from '../../shared/clients/browser.js';
import { playCluster, type PlayedCluster } from '../harness/played-cluster.js';

const TABS = 20;

let played: PlayedCluster;
const tabs: Page[] = [];
const streams: Page[] = [];

/** The list of policies does not poll, so it shows a new policy only after an event. */
async function expectLive(name: string, pages: readonly Page[]): Promise<void> {
  await requireAccepted(played.admin.post('/policies', { name, spec: {} }));
  for (const tab of pages) await tab.getByRole('heading', { name, exact: true }).waitFor();
}

beforeAll(async () => {
  played = await playCluster({});
});
afterAll(() => played.stop());

it(`keeps ${TABS} tabs live with one event stream`, async () => {
  const first = played.page.context();
  const options = { baseURL: originOf(played.manager.server), storageState: await first.storageState() };
  const context = await first.browser()!.newContext(options);
  await played.page.close();
  context.setDefaultTimeout(PATIENCE_MS);
  for (let count = 0; count < TABS; count += 1) {
    const tab = await context.newPage();
    tab.on('request', (request) => request.url().includes('/events/stream') && streams.push(tab));
    await tab.goto('/panel/policies');
    await tab.getByRole('heading', { name: /^default/ }).waitFor();
    tabs.push(tab);
  }
  await expectLive('first', tabs);
  expect(await tabs[0]!.evaluate('navigator.locks.query().then(({ held }) => held.length)')).toBe(1);
}, 600_000);

it('passes the stream on when its tab is closed', async () => {
  const holder = streams.at(-1)!;
  await holder.close();
  await expectLive('second', tabs.filter((tab) => tab !== holder).slice(-3));
});

it('takes the stream away from a tab that is frozen', async () => {
  const holder = streams.at(-1)!;
  const session = await holder.context().newCDPSession(holder);
  await session.send('Debugger.enable');
  await session.send('Debugger.pause');
  await expectLive('third', tabs.filter((tab) => tab !== holder && !tab.isClosed()).slice(-3));
  expect(streams.at(-1)).not.toBe(holder);
});
