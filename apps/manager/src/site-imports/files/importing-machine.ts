import { DomainError } from '#libs/errors';
import type { ReportingNode } from '../../fleet/node-reports/reports.js';
import { hostNodeIdOf } from '../../storage/model/replica.js';
import type { StoreEntity } from '../../storage/model/store.entity.js';

/**
 * Picks the node that runs imports for a store: the node that hosts it or, for an external NFS server, one that has it
 * mounted.
 */
export function importingMachine(
  { id, name, kind, ...place }: Pick<StoreEntity, 'id' | 'name' | 'kind' | 'nodeId' | 'replica'>,
  machines: readonly ReportingNode[],
): ReportingNode {
  const isMounted = ({ report, roles }: ReportingNode): boolean =>
    roles.includes('app-server') &&
    report?.mounts?.some((mount) => mount.id === id && mount.state === 'mounted') === true;
  const machine =
    kind === 'external' ? machines.find(isMounted) : machines.find((one) => one.id === hostNodeIdOf(place));
  if (machine === undefined) {
    const hint = 'Check the status of the store, which shows the cause.';
    throw new DomainError('node-unreachable', `No node can access the store ${name} right now.`, { hint });
  }
  if (machine.report !== null) return machine;
  throw new DomainError('node-unreachable', machine.silence, {
    hint: `That node hosts the files of the store ${name}.`,
  });
}
