import type { Schemas } from '#libs/api-client';
import { embedFile } from '#libs/host';
import {
  eventually,
  expect,
  expectEqual,
  expectInTime,
  type Measure,
  PATIENCE_MS,
} from '../../../../lab/src/checks/expect.js';
import { DIRECTOR, MANAGER, type ScenarioMember } from '../../support/machines.js';
import type { Scenario } from '../../support/scenario.js';
import { APP_SERVERS, type HostingCluster } from '../hosting-cluster.js';
import { CachedBlog } from './cached-blog.js';

const VISITORS_PLUGIN = embedFile(import.meta.url, './visitors-plugin.php');
const POST = '/hello-world/';
const STYLE = '/wp-includes/css/dashicons.min.css';
/** What Alice sends besides her user agent, for each way in which the plugin answers her differently. */
const WAYS: Readonly<Record<string, readonly string[]>> = {
  session: [],
  'new-cart': [],
  vary: [],
  checkout: [],
  device: ['--user-agent', 'alice Mobile'],
  crash: [],
  cart: ['--cookie', 'cart=alice'],
  key: ['--header', 'X-Shop-Key: alice'],
  token: ['--header', 'Authorization: alice'],
};
/** The default health check brings a node back after two to four seconds. This time also covers rendering the page. */
const RETURN_MS = 3000;
const [FIRST, , THIRD] = APP_SERVERS;

async function checkPrivacy(cluster: HostingCluster, blog: CachedBlog): Promise<string> {
  await cluster.writePage(blog.site, 'wp-content/mu-plugins/visitors.php', VISITORS_PLUGIN);
  for (const [way, options] of Object.entries(WAYS)) {
    const path = `${POST}?way=${way}`;
    await blog.visit(path, FIRST, '--user-agent', 'carol');
    const alice = await blog.visit(path, FIRST, '--user-agent', 'alice', ...options);
    const bob = await blog.visit(path, FIRST, '--user-agent', 'bob');
    const gotAlices = [alice, bob].map(({ text }) => text.includes('page for alice'));
    expectEqual([gotAlices, bob.status], [[true, false], 200], `who got the page for Alice (${way})`);
  }
  // WooCommerce asks for the visitor's device on every page.
  for (const way of ['none', 'device']) await blog.untilCached(`${POST}?way=${way}`, 'Welcome to WordPress');

  const [own, anonymous] = [await blog.owner.request('/?first=owner'), await blog.visit('/?first=owner', FIRST)];
  const bars = [own, anonymous, await blog.owner.request(POST)].map(({ text }) => text.includes('id="wpadminbar"'));
  expectEqual(bars, [true, false, true], 'who sees the admin bar: the owner, a visitor after him, the owner again');

  // The first visit of a URL is never stored.
  await blog.visit('/?first=head', FIRST);
  await blog.visit('/?first=head', FIRST, '--head');
  const afterHead = await blog.visit('/?first=head', FIRST);
  expectEqual([afterHead.cache, afterHead.text.includes('</html>')], ['HIT', true], 'the page after a HEAD request');
  const json = await blog.visit('/?rest_route=/wp/v2/posts', FIRST);
  expectEqual([json.status, (await blog.visit('/?rest_route=/wp/v2/posts', FIRST)).cache], [200, 'MISS'], 'the API');
  return `no visitor got the page of another in ${Object.keys(WAYS).length} ways, nor that of the logged-in owner`;
}

/** Returns how long it took until no node showed the text any more. */
async function untilGone(blog: CachedBlog, path: string, text: string, nodes = [...APP_SERVERS]): Promise<number> {
  const isGone = async (node: ScenarioMember): Promise<boolean> => {
    const visit = await blog.visit(path, node);
    return visit.status !== 0 && !visit.text.includes(text);
  };
  // Far below the lifetime of a page, so that only a purge can be the cause.
  const { ms } = await eventually(`"${text}" to leave ${path}`, 60_000, async () =>
    (await Promise.all(nodes.map(isGone))).every(Boolean),
  );
  return Math.round(ms);
}

async function checkEdits(cluster: HostingCluster, blog: CachedBlog): Promise<string> {
  const id = await blog.savePost({ title: 'News', slug: 'news', content: 'a secret', status: 'publish' });
  await blog.untilCached('/', 'a secret');
  await blog.untilCached('/news/', 'a secret');
  await blog.savePost({ password: 'sesame' }, id);
  const times = [await untilGone(blog, '/news/', 'a secret')];
  const reader = ['--cookie-jar', blog.owner.pathOf('reader'), '--cookie', blog.owner.pathOf('reader')];
  await blog.visit('/wp-login.php?action=postpass', FIRST, ...reader, '--data', 'post_password=sesame');
  const visits = [await blog.visit('/news/', FIRST, ...reader), await blog.visit('/news/', FIRST)];
  expectEqual(
    visits.map(({ text }) => text.includes('a secret')),
    [true, false],
    'who reads a protected post: a visitor with the password, and one after her',
  );
  await blog.untilCached('/news/', 'Protected: News');
  await blog.savePost({ status: 'draft' }, id);
  times.push(await untilGone(blog, '/news/', 'Protected: News'));

  await blog.untilCached(POST, 'Welcome to WordPress');
  const rename = 'require "html/wp-load.php"; update_option("blogname", "Renamed by a command");';
  await cluster.cli('sites', 'run', blog.site.name, '--', 'php', '-r', rename);
  await blog.untilCached(POST, 'Renamed by a command');

  await cluster.cli('sites', 'purge-cache', blog.site.name, '--wait');
  const states = await Promise.all(APP_SERVERS.map(async (node) => (await blog.visit(POST, node)).cache));
  expectEqual(states, ['MISS', 'MISS', 'MISS'], 'the caches when the operation of a purge has ended');
  return `a password and an unpublished post showed on all nodes after ${times.join(' and ')} ms`;
}

async function checkWithoutManager({ nodes }: HostingCluster, blog: CachedBlog): Promise<string> {
  const setTitle = (title: string): Promise<number> => blog.savePost({ title }, 1);
  const isBalanced = async (): Promise<boolean> =>
    new RegExp(String.raw`-r ${THIRD.ipv4}:\d+ .*-w [1-9]`).test(await nodes.run(DIRECTOR, 'ipvsadm', '-Sn'));
  await setTitle('Before the cut');
  await blog.untilCached(POST, 'Before the cut');
  await nodes.run(
    MANAGER,
    'nft',
    'table inet apart { chain input { type filter hook input priority 0; iifname != lo drop; }; }',
  );
  try {
    await setTitle('Without the manager');
    const purgeMs = await untilGone(blog, POST, 'Before the cut');
    await blog.untilCached(POST, 'Without the manager');

    await nodes.cut(THIRD);
    await setTitle('While a node is unplugged');
    await eventually('the director to take the node out', PATIENCE_MS, async () => !(await isBalanced()));
    await blog.untilCached(POST, 'While a node is unplugged', APP_SERVERS.slice(0, 2));
    await nodes.reconnect(THIRD);
    const [returnMs, balanced] = await Promise.all([
      untilGone(blog, POST, 'Without the manager', [THIRD]),
      eventually('the director to use the node again', PATIENCE_MS, isBalanced).then(() => blog.visit(POST, THIRD)),
    ]);
    expect(balanced.text.includes('While a node is unplugged'), 'the director uses a node whose page is outdated');
    expectInTime('catching up', returnMs, RETURN_MS);
    await blog.untilCached(POST, 'While a node is unplugged');

    await nodes.powerOff(THIRD);
    await setTitle('While a node is off');
    await nodes.powerOn(THIRD);
    const { value: first } = await eventually('the node to serve again', PATIENCE_MS, async () => {
      const visit = await blog.visit(POST, THIRD);
      return visit.status === 200 && visit.text;
    });
    expect(first.includes('While a node is off'), 'the first page of a node that was off is outdated');
    return `without the manager, a purge showed after ${purgeMs} ms, and ${returnMs} ms after a node's return`;
  } finally {
    await nodes.run(MANAGER, 'nft', 'delete table inet apart');
  }
}

async function checkDatabaseFailover(cluster: HostingCluster, blog: CachedBlog): Promise<string> {
  await cluster.untilServedByHttps(blog.site.id);
  const writer = await cluster.untilDatabaseIsProtected();
  const others = APP_SERVERS.filter((node) => node !== writer);
  await blog.untilCached(POST, 'Welcome to WordPress');
  await cluster.nodes.powerOff(writer);
  const beganMs = performance.now();
  const back = { afterMs: 0 };
  const loggedIn = eventually('the database to be back', PATIENCE_MS, async () => {
    const { status } = await blog.visit(POST, THIRD, '--cookie', 'login=1');
    return status === 200;
  }).finally(() => (back.afterMs = performance.now() - beganMs));
  let count = 0;
  while (back.afterMs === 0) {
    const visits = await Promise.all(others.flatMap((node) => [POST, STYLE].map((path) => blog.visit(path, node))));
    expectEqual([...new Set(visits.map(({ status }) => status))], [200], 'pages and styles without the database');
    count += visits.length;
  }
  await loggedIn;
  await cluster.nodes.powerOn(writer);
  await cluster.untilDatabaseIsProtected();
  return `the database was down for ${Math.round(back.afterMs)} ms, in which all ${count} pages and styles were served`;
}

async function run(cluster: HostingCluster, measure: Measure): Promise<void> {
  const blog = await CachedBlog.create(cluster, 'cached');
  measure(await checkPrivacy(cluster, blog));
  measure(await checkEdits(cluster, blog));
  measure(await checkWithoutManager(cluster, blog));
  measure(await checkDatabaseFailover(cluster, blog));
  await eventually('the hits to be counted', PATIENCE_MS, async () => {
    const { months } = await cluster.nodes.api.get<Schemas['SiteTrafficView']>(`/sites/${blog.site.id}/traffic`);
    return months.some(({ cacheHits, pageRequests }) => cacheHits > 0 && pageRequests > cacheHits);
  });
}

export const pageCache: Scenario<HostingCluster> = {
  name: 'page-cache',
  about: 'cached pages of WordPress reach only anonymous visitors, are purged on all nodes, and outlast the database',
  run,
};
