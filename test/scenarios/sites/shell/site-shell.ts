import { mkdir, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { eventually, expect, expectEqual, type Measure, PATIENCE_MS } from '../../../../lab/src/checks/expect.js';
import { mustRun } from '../../../../lab/src/index.js';
import { SiteClient } from '../../../shared/clients/site-client.js';
import type { SshClient } from '../../../shared/clients/ssh-client.js';
import type { Scenario } from '../../support/scenario.js';
import { APP_SERVERS, DATABASE_PASSWORD, type HostingCluster, SITES_ADDRESS } from '../hosting-cluster.js';
import { openShell } from './open-shell.js';

const SITE = 'studio';
const PROJECT: Readonly<Record<string, string>> = {
  'composer.json': JSON.stringify({
    repositories: [{ type: 'path', url: 'greeter' }, { 'packagist.org': false }],
    require: { 'studio/greeter': '1.0.0' },
  }),
  'index.php': '<?php require __DIR__ . "/vendor/autoload.php"; echo greet();',
  'greeter/composer.json': JSON.stringify({ name: 'studio/greeter', version: '1.0.0', autoload: { files: ['f.php'] } }),
  'greeter/f.php': '<?php function greet() { return "deployed"; }',
};

async function deploy(cluster: HostingCluster, ssh: SshClient): Promise<void> {
  const project = join(cluster.directory, 'project');
  await mkdir(join(project, 'greeter'), { recursive: true });
  for (const [name, text] of Object.entries(PROJECT)) await writeFile(join(project, name), text);
  await mustRun(cluster.client, ['rsync', '-a', '-e', ssh.argv.join(' '), `${project}/`, 'site:html/copied/']);
  await ssh.run('git init -q --bare -b main app.git');
  const settings = [`core.sshCommand=${ssh.argv.join(' ')}`, 'user.name=Owner', 'user.email=owner@studio.example'];
  for (const words of ['init -b main', 'add .', 'commit -m first', 'push site:app.git main'])
    await mustRun(cluster.client, [
      'git',
      '-C',
      project,
      ...settings.flatMap((one) => ['-c', one]),
      ...words.split(' '),
    ]);
  await ssh.run('git clone -q app.git html/pushed && composer install -d html/pushed');
  await cluster.cli('sites', 'run', SITE, '--directory', 'html/copied', '--', 'composer', 'install', '--no-dev');
}

async function run(cluster: HostingCluster, measure: Measure): Promise<void> {
  const site = await cluster.createSiteWithDatabase(SITE);
  const ssh = await openShell(cluster, site);
  const reachedAt = (await ssh.run('echo "$SSH_CONNECTION"')).trim().split(' ').slice(2).join(' ');
  expectEqual(reachedAt, `${SITES_ADDRESS} 2223`, 'the address at which sshd was reached');
  expectEqual((await ssh.run('test -t 0 && pwd', '-tt')).trim(), `/srv/www/${SITE}`, 'the directory of a terminal');
  for (const { name, ipv4 } of APP_SERVERS)
    expectEqual((await ssh.run('id -u', '-o', `HostName=${ipv4}`)).trim(), String(site.uid), `the user on ${name}`);
  measure("SSH leads through the virtual IP into the site, and every node has the API's host keys");

  await deploy(cluster, ssh);
  for (const path of ['/copied/index.php', '/pushed/index.php'])
    expectEqual((await new SiteClient(cluster, `${SITE}.example`).request(path)).text, 'deployed', path);
  const query = `mariadb -N -u ${SITE} -p${DATABASE_PASSWORD} ${SITE} -e 'SELECT DATABASE()'`;
  expectEqual((await ssh.run(query)).trim(), SITE, 'the database at localhost');
  measure('an application is deployed with rsync, git, Composer and sites run');

  const session = ssh.run('touch started; sleep 900').then(() => 'ended normally', String);
  await eventually('the session to start', PATIENCE_MS, () => ssh.run('test -e started').then(() => true));
  await cluster.cli('sites', 'update', SITE, '--no-shell', '--wait');
  for (const server of APP_SERVERS) {
    await eventually(`the session to end on ${server.name}`, PATIENCE_MS, async () => {
      const { exitCode } = await cluster.nodes.machine(server).exec(['pgrep', '-u', String(site.uid), '-x', 'sleep']);
      return exitCode === 1 ? true : undefined;
    });
  }
  expect((await session) !== 'ended normally', 'the killed session reported success');
  expectEqual(
    (await cluster.cli('sites', 'run', SITE, '--', 'ls', 'started')).trim(),
    'started',
    "an operator's command",
  );
  measure('switching the shell off ends its sessions, and operators can still run commands');
}

export const siteShell: Scenario<HostingCluster> = {
  name: 'site-shell',
  about: "a site's owner deploys with SSH, rsync, git and Composer through the virtual IP",
  run,
};
