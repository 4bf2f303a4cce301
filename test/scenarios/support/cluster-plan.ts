import { join } from 'node:path';
import type { ClusterPlan, LabCluster } from '../../../lab/src/cluster/cluster.js';
import type { LabOptions } from '../../../lab/src/index.js';
import { createFailure } from './api.js';
import { MANAGER } from './machines.js';

export interface ScenarioPlace {
  readonly projectDir: string;
  /**
   * The state directory. It is emptied at the start, so every run begins with nothing but the cached kernel, which is
   * stored next to this directory.
   */
  readonly stateDir: string;
  readonly say: (line: string) => void;
}

/** What the clusters of all scenarios have in common. */
export function planCluster(
  { projectDir, stateDir, say }: ScenarioPlace,
  lab: Pick<LabOptions, 'name' | 'machines' | 'kernel' | 'guestKernelArguments'>,
): Omit<ClusterPlan, 'members' | 'managers'> {
  return {
    name: 'scenarios',
    quorumIp: MANAGER.quorumIp,
    projectDir,
    stateDir,
    isDurable: false,
    createFailure,
    lab: {
      ...lab,
      kernelDir: join(stateDir, '..', 'kernel'),
      onStep: ({ title, state, elapsedMs }) => {
        if (state !== 'started') say(`  ${title}: ${state} after ${elapsedMs} ms`);
      },
    },
    onEvent: (message) => say(`  · ${message}`),
    async step(title, work) {
      const begunMs = performance.now();
      const result = await work(() => undefined);
      say(`  ${title}: done after ${Math.round(performance.now() - begunMs)} ms`);
      return result;
    },
  };
}

/** If the start fails, shows the manager's log and takes the cluster down. */
export async function startOrTakeDown(
  cluster: LabCluster,
  place: ScenarioPlace,
  start: () => Promise<void>,
): Promise<void> {
  try {
    await start();
  } catch (error) {
    place.say(await cluster.stack.managerLog());
    await cluster.down();
    throw error;
  }
}
