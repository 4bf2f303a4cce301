import { RESPONDER_PORT } from '../support/agent.js';
import type { ScenarioCluster } from '../support/cluster.js';
import { NODE_A, NODE_B, virtualIp } from '../support/machines.js';
import { expectEqual, type Measure } from '../../../lab/src/checks/expect.js';
import type { Scenario } from '../support/scenario.js';
import { makeService, removeService, untilUp } from '../support/service.js';
import { countNames, echo } from '../support/traffic.js';

const ADDRESS = virtualIp('ipv4', 85);
/** The usual beginning of a stateful firewall, as ufw, firewalld and Debian's examples have it. */
const FIREWALL =
  'table inet scenario { chain input { type filter hook input priority filter; ct state established,related accept; ct state invalid counter drop; }; }';

/**
 * The director sees only one direction of each connection. It must not track these connections, or a stateful firewall
 * would drop their packets as invalid.
 */
async function run(cluster: ScenarioCluster, measure: Measure): Promise<void> {
  const servers = [{ member: NODE_A }, { member: NODE_B }];
  const input = {
    name: 'firewall',
    address: ADDRESS,
    port: RESPONDER_PORT,
    method: 'direct-routing',
    servers,
  } as const;
  const id = await makeService(cluster, input);
  await untilUp(cluster, id);
  await cluster.director.exec(['nft', FIREWALL]);
  try {
    await echo(cluster, ADDRESS, RESPONDER_PORT);
    const { counts, failed, errors } = await countNames(cluster, ADDRESS, RESPONDER_PORT, 20, 4);
    expectEqual(failed, 0, `failed connections behind the firewall (${errors.join('; ')})`);
    measure(`ct state invalid drop on the director: 20 of 20 visitors served: ${JSON.stringify(counts)}`);
  } finally {
    await cluster.director.exec(['nft', 'delete', 'table', 'inet', 'scenario']);
  }
  await removeService(cluster, id);
}

export const firewall: Scenario = {
  name: 'firewall',
  about: 'direct routing works behind a stateful firewall on the director',
  run,
};
