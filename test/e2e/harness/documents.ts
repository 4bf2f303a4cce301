import type { MachineState, ServedSite } from '#libs/contracts';
import { MachineStateRepository } from '../../../apps/manager/src/fleet/machine-documents/machine-state.repository.js';
import type { TestManager } from './manager.js';

/** Returns the newest document of each node, by node id. The rows of `machine_state` only refer to the long lists. */
export const newestDocuments = (manager: TestManager): Promise<Map<string, MachineState>> =>
  manager.app.get(MachineStateRepository, { strict: false }).newest();

/** Returns a site as the first app server's newest document has it. */
export async function readServedSite(manager: TestManager, user: string): Promise<ServedSite> {
  const served = [...(await newestDocuments(manager)).values()].flatMap(
    ({ sections }) => sections?.sites?.served ?? [],
  );
  const site = served.find((one) => one.user === user);
  if (site === undefined) throw new Error(`No node serves the site ${user}`);
  return site;
}

/** Whether the app servers were asked, before `work` ended, to restart a site's PHP and to purge its pages. */
export async function restartsPhp(manager: TestManager, user: string, work: () => Promise<unknown>): Promise<boolean> {
  const before = await readServedSite(manager, user);
  await work();
  const after = await readServedSite(manager, user);
  return (['phpRestartedAt', 'pagesPurgedAt'] as const).every((time) => (after[time] ?? '') > (before[time] ?? ''));
}
