import { mustRun } from '../../../lab/src/index.js';
import type { ScenarioCluster } from '../support/cluster.js';
import { KEEPER, NODE_A, NODE_B, NODES, virtualIp } from '../support/machines.js';
import { eventually, type Measure, PATIENCE_MS, waitUnlessEqual } from '../../../lab/src/checks/expect.js';
import type { Scenario } from '../support/scenario.js';
import { SharedStorage } from '../support/shared-storage.js';

const UID = '1234';
const HOSTED = '/srv/exported-stores/data/_phone';

async function run(cluster: ScenarioCluster, measure: Measure): Promise<void> {
  const { api, lab } = cluster;
  const cli = (line: string): Promise<string> => mustRun(cluster.client, [...cluster.cliArgv, ...line.split(' ')]);
  // App servers mount every store anyway.
  for (const { name } of NODES) await cli(`nodes update ${name} --roles standby`);
  const storage = await SharedStorage.make(cluster, 'data', []);
  await mustRun(lab.machine(KEEPER.name), ['install', '-d', '-o', UID, HOSTED]);
  for (const node of [NODE_A, NODE_B]) {
    const script = `echo ${node.name} >> ${storage.path}/_phone/holders && exec sleep 3600`;
    const argv = ['/usr/bin/setpriv', '--reuid', UID, 'sh', '-c', script];
    const file = `${cluster.agent(node).dir}/services/phone.json`;
    await mustRun(lab.machine(node.name), ['sh', '-c', 'umask 022; cat > "$0"', file], {
      stdin: JSON.stringify({ name: 'phone', argv }),
    });
  }
  const untilWritten = (...names: string[]): Promise<unknown> =>
    eventually(
      `${names.join(' and ')} to have written to the store`,
      PATIENCE_MS,
      async () => {
        const text = await mustRun(lab.machine(KEEPER.name), ['cat', `${HOSTED}/holders`]);
        waitUnlessEqual(text.trim().split('\n'), names, 'the file');
        return true;
      },
      2000,
    );

  // The voters are emulated, and therefore slow.
  await api.change('PATCH', '/redundancy', { spec: { outageToleranceSeconds: 60 } });
  const identity = `--node ${NODE_A.name} --addresses ${virtualIp('ipv4', 131)} --services phone --store data`;
  await cli(`redundancy-groups add phone ${identity} --standbys ${NODE_B.name}`);
  await untilWritten(NODE_A.name);
  await eventually('the handover', PATIENCE_MS, () => cli(`redundancy handover phone ${NODE_B.name}`), 3000);
  await untilWritten(NODE_A.name, NODE_B.name);
  measure('two nodes that serve no sites mounted the store, and the standby continued the file of the regular');
}

export const identityStore: Scenario = {
  name: 'identity-store',
  about: 'an identity keeps its data on a store, and finds them on its standby',
  run,
};
