import type { PoolPolicy, ServiceHealth } from '#libs/contracts';
import { type EntityManager, In } from 'typeorm';
import { RealServerEntity } from '../../load-balancing/services/real-server.entity.js';
import { VirtualServiceEntity } from '../../load-balancing/services/virtual-service.entity.js';
import { PolicyEntity } from '../../load-balancing/model/policy.entity.js';

type Moves = ReadonlyMap<string, string>;

/** Moves a node's real servers from its old addresses to the new ones. Returns how many were moved. */
export async function moveServers(tx: EntityManager, nodeId: string, moves: Moves): Promise<number> {
  const servers = await tx.findBy(RealServerEntity, { nodeId, address: In([...moves.keys()]) });
  let moved = 0;
  for (const server of servers) {
    const address = moves.get(server.address) ?? server.address;
    const { virtualServiceId, port } = server;
    // Skip this real server if its service already has a real server with the new address and the same port.
    if (await tx.existsBy(RealServerEntity, { virtualServiceId, address, port })) continue;
    await tx.save(Object.assign(server, { address }));
    moved += 1;
  }
  return moved;
}

/** Updates sorry servers and the source addresses of health checks that refer to the old addresses. */
export async function moveMentions(tx: EntityManager, moves: Moves): Promise<void> {
  for (const entity of [VirtualServiceEntity, PolicyEntity]) {
    for (const row of await tx.find<VirtualServiceEntity | PolicyEntity>(entity)) {
      const { health, pool } = row;
      const next = { health: health && healthAfter(health, moves), pool: pool && poolAfter(pool, moves) };
      if (next.health !== health || next.pool !== pool) await tx.save(Object.assign(row, next));
    }
  }
}

function healthAfter(health: ServiceHealth, moves: Moves): ServiceHealth {
  if (!health.checks.some(({ sourceAddress }) => moves.has(sourceAddress ?? ''))) return health;
  const checks = health.checks.map((check) => {
    const { sourceAddress } = check;
    return { ...check, sourceAddress: moves.get(sourceAddress ?? '') ?? sourceAddress };
  });
  return { ...health, checks };
}

function poolAfter(pool: PoolPolicy, moves: Moves): PoolPolicy {
  if (!pool.sorryServers.some(({ address }) => moves.has(address))) return pool;
  const sorryServers = pool.sorryServers.map((server) => ({
    ...server,
    address: moves.get(server.address) ?? server.address,
  }));
  return { ...pool, sorryServers };
}
