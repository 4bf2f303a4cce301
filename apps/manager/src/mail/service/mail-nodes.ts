import type { EntityManager } from 'typeorm';
import type { SectionContext, ViewedMachine } from '../../fleet/machine-documents/cluster-view.js';
import { readMailService } from '../model/mail-service.entity.js';
import { networkOf } from '../../redundancy/groups/networks.js';
import { defineServiceRole } from '../../redundancy/groups/role-addresses.js';
import type { RoleDefinition } from '../../redundancy/sources/role-sources.js';

const NODES_MAX = 8;

/** Lists the nodes that may run the service. They must be app servers, because those mount the stores. */
export const listMailNodes = (machines: readonly ViewedMachine[]): ViewedMachine[] =>
  machines
    .filter(
      ({ roles, sections }) => roles.includes('mail') && roles.includes('app-server') && sections?.includes('mail'),
    )
    .slice(0, NODES_MAX);

export async function readMailRoles(tx: EntityManager, context: SectionContext): Promise<RoleDefinition[]> {
  const nodes = listMailNodes(context.machines);
  const service = nodes.length === 0 ? undefined : await readMailService(tx);
  if (service === undefined) return [];
  const { id, name, spec } = service;
  const { address, prefixLength } = spec;
  const nodeIds = nodes.filter(({ addresses }) => networkOf(address, addresses) !== undefined).map((node) => node.id);
  return nodeIds.length === 0
    ? []
    : [defineServiceRole({ id, name, kind: 'mail', address, prefixLength, nodeIds }, context)];
}
