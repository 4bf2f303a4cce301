import type { EntityManager } from 'typeorm';
import type { SectionContext } from '../../fleet/machine-documents/cluster-view.js';
import { defineServiceRole } from '../../redundancy/groups/role-addresses.js';
import type { RoleDefinition } from '../../redundancy/sources/role-sources.js';
import { nodeIdsOf, readDatabaseServices } from '../model/database-service.entity.js';

/** Defines a writer role for each service that has an address. */
export async function readServiceRoles(tx: EntityManager, context: SectionContext): Promise<RoleDefinition[]> {
  return (await readDatabaseServices(tx)).flatMap(({ id, name, spec }) => {
    const { address, prefixLength } = spec;
    if (address === null || prefixLength === null) return [];
    const nodeIds = nodeIdsOf(spec).filter((nodeId) => context.machines.some((machine) => machine.id === nodeId));
    return [defineServiceRole({ id, name, kind: 'database', address, prefixLength, nodeIds }, context)];
  });
}
