import type { ReportingNode } from '../../fleet/node-reports/reports.js';
import type { StoreEntity } from '../model/store.entity.js';

type Known = Pick<StoreEntity, 'id' | 'kind' | 'nodeId'>;

/** Whether one of the stores is an external NFS server. If so, a node that mounts both stores does the copying. */
export const isOutside = (...stores: readonly (Pick<StoreEntity, 'kind'> | undefined)[]): boolean =>
  stores.some((store) => store?.kind === 'external');

/**
 * Picks the node that copies to or from an external NFS server, preferring one that hosts the other store. Returns
 * undefined if no node has both stores mounted.
 */
export function copierBetween(from: Known, to: Known, machines: readonly ReportingNode[]): ReportingNode | undefined {
  const able = machines.filter(
    (machine) =>
      machine.roles.includes('app-server') &&
      [from, to].every(({ id }) =>
        machine.report?.mounts?.some((mount) => mount.id === id && mount.state === 'mounted'),
      ),
  );
  return able.find(({ id }) => id === from.nodeId || id === to.nodeId) ?? able[0];
}
