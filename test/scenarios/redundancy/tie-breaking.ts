import { readFile, writeFile } from 'node:fs/promises';
import type { Schemas } from '#libs/api-client';
import type { ClusterApi } from '../../../lab/src/cluster/api.js';
import { watchdogFile } from '../support/agent.js';
import type { ScenarioMember } from '../support/machines.js';
import { expectEqual, waitUnless } from '../../../lab/src/checks/expect.js';
import { until } from './group.js';
import type { RoleCluster } from './role-cluster.js';

/** No node may take over within this part of the lease of two voters. */
export const LEASE_MS = 55_000;

/** Creates the files that the agents use as watchdog devices. The returned function reads what each agent wrote. */
export async function fitWatchdogs(
  cluster: RoleCluster,
  members: readonly ScenarioMember[],
): Promise<() => Promise<string[]>> {
  const agents = members.map((member) => cluster.agent(member));
  for (const { dir, environment } of agents) {
    expectEqual(environment['DIRECTORATE_AGENT_WATCHDOG'], watchdogFile(dir), 'the watchdog device');
    await writeFile(watchdogFile(dir), '');
  }
  return () => Promise.all(agents.map(({ dir }) => readFile(watchdogFile(dir), 'utf8')));
}

export const untilStatusSays = (api: ClusterApi, text: string): Promise<void> =>
  until(`the status to say "${text}"`, async () => {
    const { status } = await api.get<Schemas['RedundancyView']>('/redundancy');
    const said = [...status.reasons, ...status.withoutWitness].join(' ');
    waitUnless(said.includes(text), said);
  });
