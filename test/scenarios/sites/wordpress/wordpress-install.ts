import { mkdir, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { eventually, expect, expectEqual, type Measure, PATIENCE_MS } from '../../../../lab/src/checks/expect.js';
import type { Scenario } from '../../support/scenario.js';
import { Blog } from '../../../shared/clients/blog.js';
import type { HostingCluster } from '../hosting-cluster.js';
import { SiteClient } from '../../../shared/clients/site-client.js';

const DOMAIN = '1stop.example';
const PASSWORD = String.raw`it's "$HOME" \ & ?> ä!`;
const ORDER = {
  source: 'wordpress.tar.gz',
  database: 'odd',
  databasePassword: PASSWORD,
  title: 'Grüße <b>$(id)</b>',
  adminEmail: 'owner@blog.example',
  adminPassword: PASSWORD,
};

async function run(cluster: HostingCluster, measure: Measure): Promise<void> {
  const { api } = cluster.nodes;
  const site = await cluster.createSiteWithDatabase('odd', { domains: [DOMAIN], usesApache: true }, PASSWORD);
  const client = new SiteClient(cluster, DOMAIN);
  const install = async (change = {}): Promise<string> => {
    const answer = await api.call('POST', `/sites/${site.id}/wordpress`, { ...ORDER, ...change });
    if (answer.status >= 400) return JSON.stringify(answer.body);
    const { error, state } = await api.settle(answer);
    return error?.message ?? state;
  };
  const expectText = (text: string, wanted: string): void =>
    expect(text.includes(wanted), `no "${wanted}" in: ${text.slice(-1500)}`);
  await cluster.writePage(site, 'index.html', 'the former page');
  await eventually('the former page', PATIENCE_MS, async () => (await client.request('/')).status === 200);

  await mkdir(join(cluster.directory, 'imports/other'));
  await writeFile(join(cluster.directory, 'imports/other/index.php'), 'another application');
  await api.send('POST', `/sites/${site.id}/wordpress?dryRun=true`, ORDER);
  expectText(await install({ source: 'missing.tar.gz' }), 'No app server has missing.tar.gz');
  expectText(await install({ source: 'other' }), 'other does not contain WordPress');
  expectEqual((await client.request('/')).text, 'the former page', 'the page after the failed installations');

  expectEqual(await install(), 'succeeded', 'the installation');
  expectText(await install(), 'already has tables of WordPress');
  expectText((await client.request('/')).text, 'Grüße &lt;b&gt;$(id)');
  expectText((await client.request('/hello-world/')).text, `https://${DOMAIN}/wp-comments-post.php`);
  const blog = new Blog(client);
  await blog.logIn({ name: 'admin', password: PASSWORD });
  expectEqual((await client.request(await blog.upload('a file'))).text, 'a file', 'the upload');
  measure('WordPress runs behind Apache, with quotes in its passwords and markup in its title');

  await eventually('wp-cron is enabled', PATIENCE_MS, async () =>
    (await cluster.cli('sites', 'cron-jobs', 'show', 'odd', 'wp-cron', '-o', 'json')).includes('"enabled": true'),
  );
  await cluster.cli('sites', 'cron-jobs', 'run', 'odd', 'wp-cron', '--wait');
  const verified = await cluster.cli('sites', 'verify', 'odd');
  for (const line of ['the certificate is valid until', 'Database odd: ready', 'Cron job wp-cron: last run'])
    expectText(verified, line);
}

export const wordpressInstall: Scenario<HostingCluster> = {
  name: 'wordpress-install',
  about: 'WordPress is installed with odd input and behind Apache, and a failed installation changes no page',
  run,
};
