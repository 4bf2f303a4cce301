import type { LabMachine } from '../../../lab/src/index.js';
import type { ScenarioCluster } from '../support/cluster.js';
import { guideCommand } from '../../shared/guides.js';
import { KEEPER, NODE_A, NODE_B, virtualIp, type ScenarioMember } from '../support/machines.js';
import {
  eventually,
  expect,
  expectEqual,
  expectInTime,
  type Measure,
  PATIENCE_MS,
} from '../../../lab/src/checks/expect.js';
import type { Scenario } from '../support/scenario.js';
import { removeSiteService } from '../support/service.js';
import { asUser, SharedStorage } from '../support/shared-storage.js';
import { expectNoClientErrors } from '../support/traffic.js';

const ADDRESS = virtualIp('ipv4', 71);
const DOMAIN = 'shop.example';
const FETCHES_BEFORE = 20;
const FETCHES_AFTER = 150;
const NOTICE_MS = 10_000;
/** What curl prints as the status when no server answered. */
const NO_ANSWER = '000';

interface Fetch {
  readonly atMs: number;
  readonly status: string;
}

interface SiteView {
  readonly id: string;
  readonly name: string;
  readonly uid: number;
  readonly status: {
    readonly nodes: readonly { readonly name: string; readonly state: string; readonly reason: string }[];
  };
}

/** Fetches the page repeatedly while a node dies. Requests may fail only until the director notices the failure. */
async function proveNodeDeath(cluster: ScenarioCluster, node: LabMachine, measure: Measure): Promise<void> {
  const one = `curl -s -o /dev/null -w '%{http_code}' -m 4 -H 'Host: ${DOMAIN}' http://${ADDRESS}/`;
  const loop = `while :; do echo "$(date +%s%3N) $(${one})"; sleep 0.05; done`;
  const fetched: Fetch[] = [];
  const onLine = (line: string): void => {
    const [at = '', status = ''] = line.split(' ');
    fetched.push({ atMs: Number(at), status });
  };
  const isLost = ({ status }: Fetch): boolean => status !== '200';
  const fetching = await cluster.client.spawn(['sh', '-c', loop], { onLine });
  try {
    await eventually('the first fetches', PATIENCE_MS, () => Promise.resolve(fetched.length >= FETCHES_BEFORE));
    const lostBefore = fetched.filter(isLost);
    expectNoClientErrors(
      lostBefore.map(({ status }) => (status === NO_ANSWER ? 'timeout' : status)),
      `fetches failed while both nodes were alive: ${JSON.stringify(lostBefore)}`,
    );
    const deadAtMs = Date.now();
    await node.exec(['ip', 'link', 'set', 'eth0', 'down']);
    const countAtDeath = fetched.length;
    await eventually(`${FETCHES_AFTER} good fetches in a row`, PATIENCE_MS, () =>
      Promise.resolve(fetched.length - Math.max(countAtDeath, fetched.findLastIndex(isLost) + 1) >= FETCHES_AFTER),
    );
    const lost = fetched.filter(isLost);
    const lastLostMs = (lost.at(-1)?.atMs ?? deadAtMs) - deadAtMs;
    measure(
      `${node.name} dies among ${fetched.length} fetches: ${lost.length} failed, the last ${lastLostMs} ms later`,
    );
    expectInTime('visitors to stop going to the dead node', lastLostMs, NOTICE_MS);
  } finally {
    await fetching.kill('SIGKILL');
    await node.exec(['ip', 'link', 'set', 'eth0', 'up']);
  }
}

async function page(cluster: ScenarioCluster, address: string, path = '/'): Promise<string> {
  const { stdout } = await cluster.client.exec([
    'curl',
    '-s',
    '-m',
    '20',
    '-H',
    `Host: ${DOMAIN}`,
    `http://${address}${path}`,
  ]);
  return stdout.trim();
}

/**
 * Imports another hosting panel's export. The archive is on the node that hosts the store, and neither of the two web
 * nodes can see it.
 */
async function importPages(cluster: ScenarioCluster, id: string): Promise<void> {
  const [home, ready] = ['/tmp/export/homedir', '/srv/imports'];
  const pack = `mkdir -p ${home}/public_html ${home}/mail ${ready} && echo imported > ${home}/public_html/index.html
    echo letter > ${home}/mail/1 && tar -czf ${ready}/shop.tar.gz -C /tmp/export homedir && rm -r /tmp/export`;
  await cluster.lab.machine(KEEPER.name).exec(['sh', '-c', pack]);
  const began = await cluster.api.call('POST', `/sites/${id}/import`, { source: 'shop.tar.gz' });
  const { result } = await cluster.api.finish(began);
  expectEqual(
    JSON.stringify((result as { leftOut: { path: string }[] }).leftOut.map(({ path }) => path)),
    '["homedir/mail"]',
    'what was left out',
  );
  for (const { name, ipv4 } of [NODE_A, NODE_B]) {
    await eventually(
      `the imported page of ${name}`,
      PATIENCE_MS,
      async () => (await page(cluster, ipv4)) === 'imported',
    );
  }
}

async function run(cluster: ScenarioCluster, measure: Measure): Promise<void> {
  const { api } = cluster;
  const nodes: readonly ScenarioMember[] = [NODE_A, NODE_B];
  const [a, b] = [NODE_A, NODE_B].map(({ name }) => cluster.lab.machine(name));
  expect(a !== undefined && b !== undefined, 'both nodes are there');
  const storage = await SharedStorage.ofKeeper(cluster);
  await api.finish(await api.call('POST', '/addresses', { spec: { address: ADDRESS } }));
  const spec = { domains: [`https://WWW.${DOMAIN}/`], store: storage.name, php: true, virtualIp: ADDRESS };
  const made = await api.call<{ object: SiteView }>('POST', '/sites', { name: 'shop', spec });
  expect(made.status === 202, `make a site: ${made.status} ${JSON.stringify(made.body)}`);
  const { id, uid } = made.body.object;
  const { ms } = await eventually('both nodes to serve the site', PATIENCE_MS, async () => {
    const { status } = await api.get<SiteView>(`/sites/${id}`);
    const serving = status.nodes.filter(({ state }) => state === 'serving').map(({ name }) => name);
    if (nodes.every(({ name }) => serving.includes(name))) return true;
    throw new Error(JSON.stringify(status));
  });
  measure(`a site is served by ${nodes.length} nodes ${ms} ms after it was asked for`);

  const html = '/srv/www/shop/html';
  const write = `echo '<?php echo "made by PHP ", PHP_MAJOR_VERSION > 7;' > ${html}/index.php`;
  expectEqual((await asUser(a, uid, write))[1], '', 'what was said while the page was written');
  for (const { name, ipv4 } of nodes) {
    await eventually(`the page of ${name}`, PATIENCE_MS, async () => (await page(cluster, ipv4)) === 'made by PHP 1');
  }
  await eventually(
    'the page through the virtual IP',
    PATIENCE_MS,
    async () => (await page(cluster, ADDRESS)) === 'made by PHP 1',
  );
  const curl = guideCommand('user-guide.md', 'curl --resolve', { '192.0.2.81': ADDRESS });
  await eventually(curl, PATIENCE_MS, async () => {
    const { stdout } = await cluster.client.exec(['sh', '-c', curl]);
    return stdout.trim() === 'made by PHP 1';
  });
  measure('a page of PHP that was written on one node comes from both, and through the virtual IP');

  await proveNodeDeath(cluster, b, measure);

  await eventually(
    `${NODE_B.name} to serve again`,
    PATIENCE_MS,
    async () => (await page(cluster, NODE_B.ipv4)) === 'made by PHP 1',
  );
  await importPages(cluster, id);
  measure('pages of another panel, imported on the machine that keeps the store, come from both nodes');

  await api.finish(await api.change('DELETE', `/sites/${id}`));
  await eventually('the site to be gone', PATIENCE_MS, async () => (await page(cluster, NODE_A.ipv4)) !== 'imported');
  await removeSiteService(cluster, ADDRESS);
}

export const site: Scenario = {
  name: 'site',
  about: 'a site on the shared store is made once and served by every node, also while one of them dies',
  run,
};
