import type { EntityManager } from 'typeorm';
import { isWebTool } from '#libs/contracts';
import type { MachineRole } from '#libs/domain';
import { readCluster } from '../fleet/cluster/read-cluster.js';
import type { Service } from './model/service-certificates.js';

/** What a certificate is for. */
export type Purpose = Service | 'site';

/** The nodes at which a CA's requests arrive, as messages call them. */
export const NODE_NOUNS: Readonly<Record<Purpose, string>> = {
  site: 'app server',
  adminer: 'app server',
  webmail: 'app server',
  panel: "agent on the manager's host",
  sms: 'SMS gateway',
  mail: 'node with the role mail',
};

/** Returns a function that says whether a CA's requests for a purpose can arrive at a node. */
export async function readAnsweringNodes(
  tx: EntityManager,
): Promise<(purpose: Purpose, node: { readonly id: string; readonly roles: readonly MachineRole[] }) => boolean> {
  const { managerPair: pair } = await readCluster(tx);
  return (purpose, { id, roles }) => {
    if (purpose !== 'panel') return roles.includes(purpose === 'site' || isWebTool(purpose) ? 'app-server' : purpose);
    // The nodes of a manager pair do not have the role `manager`. After a pair has ended, its primary stays the manager.
    return roles.includes('manager') || id === pair?.primaryId || (id === pair?.secondaryId && pair.phase !== 'ended');
  };
}
