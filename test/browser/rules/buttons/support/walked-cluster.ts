import type { Browser } from 'playwright-core';
import type { Schemas } from '#libs/api-client';
import { type PublicDns, startPublicDns } from '../../../../e2e/harness/accounts.js';
import type { ApiClient } from '../../../../e2e/harness/api-client.js';
import { apiRoutes } from '../../../../e2e/harness/api-routes.js';
import { requireAccepted } from '../../../../e2e/harness/hosting-provider.js';
import { SampleCluster } from '../../../../e2e/rules/support/sample-cluster.js';
import { locateSample } from '../../../../e2e/rules/support/subjects.js';
import { logInAs, openBrowser, originOf, PATIENCE_MS } from '../../../../shared/clients/browser.js';
import { ACCEPTED_REFUSALS } from './accepted-refusals.js';
import { Judge, type Refusal } from './judge.js';
import { PageWalk } from './page-walk.js';
import { listPages, type Samples } from './pages.js';

const ONE_TIME = 'good for one login';
const PASSWORD = 'a password for tests only';

/** `owner` is a login of the site's account. `grantee` is a customer with a grant, and `helper` a viewer with grants. */
export type User = 'admin' | 'operator' | 'viewer' | 'helper' | 'owner' | 'grantee';

export interface WalkResult {
  readonly refusals: readonly string[];
  readonly pressCount: number;
}

/** The sample cluster with a user of each role, and a browser that presses their buttons. */
export class WalkedCluster {
  private constructor(
    readonly sample: SampleCluster,
    private readonly dns: PublicDns,
    readonly browser: Browser,
    readonly ids: Samples,
  ) {}

  static async start(): Promise<WalkedCluster> {
    const dns = await startPublicDns();
    const sample = await SampleCluster.start();
    const { admin } = sample.cluster;
    const findId = async (list: string, name?: string): Promise<string> =>
      (await locateSample(admin, `${list}/{id}`, name)).slice(list.length + 1);
    const ids = {
      node: sample.findNodeId('director-1'),
      service: await findId('/virtual-services', 'shop'),
      account: await findId('/accounts', 'acme'),
      site: await findId('/sites', 'blog'),
      operation: await findId('/operations'),
    };
    await addUsers(sample, ids);
    return new WalkedCluster(sample, dns, await openBrowser(), ids);
  }

  get admin(): ApiClient {
    return this.sample.cluster.admin;
  }

  logIn(user: User): Promise<ApiClient> {
    return this.sample.cluster.manager.logIn(user, PASSWORD);
  }

  /** Presses every button that the user is offered on the pages whose paths match, and lists what the API refuses. */
  async walk(user: User, wanted: RegExp): Promise<WalkResult> {
    const client = await this.logIn(user);
    const { scopes } = (await client.get('/sessions/current')).body as Schemas['SessionView'];
    const { items: grants } = (await client.get('/users/me/grants')).body as Schemas['Grants'];
    const judge = new Judge(await apiRoutes(), client, scopes, grants);
    const baseURL = originOf(this.sample.cluster.manager.server);
    await using page = await this.browser.newPage({ baseURL, reducedMotion: 'reduce' });
    page.setDefaultTimeout(PATIENCE_MS);
    await logInAs(page, user, PASSWORD);
    await page.locator('.masthead-end').waitFor();
    // After the login, the panel redirects a customer to their only site. Wait for that page, or the redirect could
    // navigate away from the first page whose buttons are to be pressed.
    await page.locator('main h1').first().waitFor();
    // Painting would take most of the CPU time.
    await page.evaluate(`document.documentElement.style.opacity = 0`);

    const walk = new PageWalk(page);
    const refusals = new Set<string>();
    let current = '';
    const record = async (judging: Promise<Refusal | null>): Promise<void> => {
      const place = [current.replaceAll(/[0-9A-Z]{26}/g, '{id}'), ...walk.trail.map(({ text }) => text)].join(' → ');
      const refusal = await judging.catch((error: unknown) =>
        page.isClosed() ? null : Promise.reject(error as Error),
      );
      if (refusal !== null && !isAccepted(refusal)) refusals.add(`${place}: ${refusal.route}: ${refusal.detail}`);
    };
    await page.route('/api/v1/**', (route) => record(judge.intercept(route)));
    page.on(
      'requestfinished',
      (request) => void (request.url().includes('dryRun=true') || record(judge.judgeAnswer(request))),
    );
    for (current of listPages(this.ids, wanted)) await walk.walk(current);
    await page.unrouteAll({ behavior: 'ignoreErrors' });
    return { refusals: [...refusals], pressCount: walk.pressCount };
  }

  async stop(): Promise<void> {
    await this.browser.close();
    await this.sample.stop();
    this.dns.stop();
  }
}

const isAccepted = ({ route, detail }: Refusal): boolean =>
  ACCEPTED_REFUSALS.some(([routes, details]) => routes.test(route) && details.test(detail));

async function addUsers({ cluster: { admin, manager } }: SampleCluster, ids: Samples): Promise<void> {
  const site = { resource: 'site', id: ids.site, scopes: ['sites:write'] };
  const service = { resource: 'virtual-service', id: ids.service, scopes: ['services:write'] };
  const node = { resource: 'node', id: ids.node, scopes: ['nodes:write'] };
  for (const [name, role, items] of [
    ['operator', 'operator', []],
    ['viewer', 'viewer', []],
    ['helper', 'viewer', [site, service, node]],
    ['grantee', 'customer', [site]],
  ] as const) {
    const id = await requireAccepted(admin.post('/users', { name, password: ONE_TIME, spec: { role } }));
    await requireAccepted(admin.put(`/users/${id}/grants`, { items }));
    await manager.firstLogIn(name, ONE_TIME, PASSWORD);
  }
  await requireAccepted(admin.post(`/accounts/${ids.account}/logins`, { name: 'owner', password: PASSWORD }));
}
