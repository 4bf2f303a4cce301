/** Unlike random faults, these hit a chosen node, and last until the cluster has dealt with them. */
import type { Machine } from '../../../lab/src/install/machine.js';
import { eventually, expect, sleep } from '../../../lab/src/checks/expect.js';
import { RECOVERY_MS, type WholeCluster } from '../cluster/cluster.js';
import { VRRP_ADVERT_MS } from '../cluster/layout.js';
import { type Experiment, type Impact, NOTICE_MS, type Trial } from './experiment.js';

const printMainPid = (name: string): string => `systemctl show --value --property MainPID 'directorate-${name}*'`;
/** Each command prints one process of a program. Its parent and its children keep running while it is frozen. */
const PID_COMMANDS = {
  keepalived: 'cat /var/lib/directorate/agent/failover/vrrp.pid',
  PostgreSQL: 'head --lines 1 /var/lib/directorate-pair/postgres/data/postmaster.pid',
  MariaDB: printMainPid('mariadb'),
  etcd: printMainPid('etcd'),
  'the SMS gateway': printMainPid('sms-gateway'),
  'the manager': printMainPid('manager.service'),
  Redis: printMainPid('redis.service'),
};
/** Long enough for the other director to take the virtual IP, and too short for a writer role to move. */
const SNAPSHOT_MS = 6 * VRRP_ADVERT_MS;

type Target = readonly [program: keyof typeof PID_COMMANDS, machine: Machine];

async function findActiveDirector(cluster: WholeCluster): Promise<Machine> {
  for (const server of cluster.servers) if (await cluster.holdsVirtualIp(server)) return server;
  throw new Error('No server holds the virtual IP.');
}

async function freezeUntilKilled([program, machine]: Target): Promise<void> {
  const pid = Number(await machine.run(PID_COMMANDS[program]));
  expect(pid > 1, `${program} does not run on ${machine.name}.`);
  await machine.run(`kill -STOP ${pid}`);
  await eventually(`${program} to end`, RECOVERY_MS, () => machine.run(`test ! -e /proc/${pid} && echo ended`), 2000);
  await sleep(NOTICE_MS);
}

async function freeze(experiment: Experiment, ...targets: readonly Target[]): Promise<Impact> {
  const names = targets.map(([program, { name }]) => `${program} on ${name}`).join(', ');
  return experiment.observe(`Frozen for good: ${names}`, () => Promise.all(targets.map(freezeUntilKilled)));
}

export const hangs: Trial = {
  name: 'hangs',
  about: 'the active director is paused, and programs are frozen until the agents replace them',
  async run(experiment) {
    const { cluster } = experiment;
    const director = await findActiveDirector(cluster);
    await experiment.observe(`${director.name} is paused for a snapshot`, () => director.pauseFor(SNAPSHOT_MS));
    const holder = await findActiveDirector(cluster);
    // The failover itself can break a connection that was not synced yet.
    const movedAtMs = Date.now() + SNAPSHOT_MS;
    const { page } = await freeze(experiment, ['keepalived', holder]);
    expect(
      page.failures.every(({ fromMs }) => fromMs < movedAtMs),
      'Pages failed while both directors held the virtual IP.',
    );
    await freeze(experiment, ['MariaDB', await cluster.findHolder('database-main')]);
    const standby = cluster.otherServer(await cluster.findHolder('database-main'));
    await freeze(experiment, ['MariaDB', standby], ['etcd', standby], ['the SMS gateway', standby]);
    await freeze(experiment, ['PostgreSQL', await cluster.findHolder('manager')]);
    await freeze(experiment, ['PostgreSQL', cluster.otherServer(await cluster.findHolder('manager'))]);
    await freeze(experiment, ['Redis', await cluster.findHolder('manager')]);
    await freeze(experiment, ['the manager', await cluster.findHolder('manager')]);
  },
};
