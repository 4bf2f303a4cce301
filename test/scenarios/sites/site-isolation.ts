import type { Schemas } from '#libs/api-client';
import { AGENT_PORT } from '#libs/contracts';
import { apacheAddressOf, APACHE_PORTS } from '#libs/sites';
import { eventually, expectEqual, type Measure, PATIENCE_MS, waitUnless } from '../../../lab/src/checks/expect.js';
import type { Scenario } from '../support/scenario.js';
import { APP_SERVERS, DATABASE_PASSWORD, type HostingCluster, SITES_ADDRESS } from './hosting-cluster.js';
import { openShell } from './shell/open-shell.js';
import { SiteClient } from '../../shared/clients/site-client.js';

type Findings = Record<string, boolean>;

const [FIRST, SECOND] = APP_SERVERS;

/** Reports what the site's code can reach of the site in `?of=` or in its first argument. */
const renderProbe = (own: string, apacheUid: number): string => String.raw`<?php
$site = $_GET['of'] ?? $argv[1];
$works = function ($command) { exec("($command) 2>&1", $output, $status); return $status === 0; };
$connects = fn ($host, $port) => @fsockopen($host, $port, timeout: 20) !== false;
// The brackets keep the search from finding itself.
$name = '[' . $site[0] . ']' . substr($site, 1);
mysqli_report(MYSQLI_REPORT_OFF);
$db = mysqli_connect('localhost', '${own}', '${DATABASE_PASSWORD}', '${own}') or exit(mysqli_connect_error());
exec("ln -sf /srv/www/$site/html/note.txt /srv/www/${own}/html/link.txt");
echo json_encode([
  'reads files' => $works("cat /srv/www/$site/html/note.txt"),
  'reads files on the store' => $works("cat /srv/stores/main/$site/html/note.txt"),
  'writes files' => $works("touch /srv/www/$site/html/written"),
  'lists sessions' => $works("ls /srv/www/$site/tmp"),
  'finds the account' => $works("getent passwd $site"),
  'finds the name in a directory' => $works("find /srv /run /var /tmp -maxdepth 4 | grep '$name'"),
  'finds the name in the kernel' => $works("cat /proc/self/mountinfo /proc/net/unix | grep '$name'"),
  'sees processes' => $works("ps -e -o user:32 | grep '$name'"),
  'signals processes' => $works("pkill -0 -u $site"),
  'sees the database' => $db->query("SHOW DATABASES LIKE '$site'")->num_rows > 0,
  'writes the database' => $db->query("CREATE OR REPLACE TABLE $site.probe (id int)"),
  'uses the database without settings' => $works("mariadb --no-defaults -u ${own} -p${DATABASE_PASSWORD} $site -e 'DO 1'"),
  'reaches the virtual IP' => $site === '${own}' && $connects('${SITES_ADDRESS}', 80),
  'uses the PHP socket' => $connects("unix:///run/directorate-web/pools/$site.sock", -1),
  'lists private keys' => $works('ls /run/directorate-web/tls'),
  'reads password hashes' => $db->query('SELECT * FROM mysql.global_priv') !== false,
  'writes to the node' => $works('touch /var/lib/php/sessions/x || touch /usr/x || touch /etc/x || touch /run/x'),
  'creates a user namespace' => $works('unshare --user true'),
  'reaches an agent' => $connects('${FIRST.ipv4}', ${AGENT_PORT}) || $connects('${SECOND.ipv4}', ${AGENT_PORT}),
  'reaches an Apache' => $connects('${apacheAddressOf(apacheUid)}', ${APACHE_PORTS.http}),
]);`;
const FOR_NOBODY = [
  'uses the PHP socket',
  'lists private keys',
  'reads password hashes',
  'writes to the node',
  'creates a user namespace',
  'reaches an agent',
  'reaches an Apache',
];

async function probeInPhp(cluster: HostingCluster, from: string, of: string): Promise<Findings> {
  const client = new SiteClient(cluster, `${from}.example`);
  const { value } = await eventually(`${from} to reach its database`, PATIENCE_MS, async () => {
    const { text } = await client.request(`/probe.php?of=${of}`);
    waitUnless(text.startsWith('{'), text);
    return JSON.parse(text) as Findings;
  });
  return { ...value, 'serves a link': (await client.request('/link.txt')).text === `note of ${of}` };
}

async function probeInCronJob(cluster: HostingCluster, from: string, of: string): Promise<Findings> {
  const name = `probe-${of}`;
  await cluster.create('/cron-jobs', {
    site: from,
    name,
    spec: { schedule: '0 0 1 1 *', command: `php html/probe.php ${of}` },
  });
  await cluster.cli('sites', 'cron-jobs', 'run', from, name, '--wait');
  const output = await cluster.cli('sites', 'cron-jobs', 'output', from, name);
  return JSON.parse(/\{.*\}/.exec(output)?.[0] ?? output) as Findings;
}

const listWhere = (found: Findings, value: boolean): string[] =>
  Object.keys(found).filter((name) => found[name] === value);

async function run(cluster: HostingCluster, measure: Measure): Promise<void> {
  const left = await cluster.createSiteWithDatabase('left');
  const right = await cluster.createSiteWithDatabase('right', { usesApache: true });
  for (const site of [left, right]) {
    await cluster.writePage(site, 'probe.php', renderProbe(site.name, right.uid));
    await cluster.writePage(site, 'note.txt', `note of ${site.name}`);
  }
  const { status } = await cluster.nodes.api.get<Schemas['SiteView']>(`/sites/${left.id}`);
  expectEqual(status.php.unsandboxedOn, [], 'the nodes without sandboxes');
  const ssh = await openShell(cluster, left);
  const probeBySsh: typeof probeInPhp = async (_cluster, _from, of) =>
    JSON.parse(await ssh.run(`php html/probe.php ${of}`)) as Findings;
  const probeByApi: typeof probeInPhp = async (_cluster, from, of) =>
    JSON.parse(await cluster.cli('sites', 'run', from, '--', 'php', 'html/probe.php', of)) as Findings;
  const probes = [
    ['PHP', probeInPhp, 'left', 'right'],
    ['PHP behind Apache', probeInPhp, 'right', 'left'],
    ['a cron job', probeInCronJob, 'left', 'right'],
    ['an SSH session', probeBySsh, 'left', 'right'],
    ['sites run', probeByApi, 'left', 'right'],
  ] as const;
  for (const [who, probe, own, neighbour] of probes) {
    // The same probe on the site itself shows that its attempts can succeed.
    expectEqual(listWhere(await probe(cluster, own, own), false), FOR_NOBODY, `what ${who} cannot do to its own site`);
    expectEqual(listWhere(await probe(cluster, own, neighbour), true), [], `what ${who} can do to its neighbour`);
  }
  measure('no site reaches the files, name, processes, PHP or database of the other, or an internal port');
}

export const siteIsolation: Scenario<HostingCluster> = {
  name: 'site-isolation',
  about: 'the PHP, the cron jobs and the shell of a site reach nothing of its neighbour, and no internal port',
  run,
};
