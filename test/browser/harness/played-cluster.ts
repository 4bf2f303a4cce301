import type { BrowserContextOptions, Page } from 'playwright-core';
import type { ApiClient } from '../../e2e/harness/api-client.js';
import { TestCluster } from '../../e2e/harness/cluster.js';
import type { TestManager } from '../../e2e/harness/manager.js';
import { queueTls } from '../../e2e/harness/queue-tls.js';
import type { Stores } from '../../e2e/harness/stores.js';
import { openBrowser, originOf } from '../../shared/clients/browser.js';
import { makeServices, PlayedDirector } from '../../e2e/harness/played-director.js';
import { openAdminPage } from './admin-page.js';

export interface PlayedCluster {
  readonly stores: Stores;
  readonly manager: TestManager;
  readonly admin: ApiClient;
  readonly director: PlayedDirector;
  /** The admin's tab, on the dashboard. */
  readonly page: Page;
  readonly stop: () => Promise<void>;
}

/** A real manager with a simulated director, these web services (name → virtual IP), and an admin's browser. */
export async function playCluster(
  services: Readonly<Record<string, string>>,
  options: BrowserContextOptions = {},
): Promise<PlayedCluster> {
  const cluster = await TestCluster.start({ redisTls: queueTls });
  const { stores, manager, admin } = cluster;
  const director = await PlayedDirector.join(manager, stores);
  await cluster.setUp();
  await makeServices(admin, services);
  const browser = await openBrowser();
  const page = await openAdminPage(browser, originOf(manager.server), options);
  const stop = async (): Promise<void> => {
    await browser.close();
    await director.leave();
    await cluster.stop();
  };
  return { stores, manager, admin, director, page, stop };
}
