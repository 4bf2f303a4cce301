import { formatPorts, type PortRange, SERVICE_MARKS } from '#libs/domain';
import { DomainError } from '#libs/errors';
import type { EntityManager } from 'typeorm';
import { rowsOf } from '../../../platform/database/rows-of.js';
import { keyOf, type NameColumns, packetsOf } from '../../../fleet/machine-documents/virtual-service-key.js';
import { VirtualServiceEntity } from '../virtual-service.entity.js';
import { sharedPorts } from './packet-rules.js';
import { lockUntilCommit } from '../../../platform/database/advisory-locks.js';

/** Allocates an unused firewall mark. A lock keeps concurrent callers from getting the same mark. */
export async function allotMark(tx: EntityManager): Promise<string> {
  await lockUntilCommit(tx, 'firewall-marks');
  const [free] = await rowsOf<{ mark: string }>(
    tx,
    `SELECT mark::text FROM generate_series($1::bigint, $2::bigint) mark
     WHERE mark NOT IN (SELECT firewall_mark FROM virtual_service WHERE firewall_mark IS NOT NULL) ORDER BY mark LIMIT 1`,
    [SERVICE_MARKS.first, SERVICE_MARKS.last],
  );
  if (free === undefined) throw new DomainError('conflict', 'No firewall mark is left for another multi-port service.');
  return free.mark;
}

type Named = NameColumns & { readonly name: string };

/**
 * Rejects ports that another service uses at the same address. The multi-port service marks packets with a firewall
 * mark, so it would receive all packets for those ports.
 */
export async function assertEntrancesFree(tx: EntityManager, service: Named): Promise<void> {
  const addresses = service.addresses ?? (service.address === null ? [] : [service.address]);
  if (addresses.length === 0) return;
  const others = await tx
    .createQueryBuilder(VirtualServiceEntity, 'service')
    .where('(service.address IN (:...addresses) OR service.addresses && ARRAY[:...addresses]::text[])', { addresses })
    .andWhere('service.name <> :name', { name: service.name })
    .andWhere(service.kind === 'ports' ? 'true' : `service.kind = 'ports'`)
    .orderBy('service.id')
    .getMany();
  const own = portsOf(service);
  for (const other of others) {
    const shared = sharedPorts(own, portsOf(other));
    if (shared === null) continue;
    const taken = other.addresses ?? [other.address];
    const address = addresses.find((one) => taken.includes(one)) ?? '';
    const pointer = service.kind === 'ports' ? '/spec/ports' : '/spec/port';
    throw new DomainError('service-exists', `${formatPorts(shared)} at ${address} already belongs to ${other.name}.`, {
      faults: [{ pointer, message: `conflicts with ${other.name}, which uses ${formatPorts(shared)} at ${address}` }],
      hint: `Use another address or port, or change ${other.name} first.`,
    });
  }
}

/** A service on port 0 (all ports) conflicts with nothing, because the kernel prefers services that name a port. */
export function portsOf(service: NameColumns): readonly PortRange[] {
  const packets = packetsOf(service);
  if (packets !== undefined) return packets.ports;
  const key = keyOf(service);
  return key.kind === 'address' && key.port !== 0 ? [{ protocol: key.protocol, from: key.port, to: key.port }] : [];
}
