import { type EntityManager, Not } from 'typeorm';
import { familyOf } from '#libs/domain';
import { invalidInput } from '../../platform/http/problems/validation.pipe.js';
import type { AddressPublication } from './address.dto.js';
import { AddressEntity } from './address.entity.js';

/** Validates the written public address and pair, and puts them into the row. `at` is the JSON Pointer to the spec. */
export async function applyPublication(
  tx: EntityManager,
  row: AddressEntity,
  written: AddressPublication,
  at: string,
): Promise<void> {
  const checks = [
    ['publicAddress', findPublicAddressFault],
    ['pairedWith', findPairFault],
  ] as const;
  for (const [field, findFault] of checks) {
    const value = written[field];
    if (value === undefined || value === row[field]) continue;
    const message = value === null ? null : await findFault(tx, row, value);
    if (message !== null) throw invalidInput([{ pointer: `${at}/${field}`, message }]);
    row[field] = value;
  }
}

async function findPublicAddressFault(tx: EntityManager, row: AddressEntity, address: string): Promise<string | null> {
  if (row.purpose === 'quorum-ip') return 'does not apply to the quorum IP';
  if (row.family !== 'ipv4' || familyOf(address) !== 'ipv4') return 'works only between two IPv4 addresses';
  const isOwn = address === row.address || (await tx.existsBy(AddressEntity, { address }));
  return isOwn ? 'is an address of the cluster itself; leave it empty if there is no NAT' : null;
}

async function findPairFault(tx: EntityManager, row: AddressEntity, address: string): Promise<string | null> {
  if (row.purpose === 'quorum-ip') return 'does not apply to the quorum IP';
  if (row.family !== 'ipv6') return 'belongs on the IPv6 address of the pair';
  const partner = await tx.findOne(AddressEntity, {
    where: { address, family: 'ipv4', purpose: 'virtual-ip' },
    lock: { mode: 'for_no_key_update' },
  });
  if (partner === null) return "is not one of the cluster's IPv4 addresses for sites";
  // Visitors prefer IPv6, so a site would look protected, and fail with one node.
  if (partner.nodeId !== row.nodeId) return 'must be a virtual IP for a virtual IP, or an address of the same node';
  const other = await tx.findOneBy(AddressEntity, { pairedWith: address, id: Not(row.id) });
  return other && `is already paired with ${other.address}`;
}
