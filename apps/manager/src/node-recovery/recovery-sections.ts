import type { EntityManager } from 'typeorm';
import type { DocumentSections, RecoveryOrder } from '#libs/contracts';
import { readRecoveries, type Recovery } from './model/recovery.js';

function toOrders({
  id,
  kind,
  phase,
  failure,
  operationId,
  day,
  acceptsDataLoss,
  isInUse,
  items,
}: Recovery): RecoveryOrder[] {
  const isRunning = phase === 'running';
  if (kind === 'mail-service' || (!isRunning && failure === null)) return [];
  return [
    {
      id,
      kind,
      attemptId: isRunning ? operationId : null,
      day,
      acceptsDataLoss,
      pausesBackups: isRunning || !isInUse,
      items: items.map(({ siteId: _siteId, ...item }) => item),
    },
  ];
}

/** Reads the section `recoveries` of all nodes. */
export async function readRecoverySections(tx: EntityManager): Promise<Map<string, DocumentSections>> {
  const sections = new Map<string, DocumentSections>();
  for (const [nodeId, own] of Map.groupBy(await readRecoveries(tx), (one) => one.nodeId)) {
    const recoveries = own.flatMap(toOrders);
    if (recoveries.length > 0) sections.set(nodeId, { recoveries });
  }
  return sections;
}
