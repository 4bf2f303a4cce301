import { type EntityManager, IsNull, Not } from 'typeorm';
import { newId } from '../../platform/common/new-id.js';
import { AddressEntity } from './address.entity.js';

type Reservation = Pick<AddressEntity, 'address' | 'family' | 'prefixLength'>;

/** Reserves an address for the cluster's own traffic, replacing the previous quorum IP. */
export async function reserveQuorumIp(tx: EntityManager, reservation: Reservation, now: Date): Promise<void> {
  await tx.delete(AddressEntity, { purpose: 'quorum-ip' });
  // The row of a node address also serves as the reservation.
  if (await tx.existsBy(AddressEntity, { address: reservation.address, nodeId: Not(IsNull()) })) return;
  await tx.save(
    tx.create(AddressEntity, {
      ...reservation,
      id: newId(now),
      purpose: 'quorum-ip',
      description: 'Reserved for the cluster’s own traffic.',
      tags: [],
    }),
  );
}
