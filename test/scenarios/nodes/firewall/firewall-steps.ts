import type { Schemas } from '#libs/api-client';
import { eventually, PATIENCE_MS, waitUnless } from '../../../../lab/src/checks/expect.js';
import type { LabMachine } from '../../../../lab/src/index.js';
import { mustRun } from '../../../../lab/src/programs/runner.js';
import type { ScenarioCluster } from '../../support/cluster.js';

/** Runs `directorate` on the client's machine. */
export const runCli = (cluster: ScenarioCluster, line: string): Promise<string> =>
  mustRun(cluster.client, [...cluster.cliArgv, ...line.split(' ')], { timeoutMs: 2 * PATIENCE_MS });

export async function canConnect(from: LabMachine, address: string, port: number): Promise<boolean> {
  const target = `TCP:${address.includes(':') ? `[${address}]` : address}:${port},connect-timeout=3`;
  return (await from.exec(['socat', '-u', '/dev/null', target])).exitCode === 0;
}

export async function untilAllNodes(cluster: ScenarioCluster, wanted: Schemas['FirewallState']): Promise<void> {
  await eventually(
    `every firewall to be ${wanted}`,
    PATIENCE_MS,
    async () => {
      const { nodes } = await cluster.api.get<Schemas['FirewallStatusView']>('/firewall-status');
      for (const { name, state, reason } of nodes) waitUnless(state === wanted, `${name} is ${state}: ${reason}`);
      return true;
    },
    1000,
  );
}

export async function turnOn(cluster: ScenarioCluster): Promise<void> {
  await runCli(cluster, 'firewall enable --accept-warnings');
  await untilAllNodes(cluster, 'unconfirmed');
  await runCli(cluster, 'firewall confirm');
  await untilAllNodes(cluster, 'on');
}
