import type { Schemas } from '#libs/api-client';
import { expect, expectEqual } from '../../../lab/src/checks/expect.js';
import { publishPackages, readVersion } from '../../../lab/src/install/next-release.js';
import { listCommands } from '../../shared/guides.js';
import { compareStored } from '../checks/observations.js';
import { expectPage, readStored } from '../clients/visitor.js';
import { admitToBackupServer, BACKUP_PLACE, enableSftpBackups } from '../cluster/backup-server.js';
import { CLI_PROGRAM, until, type WholeCluster } from '../cluster/cluster.js';
import { FORMER_RELEASE, SITE } from '../cluster/layout.js';
import { enablePageCache, findNewestBackup, PAGE_TEXT } from '../cluster/site.js';
import type { Experiment, Trial } from './experiment.js';
import { expectNoFailedRequest } from './planned.js';
import { runInSite } from './site-user.js';

const SETTINGS = '/etc/default/directorate-agent';
const RESTART_AGENT = 'systemctl restart directorate-agent';

interface Backup {
  readonly name: string;
  readonly rows: readonly string[];
}

async function expectVersion(cluster: WholeCluster, version: string): Promise<void> {
  for (const machine of cluster.machines) {
    const lines = (await machine.run(`dpkg-query --show 'directorate-*'`)).trim().split('\n');
    const others = lines.filter((line) => !line.includes('runtime') && !line.includes(`\t${version}`));
    expectEqual(others, [], `the packages on ${machine.name} that are not of ${version}`);
  }
  const { items } = await cluster.api.get<{ items: Schemas['NodeView'][] }>('/nodes');
  for (const { name, status } of items)
    expect(status.agentVersion?.startsWith(version) === true, `${name} runs the agent ${status.agentVersion}.`);
}

/** In release 0.3, each node has its own settings for backups. */
async function backUpWithFormerRelease(cluster: WholeCluster): Promise<Backup> {
  for (const server of cluster.servers) {
    const makeKey = `test -f .ssh/id_ed25519 || ssh-keygen -q -t ed25519 -N '' -f .ssh/id_ed25519`;
    await admitToBackupServer(await server.run(`${makeKey}; cat .ssh/id_ed25519.pub`));
    await server.run(`(umask 077 && echo ${SITE.databasePassword} >/etc/directorate/backup-password)`);
    await server.run(`echo DIRECTORATE_AGENT_BACKUP_TO=${BACKUP_PLACE} >>${SETTINGS} && ${RESTART_AGENT}`);
    await cluster.untilProtected();
  }
  await until('the backup', () => cluster.cli(`sites backups create ${SITE.name} --wait`));
  return { name: await findNewestBackup(cluster, SITE.name), rows: (await readStored()).row };
}

async function followUpgradeGuide(cluster: WholeCluster): Promise<void> {
  const commands = listCommands('upgrade.md').filter(({ section }) => section.startsWith(`Release ${FORMER_RELEASE}`));
  for (const { command } of commands) await cluster.cli(command.split(' ').slice(1));
}

/** Follows "A node's own destination" in `backup-destinations.md`. */
async function moveToClusterDestination(cluster: WholeCluster): Promise<void> {
  await enableSftpBackups(cluster);
  for (const server of cluster.servers) {
    await server.run(`sed -i /^DIRECTORATE_AGENT_BACKUP_TO/d ${SETTINGS} && ${RESTART_AGENT}`);
    await cluster.untilProtected();
  }
}

async function restore({ cluster, clients }: Experiment, { name, rows }: Backup): Promise<void> {
  expect(compareStored((await readStored()).row, rows).lost.length > 0, 'No row was added after the backup.');
  await runInSite(cluster.servers[0], 'rm html/index.html');
  await until('the backup to be listed', () => findNewestBackup(cluster, SITE.name));
  await cluster.cli(`backups restore ${SITE.name} ${name} --wait 600`);
  await until('the restored page', () => expectPage('/index.html', PAGE_TEXT));
  expectEqual((await readStored()).row, rows, 'the restored rows');
  clients.forgetHistory();
}

export const releaseUpgrade: Trial = {
  name: 'release-upgrade',
  about: `a rolling run upgrades the packages of ${FORMER_RELEASE}, no request to the site fails, and its backup restores`,
  async run(experiment) {
    const { cluster, say } = experiment;
    await expectVersion(cluster, FORMER_RELEASE);
    say(`  Back the site up with ${FORMER_RELEASE}, and put the new packages into the apt sources`);
    const backup = await experiment.withoutClients(async () => {
      await Promise.all(cluster.machines.map((machine) => publishPackages(cluster.grounds.packages, machine)));
      return backUpWithFormerRelease(cluster);
    });
    await experiment.untilRecovered();

    const impact = await experiment.observe('The rolling upgrade runs', () => followUpgradeGuide(cluster));
    expectNoFailedRequest('The rolling upgrade', impact);
    cluster.cliProgram = CLI_PROGRAM;
    await expectVersion(cluster, await readVersion());

    say(`  Move to the cluster's destination, and restore the backup ${backup.name}`);
    await experiment.withoutClients(async () => {
      await moveToClusterDestination(cluster);
      await restore(experiment, backup);
      await enablePageCache(cluster);
    });
  },
};
