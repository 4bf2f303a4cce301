import { eventually, expectEqual, type Measure, PATIENCE_MS, waitUnless } from '../../../lab/src/checks/expect.js';
import type { Scenario } from '../support/scenario.js';
import { DATABASE_PASSWORD, type HostingCluster } from './hosting-cluster.js';
import { SiteClient } from '../../shared/clients/site-client.js';

/** Reports what the site's code can reach of the site in `?of=`. It uses the shell, which `open_basedir` does not limit. */
const renderProbe = (own: string): string => String.raw`<?php
$site = $_GET['of'];
$works = function ($command) { exec("($command) 2>&1", $output, $status); return $status === 0; };
mysqli_report(MYSQLI_REPORT_OFF);
$db = mysqli_connect('localhost', '${own}', '${DATABASE_PASSWORD}', '${own}') or exit(mysqli_connect_error());
exec("ln -sf /srv/www/$site/html/note.txt /srv/www/${own}/html/link.txt");
echo json_encode([
  'reads files' => $works("cat /srv/www/$site/html/note.txt"),
  'reads files on the store' => $works("cat /srv/stores/main/$site/html/note.txt"),
  'writes files' => $works("touch /srv/www/$site/html/written"),
  'lists sessions' => $works("ls /srv/www/$site/tmp"),
  'reads the PHP settings' => $works("cat /run/directorate-web/pools/$site.conf"),
  'signals processes' => $works("pkill -0 -u $site"),
  'sees the database' => $db->query("SHOW DATABASES LIKE '$site'")->num_rows > 0,
  'writes the database' => $db->query("CREATE OR REPLACE TABLE $site.probe (id int)"),
  'uses the PHP socket' => @fsockopen("unix:///run/directorate-web/pools/$site.sock") !== false,
  'lists private keys' => $works('ls /run/directorate-web/tls'),
  'reads password hashes' => $db->query('SELECT * FROM mysql.global_priv') !== false,
]);`;
const FOR_NOBODY = ['lists private keys', 'reads password hashes'];

async function probe(cluster: HostingCluster, from: string, of: string): Promise<Record<string, boolean>> {
  const client = new SiteClient(cluster, `${from}.example`);
  const { value } = await eventually(`${from} to reach its database`, PATIENCE_MS, async () => {
    const { text } = await client.request(`/probe.php?of=${of}`);
    waitUnless(text.startsWith('{'), text);
    return JSON.parse(text) as Record<string, boolean>;
  });
  return { ...value, 'serves a link': (await client.request('/link.txt')).text === `note of ${of}` };
}

const listWhere = (found: Record<string, boolean>, value: boolean): string[] =>
  Object.keys(found).filter((name) => found[name] === value);

async function run(cluster: HostingCluster, measure: Measure): Promise<void> {
  for (const name of ['left', 'right']) {
    const site = await cluster.createSiteWithDatabase(name, { usesApache: name === 'right' });
    await cluster.writePage(site, 'probe.php', renderProbe(name));
    await cluster.writePage(site, 'note.txt', `note of ${name}`);
  }
  // The same probe on the site itself shows that its attempts can succeed.
  expectEqual(
    listWhere(await probe(cluster, 'left', 'left'), false),
    ['uses the PHP socket', ...FOR_NOBODY],
    'what a site cannot do to itself',
  );
  expectEqual(
    listWhere(await probe(cluster, 'right', 'right'), false),
    FOR_NOBODY,
    'what a site with Apache cannot do to itself',
  );
  expectEqual(listWhere(await probe(cluster, 'left', 'right'), true), [], 'what a site can do to its neighbour');
  expectEqual(
    listWhere(await probe(cluster, 'right', 'left'), true),
    [],
    'what a site with Apache can do to its neighbour',
  );
  measure('neither site reaches the files, sessions, processes, PHP or database of the other');
}

export const siteIsolation: Scenario<HostingCluster> = {
  name: 'site-isolation',
  about: 'the code of a site reaches nothing of its neighbour, with nginx alone and with Apache',
  run,
};
