import { type DatabaseServiceEntity, type DatabaseServiceSpec, nodeIdsOf } from '../model/database-service.entity.js';

/**
 * Returns the spec with which a service whose nodes are all lost starts empty on another node. It gives up its address,
 * so that no site can reach a lost node that returns.
 */
export function startAloneOn(
  nodeId: string,
  spec: DatabaseServiceSpec,
  services: readonly DatabaseServiceEntity[],
): DatabaseServiceSpec {
  const neighbours = services.filter((one) => one.spec.external === null && nodeIdsOf(one.spec).includes(nodeId));
  const isTaken = (port: number): boolean => neighbours.some((one) => Math.abs(one.spec.port - port) < 2);
  let { port } = spec;
  if (spec.external === null) while (isTaken(port)) port += 2;
  const unpaired = { standbyNodeId: null, address: null, prefixLength: null, acceptsDataLoss: false };
  return { ...spec, ...unpaired, nodeId, founderId: nodeId, port };
}
