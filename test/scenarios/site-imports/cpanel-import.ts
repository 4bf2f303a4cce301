import { readdir, readFile, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { gunzipSync } from 'node:zlib';
import type { Schemas } from '#libs/api-client';
import { pipeProgram } from '#libs/host';
import { fetchWordpressArchive } from '../../../lab/src/programs/wordpress-archive.js';
import { eventually, expectEqual, type Measure, PATIENCE_MS, waitUnless } from '../../../lab/src/checks/expect.js';
import type { Scenario } from '../support/scenario.js';
import { Blog, renderWordpressConfig } from '../../shared/clients/blog.js';
import { ACCOUNT, writeCpanelSettings } from '../../shared/cpanel-backup.js';
import type { HostingCluster } from '../sites/hosting-cluster.js';
import { SiteClient } from '../../shared/clients/site-client.js';

const SOURCE = 'cpmove-moved.tar.gz';
const PAGES = 'homedir/public_html/blog';
const COMMENT = 'written before the move';
const DUMP_WITHOUT_TABLES = '-- MariaDB dump 10.19\n/*!40101 SET NAMES utf8mb4 */;\n-- Dump completed\n';

/** Packs the backup with this dump, and imports it into a new site. Returns the site's path in the API. */
async function importIntoNewSite(cluster: HostingCluster, name: string, dump: Buffer): Promise<string> {
  const { api } = cluster.nodes;
  await writeFile(join(cluster.directory, `cpmove-moved/mysql/${ACCOUNT.database}.sql`), dump);
  await runTar(['-czf', join(cluster.directory, 'imports', SOURCE), '-C', cluster.directory, 'cpmove-moved']);
  const { id } = await cluster.create<Schemas['SiteView']>('/sites', { name, spec: { domains: [ACCOUNT.domain] } });
  await cluster.untilServedByHttps(id);
  await api.run('POST', `/sites/${id}/import/cpanel`, { body: { source: SOURCE } });
  await api.run('POST', `/sites/${id}/import`, { body: { source: SOURCE } });
  await eventually('WordPress to reach its database', PATIENCE_MS, async () => {
    const { status, text } = await new SiteClient(cluster, ACCOUNT.domain).request('/wp-admin/install.php');
    waitUnless(status === 200, `status ${status}: ${text.slice(-500)}`);
    return true;
  });
  return `/sites/${id}`;
}

const runTar = (args: readonly string[]): Promise<void> => pipeProgram({ program: 'tar', args });

/** Installs WordPress on a site that stands for the former server, and returns its dump after purging that site. */
async function makeDump(cluster: HostingCluster, blog: Blog): Promise<Buffer> {
  const { api } = cluster.nodes;
  const site = await importIntoNewSite(cluster, 'former', Buffer.from(DUMP_WITHOUT_TABLES));
  await blog.install();
  await blog.logIn();
  await blog.usePermalinks();
  expectEqual((await blog.comment(COMMENT)).status, 302, 'the status of the comment');
  const database = await api.byName<Schemas['DatabaseView']>('/databases', ACCOUNT.database);
  await api.run('POST', `/databases/${database?.id}/dump`);
  const imports = join(cluster.directory, 'imports');
  const file = (await readdir(imports)).find((name) => name.startsWith(ACCOUNT.database)) ?? '';
  await api.finish(await api.change('DELETE', site));
  await api.finish(await api.call('POST', `${site}/purge`, { confirm: 'former' }));
  return gunzipSync(await readFile(join(imports, file)));
}

async function run(cluster: HostingCluster, measure: Measure): Promise<void> {
  const { api, place } = cluster.nodes;
  const backup = join(cluster.directory, 'cpmove-moved');
  await writeCpanelSettings(backup, {
    [`${PAGES}/wp-config.php`]: renderWordpressConfig(ACCOUNT.database, ACCOUNT.password),
  });
  const wordpress = await fetchWordpressArchive(join(place.projectDir, '.state'));
  await runTar(['-xf', wordpress, '--strip-components=1', '-C', join(backup, PAGES)]);
  const blog = new Blog(new SiteClient(cluster, ACCOUNT.domain));

  await importIntoNewSite(cluster, 'moved', await makeDump(cluster, blog));
  await blog.logIn();
  expectEqual((await blog.readComments()).includes(COMMENT), true, 'whether the comment has moved');
  expectEqual((await blog.comment('written after the move')).status, 302, 'the status of a new comment');
  const job = await api.byName<Schemas['CronJobView']>('/cron-jobs', 'cpanel-1');
  expectEqual([job?.spec.command, job?.spec.enabled], ['php /srv/www/moved/html/wp-cron.php', false], 'the cron job');
  measure('WordPress runs with its former settings, login and comments');
}

export const cpanelImport: Scenario<HostingCluster> = {
  name: 'cpanel-import',
  about: 'WordPress from a cPanel backup runs with no file edited',
  run,
};
