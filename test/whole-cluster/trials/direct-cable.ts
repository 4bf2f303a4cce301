/** The trials with a cable between the two servers, which `docs/two-servers.md` describes. */
import type { Schemas } from '#libs/api-client';
import { messageOf } from '#libs/errors';
import { DRBD } from '#libs/storage';
import { expect, expectEqual, sleep, waitUnless } from '../../../lab/src/checks/expect.js';
import type { Machine } from '../../../lab/src/install/machine.js';
import { until, type WholeCluster } from '../cluster/cluster.js';
import { breakCableDuring, CABLE_NETWORK, cableAddressOf, plugCableIn, removeCable } from '../cluster/direct-cable.js';
import { WAIT } from '../cluster/setup.js';
import type { Experiment, Trial } from './experiment.js';
import { expectNoFailedRequest, handOver } from './planned.js';
import { cutPowerUntilServed } from './power.js';

const STORE_ROLE = 'store-main';
/**
 * Removing the replica and adding it again each pause the sites briefly. Without this break, the check of `health` would
 * count both pauses as one long outage, and fail because `health` said up in between.
 */
const BETWEEN_PAUSES_MS = 30_000;

const untilReplicaIs = ({ api }: WholeCluster, wanted: string): Promise<void> =>
  until(`the replica to be ${wanted}`, async () => {
    const state = (await api.byName<Schemas['StoreView']>('/stores', 'main'))?.status.replica?.state;
    waitUnless((state ?? 'removed') === wanted, `The replica is ${state}.`);
  });

const untilCableIsHeard = ({ api, servers }: WholeCluster): Promise<void> =>
  until('heartbeats on the cable', async () => {
    const { status } = await api.get<Schemas['RedundancyView']>('/redundancy');
    const heard = status.heartbeats.flatMap(({ beats }) =>
      beats.filter(({ kind, isHeard }) => kind === 'icmp' && isHeard),
    );
    const isHeard = (server: Machine): boolean => heard.some(({ address }) => address === cableAddressOf(server));
    waitUnless(servers.every(isHeard), 'A server is not heard at its address on the cable.');
  });

async function expectReplicationFrom(server: Machine, address: string): Promise<void> {
  const sockets = await server.run(`ss -Htn state established '( sport = ${DRBD.port} or dport = ${DRBD.port} )'`);
  const lines = sockets.split('\n').filter(Boolean);
  expect(
    lines.length > 0 && lines.every((line) => line.includes(`${address}:`)),
    `DRBD on ${server.name} should use only ${address}, but has these connections: ${sockets}`,
  );
}

/** `network` is the cable's network, or `none`. */
async function replicateOver(experiment: Experiment, network: string): Promise<void> {
  const { cluster } = experiment;
  if ((await cluster.findHolder(STORE_ROLE)) !== (await cluster.findHolder('manager')))
    await handOver(experiment, STORE_ROLE);
  const since = `@${Math.floor(Date.now() / 1000)}`;
  const impact = await experiment.observe(`The replication network becomes ${network}`, async () => {
    await cluster.cli(`stores unreplicate main ${WAIT}`);
    await untilReplicaIs(cluster, 'removed');
    await experiment.untilServed();
    await sleep(BETWEEN_PAUSES_MS);
    await cluster.cli(`ha enable --replication-network ${network} --accept-warnings --skip-drill --wait`);
  });
  expectNoFailedRequest('The change of the replication network', impact);
  expectEqual(impact.upload.failures, [], 'the failed uploads');
  for (const server of cluster.servers) {
    const losses = await server.run(`journalctl --dmesg --since ${since} | sed -n '/NFS: .* lost .* locks/p'`);
    expect(losses === '', `${server.name} has lost locks: ${losses}`);
  }
}

async function breakCable(experiment: Experiment): Promise<void> {
  const { cluster } = experiment;
  const holder = await cluster.findHolder(STORE_ROLE);
  await experiment.observe('Only the cable fails', () =>
    breakCableDuring(async () => {
      await untilReplicaIs(cluster, 'degraded');
      await experiment.untilServed();
    }),
  );
  expect((await cluster.findHolder(STORE_ROLE)) === holder, 'The store has moved, although only the cable failed.');
}

/** The holder keeps its lease through the cable. */
async function failMainNetworkOf(experiment: Experiment, role: string): Promise<void> {
  const holder = await experiment.cluster.findHolder(role);
  await experiment.observe(`Only the main network of ${holder.name}, which holds ${role}, fails`, () =>
    holder.unplugDuring(() => experiment.untilServed()),
  );
}

/** Runs all steps even if one fails, because a cable that stayed would change the later trials. */
async function withCable(experiment: Experiment, steps: readonly (() => Promise<unknown>)[]): Promise<void> {
  const failures: string[] = [];
  await plugCableIn(experiment.cluster.servers);
  for (const step of steps) {
    await step().catch(async (error: unknown) => {
      failures.push(messageOf(error));
      experiment.say(`    failed: ${messageOf(error)}`);
      await experiment.untilRecovered();
    });
  }
  await removeCable(experiment.cluster.servers);
  expect(failures.length === 0, failures.join('\n'));
}

export const secondNetwork: Trial = {
  name: 'second-network',
  about: 'a second network carries no replication, and the main network of the server with the store fails',
  run: (experiment) =>
    withCable(experiment, [
      () => untilCableIsHeard(experiment.cluster),
      () => failMainNetworkOf(experiment, STORE_ROLE),
    ]),
};

export const directCable: Trial = {
  name: 'direct-cable',
  about: 'the store replicates over a cable between the servers, and survives the failure of either network',
  run(experiment) {
    const { cluster } = experiment;
    return withCable(experiment, [
      () => replicateOver(experiment, CABLE_NETWORK),
      () => Promise.all(cluster.servers.map((server) => expectReplicationFrom(server, cableAddressOf(server)))),
      () => breakCable(experiment),
      () => failMainNetworkOf(experiment, STORE_ROLE),
      async () => cutPowerUntilServed(experiment, await cluster.findHolder(STORE_ROLE)),
      () => replicateOver(experiment, 'none'),
      () => Promise.all(cluster.servers.map((server) => expectReplicationFrom(server, server.address))),
    ]);
  },
};
