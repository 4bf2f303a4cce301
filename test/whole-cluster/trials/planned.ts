/** Planned events, which must not cost a visitor anything. */
import { basename } from 'node:path';
import { makeNewer } from '../../../lab/src/install/grounds.js';
import type { Machine } from '../../../lab/src/install/machine.js';
import { expect, sleep } from '../../../lab/src/checks/expect.js';
import { type Experiment, type Impact, NOTICE_MS, type Trial } from './experiment.js';
import { recordFigure } from './figures.js';

/** The site's database is left out, because its handover ends the open sessions. */
export const listFailedRequests = ({ page, cached, file }: Impact): string[] =>
  [...page.failures, ...cached.failures, ...file.failures].map(({ kind, failure }) => `${kind}: ${failure ?? ''}`);

export function expectNoFailedRequest(what: string, impact: Impact): void {
  const failures = listFailedRequests(impact);
  recordFigure('planned-failures', failures.length);
  expect(failures.length === 0, `${what} cost ${failures.length} requests: ${[...new Set(failures)].join('; ')}`);
}

export const reboots: Trial = {
  name: 'reboot',
  about: 'each node in turn is rebooted, and no request to the site fails',
  async run(experiment) {
    for (const machine of experiment.cluster.machines) {
      const impact = await experiment.observe(`${machine.name} is rebooted`, async () => {
        await machine.shutDown();
        await machine.boot();
      });
      expectNoFailedRequest(`The reboot of ${machine.name}`, impact);
    }
  },
};

async function upgrade(machine: Machine, packages: readonly string[]): Promise<void> {
  await machine.receive(packages);
  await machine.run(`apt install --only-upgrade ${packages.map((file) => `./${basename(file)}`).join(' ')}`);
  await sleep(NOTICE_MS);
}

export const upgrades: Trial = {
  name: 'upgrade',
  about: 'each node in turn gets newer packages, and no request to the site fails',
  async run(experiment) {
    const { cluster } = experiment;
    const packages = await makeNewer(cluster.grounds.packages, `+${Date.now()}`);
    const active = await cluster.findHolder('manager');
    // The order of the manual: the standby manager, the active manager, and then the other nodes.
    for (const machine of [...cluster.servers.filter((server) => server !== active), active, cluster.witness]) {
      const impact = await experiment.observe(`${machine.name} is upgraded`, () => upgrade(machine, packages));
      expectNoFailedRequest(`The upgrade of ${machine.name}`, impact);
    }
  },
};

/** Hands a writer role to the other server. */
export async function handOver(experiment: Experiment, roleName: string): Promise<Impact> {
  const { cluster } = experiment;
  const holder = await cluster.findHolder(roleName);
  const successor = cluster.servers.find((server) => server !== holder)?.name ?? '';
  const impact = await experiment.observe(`${roleName} is handed to ${successor}`, () =>
    cluster.cli(`redundancy handover ${roleName} ${successor} --wait`),
  );
  expectNoFailedRequest(`The switchover of ${roleName}`, impact);
  return impact;
}

export const switchovers: Trial = {
  name: 'switchover',
  about: 'each writer role is handed to the other server, and no request to the site fails',
  async run(experiment) {
    for (const { name } of await experiment.cluster.readRoles()) await handOver(experiment, name);
  },
};
