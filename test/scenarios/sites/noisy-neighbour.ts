import type { Schemas } from '#libs/api-client';
import { mustRun } from '../../../lab/src/index.js';
import type { ScenarioCluster } from '../support/cluster.js';
import { NODE_A, virtualIp } from '../support/machines.js';
import { createSite, fetchPage } from '../support/nfs-sites.js';
import {
  eventually,
  expect,
  expectEqual,
  type Measure,
  PATIENCE_MS,
  waitUnlessEqual,
} from '../../../lab/src/checks/expect.js';
import type { Scenario } from '../support/scenario.js';
import { removeSiteService } from '../support/service.js';
import { asUser } from '../support/shared-storage.js';

const ADDRESS = virtualIp('ipv4', 97);
const LIMITS = { memoryMegabytes: 96, processes: 16 };
/** The greedy pages also end without a limit. */
const PAGES = {
  'index.php': '<?php echo "master ", posix_getppid();',
  'hog.php': '<?php ini_set("memory_limit", -1); echo "got ", strlen(str_repeat("x", 200 << 20));',
  'forks.php': '<?php for ($n = 0; $n < 30; $n++) if (!($all[] = @popen("exec cat", "w"))) break; echo $n;',
};

/** A machine of the lab has its own /sys, without the cgroups that systemd would mount. */
async function mountCgroups(cluster: ScenarioCluster): Promise<void> {
  await cluster.agent(NODE_A).stop();
  await mustRun(cluster.machine(NODE_A), ['mount', '-t', 'cgroup2', 'cgroup2', '/sys/fs/cgroup']);
  await cluster.agent(NODE_A).start();
}

async function createPhpSite(cluster: ScenarioCluster, name: string, limits: object): Promise<Schemas['SiteView']> {
  const site = await createSite(cluster, name, { virtualIp: ADDRESS, limits });
  const writes = Object.entries(PAGES).map(([file, text]) => `echo '${text}' > /srv/www/${name}/html/${file}`);
  expectEqual(await asUser(cluster.machine(NODE_A), site.uid, writes.join('\n')), [0, ''], 'writing the pages');
  return site;
}

async function run(cluster: ScenarioCluster, measure: Measure): Promise<void> {
  const { api } = cluster;
  await mountCgroups(cluster);
  await api.run('POST', '/addresses', { body: { spec: { address: ADDRESS } } });
  const [noisy, quiet] = [await createPhpSite(cluster, 'noisy', LIMITS), await createPhpSite(cluster, 'quiet', {})];
  const fetchFrom = ({ name }: Schemas['SiteView'], path = '/'): Promise<string> =>
    fetchPage(cluster, name, NODE_A.ipv4, path);
  const untilServed = async (site: Schemas['SiteView']): Promise<string> => {
    const readMaster = async (): Promise<string | undefined> => /^master \d+$/.exec(await fetchFrom(site))?.[0];
    return (await eventually(`the PHP of ${site.name} to answer`, PATIENCE_MS, readMaster)).value;
  };
  const quietMaster = await untilServed(quiet);
  await untilServed(noisy);

  const hogged = await fetchFrom(noisy, '/hog.php');
  expect(hogged.includes('502'), `the memory hog: ${hogged}`);
  await untilServed(noisy);
  const forked = await fetchFrom(noisy, '/forks.php');
  expect(Number(forked) > 0 && Number(forked) < LIMITS.processes, `the processes that the site could start: ${forked}`);
  expectEqual(await fetchFrom(quiet), quietMaster, 'the PHP-FPM of the neighbour');
  expectEqual(await fetchFrom(quiet, '/forks.php'), '30', 'the processes that the neighbour could start');
  measure(`a memory hog was killed, and the site could start ${forked} of 30 processes; its neighbour could start all`);

  const readHits = async ({ id }: Schemas['SiteView']): Promise<string[]> => {
    const { status } = await api.get<Schemas['SiteView']>(`/sites/${id}`);
    return status.php.limitHits.map(({ limit }) => limit).sort();
  };
  await eventually("the site's status to show both limits", PATIENCE_MS, async () => {
    waitUnlessEqual(await readHits(noisy), Object.keys(LIMITS), 'the limits that were reached');
    return true;
  });
  expectEqual(await readHits(quiet), [], 'the limits that the neighbour has reached');

  for (const { id } of [noisy, quiet]) await api.finish(await api.change('DELETE', `/sites/${id}`));
  await removeSiteService(cluster, ADDRESS);
}

export const noisyNeighbour: Scenario = {
  name: 'noisy-neighbour',
  about:
    'with cgroup v2, a site that exceeds its memory and its processes is stopped, and its neighbour notices nothing',
  run,
};
