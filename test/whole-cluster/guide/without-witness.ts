/** Fails each server of a pair that has no witness: one with the tie-breaker, and the other with fence devices. */
import type { Schemas } from '#libs/api-client';
import { type Machine, SWITCH_ADDRESS } from '../../install/support/machine.js';
import { BOARD_USER, startRedfishBoard } from '../../scenarios/support/redfish-board.js';
import { eventually, expectEqual, waitUnless } from '../../scenarios/support/scenario.js';
import { expectPage } from '../clients/visitor.js';
import { RECOVERY_MS, type WholeCluster } from '../cluster/cluster.js';

const FIRST_BOARD_PORT = 8441;
const POLL_MS = 3000;

/** Waits until one server holds every role, and the site can write a file and a row. */
export async function untilTakenOver(cluster: WholeCluster, { name }: Machine): Promise<void> {
  const hasTakenOver = async (): Promise<boolean> => {
    for (const role of await cluster.readRoles())
      waitUnless(role.state === 'active' && role.holder?.name === name, `${role.name} is not active there`);
    for (const kind of ['file', 'row']) await expectPage(`/${kind}.php?key=probe-${Date.now()}`, 'done');
    return true;
  };
  await eventually(`${name} to take over`, RECOVERY_MS, hasTakenOver, POLL_MS);
}

async function untilFailoverIsAvailable(cluster: WholeCluster): Promise<void> {
  const isAvailable = async (): Promise<boolean> => {
    const { status } = await cluster.api.get<Schemas['RedundancyView']>('/redundancy');
    waitUnless(status.reasons.length === 0, status.reasons.join(' '));
    return true;
  };
  await eventually('failover to be available', RECOVERY_MS, isAvailable, POLL_MS);
  await cluster.untilProtected();
}

/** The switch plays the router. */
export async function cutPowerWithTieBreaker(cluster: WholeCluster): Promise<void> {
  const [holder, standby] = cluster.servers;
  await cluster.cli(`redundancy update --tie-breaker ${SWITCH_ADDRESS} --accept-split-brain`);
  await untilFailoverIsAvailable(cluster);
  await holder.cutPower();
  await untilTakenOver(cluster, standby);
  await holder.boot();
  await untilFailoverIsAvailable(cluster);
  await cluster.cli('redundancy update --tie-breaker none');
}

/** Debian's fence agent talks to simulated management boards, which cut the power of the machines. */
export async function unplugWithFenceDevices(cluster: WholeCluster): Promise<void> {
  const [standby, holder] = cluster.servers;
  const poweredOff = new Set<string>();
  for (const [place, server] of cluster.servers.entries()) {
    const port = FIRST_BOARD_PORT + place;
    await startRedfishBoard(SWITCH_ADDRESS, port, {
      isOn: () => !poweredOff.has(server.name),
      switchOff: () => void server.cutPower().then(() => poweredOff.add(server.name)),
    });
    const device = `--host ${SWITCH_ADDRESS} --port ${port} --user-name ${BOARD_USER.userName} --insecure`;
    await cluster.cli(`redundancy set-fence ${server.name} ${device}`, `${BOARD_USER.password}\n`);
  }
  await untilFailoverIsAvailable(cluster);
  await holder.unplugDuring(async () => {
    await untilTakenOver(cluster, standby);
    expectEqual([...poweredOff], [holder.name], 'the servers that were powered off');
    poweredOff.clear();
    // The switch enables the port again when the machine's link comes up.
    await holder.boot();
  });
  await untilFailoverIsAvailable(cluster);
}
