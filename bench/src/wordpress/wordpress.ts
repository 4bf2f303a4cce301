import { readFile } from 'node:fs/promises';
import type { Schemas } from '#libs/api-client';
import { cutWriters } from '../../../test/scenarios/databases/database-failover.js';
import { APP_SERVERS, HostingCluster } from '../../../test/scenarios/sites/hosting-cluster.js';
import { SiteClient } from '../../../test/shared/clients/site-client.js';
import { CLIENT } from '../../../test/scenarios/support/machines.js';
import type { ScenarioMember } from '../../../test/scenarios/support/machines.js';
import { eventually, PATIENCE_MS } from '../../../lab/src/checks/expect.js';
import { againstBar, alternate, type Bench, type BenchPlace, type Comparison, ROUNDS } from '../bench.js';
import { HAND_MADE, startHandMadeWordpress } from './hand-made-wordpress.js';
import { measureColdPage } from './cold-page.js';
import { measurePageCache } from './page-cache.js';
import { PageTimer } from './page-timer.js';

const BLOGS = 50;
const IDLE_SITES = 300;
const IDLE_PATIENCE_MS = 15 * 60_000;
const DEFAULT_TOLERANCE_SECONDS = 5;
const HOG_LIMITS = { cpuPercent: 50, memoryMegabytes: 128, processes: 32, phpWorkers: 8 };
const HOG_VISITORS = 12;
const HOG = `<?php
exec('for i in $(seq 40); do sleep 1 & done 2>&1');
ini_set('memory_limit', '-1');
for ($all = []; count($all) < ${2 * HOG_LIMITS.memoryMegabytes}; ) $all[] = random_bytes(1 << 20);`;

const repeat = (url: string): string[] => Array.from({ length: BLOGS }, () => url);
const FIRST_BLOG = repeat('http://blog-0.example/');

async function withCluster(
  place: BenchPlace,
  work: (cluster: HostingCluster) => Promise<Comparison[]>,
): Promise<Comparison[]> {
  const cluster = await HostingCluster.up(place);
  return work(cluster).finally(() => cluster.down());
}

async function measureInstallation(cluster: HostingCluster): Promise<Comparison> {
  const ours: number[] = [];
  while (ours.length < ROUNDS) {
    const [domain, beganMs] = [`new-${ours.length}.example`, performance.now()];
    await cluster.addWordpress(domain, '--with-upload-account');
    for (const { name, ipv4 } of APP_SERVERS) {
      const client = new SiteClient(cluster, domain, ipv4);
      await eventually(`WordPress on ${name}`, PATIENCE_MS, async () =>
        (await client.request('/')).text.includes('Welcome to WordPress'),
      );
    }
    ours.push((performance.now() - beganMs) / 1000);
  }
  return againstBar({ name: 'wordpress-install', unit: 's', ours }, 20, 'from one command to HTTPS on all nodes');
}

async function measureBesideHog(cluster: HostingCluster, timer: PageTimer): Promise<Comparison> {
  const spec = { domains: ['hog.example'], limits: HOG_LIMITS, automaticHttps: 'disabled' };
  const hog = await cluster.create<Schemas['SiteView']>('/sites', { name: 'hog', spec });
  await cluster.writePage(hog, 'hog.php', HOG);
  await cluster.writePage(hog, 'wait.php', '<?php usleep(300000); echo "waited";');
  const besideHog = async (): Promise<number> => {
    // Make PHP-FPM start all its workers first. Once hog.php has used up the site's limit on processes, PHP-FPM cannot
    // start more workers, and the site might never reach its limit on workers.
    await timer.measure(repeat('http://hog.example/wait.php'), { atOnce: HOG_VISITORS, text: 'waited' });
    const load = await cluster.nodes
      .machine(CLIENT)
      .spawn(timer.curl(['http://hog.example/hog.php?[1-1000]'], HOG_VISITORS));
    await timer.measure(FIRST_BLOG);
    const ms = await timer.measure(FIRST_BLOG).finally(() => load.kill());
    await eventually(
      'the neighbour to become idle',
      PATIENCE_MS,
      async () => {
        const { stdout } = await cluster.nodes
          .machine(CLIENT)
          .exec(['pgrep', '--count', '--uid', String(hog.uid), '--full', '^(php-fpm: pool|sleep) ']);
        return Number(stdout) === 0;
      },
      1000,
    );
    return ms;
  };
  const times = await alternate(besideHog, () => timer.measure(FIRST_BLOG));
  const { limitHits } = (await cluster.nodes.api.get<Schemas['SiteView']>(`/sites/${hog.id}`)).status.php;
  const unreached = Object.keys(HOG_LIMITS).filter((name) => !limitHits.some(({ limit }) => limit === name));
  if (unreached.length > 0) throw new Error(`The neighbour has not reached these limits: ${unreached.join(', ')}`);
  return { name: 'wordpress-neighbour', ...times, peerName: 'the same page alone', maxRatio: 1.2 };
}

async function measurePages(cluster: HostingCluster): Promise<Comparison[]> {
  const installation = await measureInstallation(cluster);
  const node = await cluster.untilDatabaseIsProtected();
  const timer = new PageTimer(cluster, node);
  await cluster.addWordpress('blog-0.example', '--user', 'blog-0', '--automatic-https', 'disabled');
  await startHandMadeWordpress(cluster, node);
  const pages = await alternate(
    () => timer.measure(FIRST_BLOG, { atOnce: 4 }),
    () => timer.measure(repeat(`http://${HAND_MADE.host}/`), { atOnce: 4 }),
  );
  return [
    installation,
    { name: 'wordpress-pages', ...pages, peerName: HAND_MADE.name, maxRatio: 1 / 0.95 },
    await measureColdPage(cluster, node, timer, 'blog-0'),
  ];
}

/** A machine of the lab has its own /sys, without the cgroups that enforce the limits of sites. */
async function mountCgroups({ nodes }: HostingCluster, node: ScenarioMember): Promise<void> {
  for (const line of (await readFile('/proc/mounts', 'utf8')).split('\n')) {
    const [source = '', target = '', type = '', options = ''] = line.split(' ');
    if (target.startsWith('/sys/fs/cgroup'))
      await nodes.run(node, 'mount', '--mkdir', '-t', type, '-o', options, source, target);
  }
  await nodes.agent(node).kill();
  await nodes.agent(node).start();
}

async function measureNeighbours(cluster: HostingCluster): Promise<Comparison[]> {
  const node = await cluster.untilDatabaseIsProtected();
  await mountCgroups(cluster, node);
  await cluster.untilDatabaseIsProtected();
  const timer = new PageTimer(cluster, node);
  const [first = '', ...others] = Array.from({ length: BLOGS }, (_, number) => `blog-${number}.example`);
  await cluster.addWordpress(first, '--automatic-https', 'disabled');
  const besideHog = await measureBesideHog(cluster, timer);
  for (const domain of others) await cluster.addWordpress(domain, '--automatic-https', 'disabled');
  const many = await alternate(
    () => timer.measure([first, ...others].map((domain) => `http://${domain}/`)),
    () => timer.measure(FIRST_BLOG),
  );
  return [besideHog, { name: 'wordpress-many', ...many, peerName: 'the page of one site', maxRatio: 1.2 }];
}

/** Visits each site once, waits until their PHP has ended, and measures how much all processes of the node have grown. */
async function measureIdleSites(cluster: HostingCluster): Promise<Comparison[]> {
  const { nodes } = cluster;
  const [, , node] = APP_SERVERS;
  const pgrep = 'pgrep --ns $$ --nslist net';
  const readMegabytes = async (): Promise<number> => {
    const text = await nodes.run(
      node,
      'sh',
      '-c',
      `for pid in $(${pgrep}); do grep -s ^Pss: /proc/$pid/smaps_rollup; done; true`,
    );
    return (text.match(/\d+/g) ?? []).reduce((sum, kilobytes) => sum + Number(kilobytes), 0) / 1024;
  };
  const before = await readMegabytes();
  const domains = Array.from({ length: IDLE_SITES }, (_, number) => `idle-${number}.example`);
  await nodes.api.run('POST', '/sites/bulk', {
    body: { sites: domains.map((domain) => ({ spec: { domains: [domain], automaticHttps: 'disabled' } })) },
  });
  const { items } = await nodes.api.get<{ items: Schemas['SiteView'][] }>('/sites?limit=500');
  for (const site of items) await cluster.writePage(site, 'page.php', '<?php echo "ran in ", PHP_SAPI;');
  const urls = domains.map((domain) => `http://${domain}/page.php`);
  await eventually('all sites to run PHP', PATIENCE_MS, () =>
    new PageTimer(cluster, node).measure(urls, { text: 'ran in fpm' }),
  );
  nodes.place.say(
    `right after one visit to each site, the node has grown by ${Math.round((await readMegabytes()) - before)} MB`,
  );
  await eventually(
    'all PHP to end',
    IDLE_PATIENCE_MS,
    async () => (await nodes.run(node, 'sh', '-c', `${pgrep} php-fpm; true`)) === '',
    5000,
  );
  return [
    againstBar(
      { name: 'idle-sites', unit: 'MB', ours: [(await readMegabytes()) - before] },
      60,
      `${IDLE_SITES} idle PHP sites`,
    ),
  ];
}

async function measureDatabaseGap(cluster: HostingCluster): Promise<Comparison[]> {
  const { api, place } = cluster.nodes;
  await api.finish(
    await api.change('PATCH', '/redundancy', { spec: { outageToleranceSeconds: DEFAULT_TOLERANCE_SECONDS } }),
  );
  const ours = await cutWriters(cluster, ROUNDS, place.say);
  return [
    againstBar(
      { name: 'database-gap', unit: 's', ours },
      DEFAULT_TOLERANCE_SECONDS + 2,
      "the role's outage tolerance + 2 s",
    ),
  ];
}

export const hostingBenches: readonly Bench[] = [
  {
    name: 'wordpress',
    about: 'installing WordPress; its uncached pages beside nginx, PHP-FPM and MariaDB by hand; its first page',
    run: (place) => withCluster(place, measurePages),
  },
  {
    name: 'page-cache',
    about: 'cached pages of WordPress beside Varnish and beside uncached pages; the time of a purge',
    run: (place) => withCluster(place, measurePageCache),
  },
  {
    name: 'neighbours',
    about: `a WordPress page beside a site at all its limits, and among ${BLOGS} WordPress sites`,
    run: (place) => withCluster(place, measureNeighbours),
  },
  {
    name: 'idle-sites',
    about: `the memory of ${IDLE_SITES} idle PHP sites on a node`,
    run: (place) => withCluster(place, measureIdleSites),
  },
  {
    name: 'database-gap',
    about: 'how long writes stop when the writer of a database pair dies',
    run: (place) => withCluster(place, measureDatabaseGap),
  },
];
