import { appendFile, readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { eventually } from '../../../lab/src/checks/expect.js';
import { RECOVERY_MS, type WholeCluster } from './cluster.js';

/** Steps by their titles, in their order. */
export type Steps = Readonly<Record<string, (cluster: WholeCluster, say: (line: string) => void) => Promise<unknown>>>;

const recordOf = ({ directory }: WholeCluster): string => join(directory, 'finished-steps');

export const readFinishedSteps = async (cluster: WholeCluster): Promise<string[]> =>
  (await readFile(recordOf(cluster), 'utf8').catch(() => '')).split('\n');

/** Skips the steps that an earlier run on these disks finished. */
export async function runSteps(cluster: WholeCluster, steps: Steps, say: (line: string) => void): Promise<void> {
  const finished = await readFinishedSteps(cluster);
  for (const [title, step] of Object.entries(steps)) {
    if (finished.includes(title)) continue;
    await eventually('the manager to respond', RECOVERY_MS, () => cluster.api.get('/health'), 3000);
    say(title);
    await step(cluster, say);
    await appendFile(recordOf(cluster), `${title}\n`);
  }
}
