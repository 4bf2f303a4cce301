import type { Schemas } from '#libs/api-client';
import { expect, expectEqual } from '../../../lab/src/checks/expect.js';
import { publishPackages, readVersion } from '../../../lab/src/install/next-release.js';
import { compareStored } from '../checks/observations.js';
import { expectPage, readStored } from '../clients/visitor.js';
import { enableSftpBackups } from '../cluster/backup-server.js';
import { CLI_PROGRAM, until, type WholeCluster } from '../cluster/cluster.js';
import { FORMER_RELEASE, SITE } from '../cluster/layout.js';
import { findNewestBackup, PAGE_TEXT } from '../cluster/site.js';
import type { Experiment, Trial } from './experiment.js';
import { expectNoFailedRequest } from './planned.js';
import { runInSite } from './site-user.js';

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

async function backUpWithFormerRelease(cluster: WholeCluster): Promise<Backup> {
  await enableSftpBackups(cluster);
  await until('the backup', () => cluster.cli(`backups create ${SITE.name} --wait`));
  return { name: await findNewestBackup(cluster, SITE.name), rows: (await readStored()).row };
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

/** What the former release's manager says about its health cannot be fixed any more, so only today's is judged. */
async function upgrade(experiment: Experiment): Promise<void> {
  const { cluster } = experiment;
  const watch = setInterval(() => {
    const askedAtMs = Date.now();
    void cluster.api.get<Schemas['ManagerView']>('/manager').then(
      ({ status }) => status.release.startsWith(FORMER_RELEASE) && experiment.judgeHealthFrom(askedAtMs),
      () => undefined,
    );
  }, 5000);
  await cluster.cli('rolling upgrade --wait').finally(() => clearInterval(watch));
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

    const impact = await experiment.observe('The rolling upgrade runs', () => upgrade(experiment));
    expectNoFailedRequest('The rolling upgrade', impact);
    cluster.cliProgram = CLI_PROGRAM;
    await expectVersion(cluster, await readVersion());

    say(`  Restore the backup ${backup.name}`);
    await experiment.withoutClients(() => restore(experiment, backup));
  },
};
