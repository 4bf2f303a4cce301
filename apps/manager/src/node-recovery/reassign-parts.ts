import type { EntityManager } from 'typeorm';
import type { MachineRole } from '#libs/domain';
import { formatSize } from '#libs/domain';
import { readDatabaseServices } from '../databases/model/database-service.entity.js';
import { startAloneOn } from '../databases/services/lost-service.js';
import type { ReportingNode } from '../fleet/node-reports/reports.js';
import { readEntities } from '../platform/database/prepared.js';
import { rowsOf } from '../platform/database/rows-of.js';
import { invalidInput } from '../platform/http/problems/validation.pipe.js';
import { isOn } from '../storage/model/replica.js';
import { StoreEntity } from '../storage/model/store.entity.js';
import { STORE_HOST_ROLES } from '../storage/model/store.js';
import type { Part } from './model/recovery.js';
import { type FormerSize, sizeImages } from './size-images.js';

/** Lists the roles that the node lacks for these parts. */
export function listMissingRoles(
  node: ReportingNode,
  parts: readonly Part[],
  members: readonly ReportingNode[],
): MachineRole[] {
  const has = (kind: Part['kind']): boolean => parts.some((part) => part.kind === kind);
  const needed: MachineRole[] = [];
  if (has('store') && !STORE_HOST_ROLES.some((role) => node.roles.includes(role))) needed.push('storage');
  const lacksAppServer = has('store') && !members.some(({ roles }) => roles.includes('app-server'));
  if (lacksAppServer || has('mail-service')) needed.push('app-server');
  if (has('mail-service')) needed.push('mail');
  return needed.filter((role) => !node.roles.includes(role));
}

/** Gives the node the lost stores, without their replicas. Returns warnings. */
export async function reassignStores(
  tx: EntityManager,
  node: ReportingNode,
  lostIds: readonly string[],
  device: string | undefined,
): Promise<string[]> {
  const all = await readEntities(tx, StoreEntity, 'ORDER BY id');
  const lost = all.filter(({ id }) => lostIds.includes(id));
  // A repeated request names the device of a store that the node has already.
  const isRepeated = lost.length === 0 && all.some((store) => store.nodeId === node.id && store.device === device);
  if (device !== undefined && lost.length !== 1 && !isRepeated)
    throw invalidInput([{ pointer: '/device', message: 'needs exactly one lost store', hint: 'Name the store.' }]);
  const former: FormerSize[] = [];
  for (const store of lost) former.push(await readFormerSize(tx, store));
  const sizes = device === undefined ? sizeImages(former, node.name, measureFreeBytes(node, all)) : [];
  const warnings: string[] = [];
  for (const [index, store] of lost.entries()) {
    const sizeBytes = sizes[index] ?? null;
    const was = store.device ?? formatSize(store.sizeBytes ?? 0);
    if (sizeBytes !== null && formatSize(sizeBytes) !== was)
      warnings.push(
        `The store ${store.name} gets an image of ${formatSize(sizeBytes)} instead of ${was}. It can grow later.`,
      );
    await tx.save(Object.assign(store, { nodeId: node.id, replica: null, device: device ?? null, sizeBytes }));
  }
  return warnings;
}

/** Gives the node the lost database services, without their standbys. Returns warnings. */
export async function reassignServices(
  tx: EntityManager,
  node: ReportingNode,
  lostIds: readonly string[],
): Promise<string[]> {
  const all = await readDatabaseServices(tx);
  const warnings: string[] = [];
  for (const service of all.filter(({ id }) => lostIds.includes(id))) {
    const { name, spec: former } = service;
    service.spec = startAloneOn(node.id, former, all);
    if (former.address !== null || former.port !== service.spec.port)
      warnings.push(
        `The database service ${name} answers at ${node.name}, port ${service.spec.port}. Only sites that do not use localhost need a change.`,
      );
    await tx.save(service);
  }
  return warnings;
}

async function readFormerSize(tx: EntityManager, { id, sizeBytes }: StoreEntity): Promise<FormerSize> {
  const [usage] = await rowsOf<{ used: number; total: number }>(
    tx,
    'SELECT used_bytes AS used, total_bytes AS total FROM store_usage WHERE store_id = $1 ORDER BY hour DESC LIMIT 1',
    [id],
  );
  return { sizeBytes: sizeBytes ?? usage?.total ?? Infinity, usedBytes: usage?.used ?? 0 };
}

/** Images are sparse, so the free space in the node's other images is not available. */
function measureFreeBytes({ id, report }: ReportingNode, stores: readonly StoreEntity[]): number {
  const promised = stores
    .filter((store) => isOn(store, id) && store.device === null)
    .map((store) => report?.stores?.find((one) => one.id === store.id)?.freeBytes ?? store.sizeBytes ?? 0);
  return Math.max(
    0,
    promised.reduce((left, bytes) => left - bytes, report?.resources?.diskFreeBytes ?? 0),
  );
}
