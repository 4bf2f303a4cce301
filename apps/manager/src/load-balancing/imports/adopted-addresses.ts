import { Injectable } from '@nestjs/common';
import type { EntityManager } from 'typeorm';
import { familyOf, hostPrefixLength, unusableBecause } from '#libs/domain';
import { AddressEntity } from '../addresses/address.entity.js';
import { assertHostAddress } from '../addresses/network-places.js';
import { addressInUse } from '../addresses/taken.js';
import { Clock } from '../../platform/config/clock.js';
import { newId } from '../../platform/common/new-id.js';
import { MachineRepository } from '../../fleet/machines/machine.repository.js';
import type { ImportedService } from '#libs/adopt';
import { type IndexedReport, placeOf } from './director-comparison.js';

const POINTER = '/spec/address';

/** Makes the address of an imported service a virtual IP, even if nodes already have it configured. */
@Injectable()
export class AdoptedAddresses {
  constructor(
    private readonly machines: MachineRepository,
    private readonly clock: Clock,
  ) {}

  /** Does nothing for firewall mark services, which have no address, and for a node address. */
  async adoptAddress(
    tx: EntityManager,
    { key }: ImportedService,
    reports: readonly IndexedReport[],
    found: number | null,
  ): Promise<void> {
    if (key.kind === 'firewall-mark') return;
    const { address } = key;
    const known = await tx.findOneBy(AddressEntity, { address });
    if (known?.purpose === 'quorum-ip') throw addressInUse(address, POINTER, 'is the quorum IP of the cluster');
    if (typeof known?.nodeId === 'string') return;
    const unusable = unusableBecause(address);
    if (unusable !== null) throw addressInUse(address, POINTER, unusable);
    await assertHostAddress(tx, { address, prefixLength: found ?? hostPrefixLength(familyOf(address)) }, POINTER);
    await this.freeFromMachines(tx, address);
    const row = known ?? (await this.add(tx, address, reports, found));
    await tx.query('INSERT INTO adopted_address (address_id) VALUES ($1) ON CONFLICT DO NOTHING', [row.id]);
    // Prefer the director that already holds the address. Otherwise two directors would answer for it.
    const present = reports.find(
      ({ director }) => director.report !== null && placeOf(address, director.report) !== null,
    );
    if (known !== null || present === undefined) return;
    await tx.query('UPDATE address SET preferred_director_id = $2 WHERE id = $1', [row.id, present.director.id]);
  }

  /**
   * Removes the address from the node addresses that were recorded at join time. A node's first address cannot be
   * removed, because the node is reached through it.
   */
  private async freeFromMachines(tx: EntityManager, address: string): Promise<void> {
    for (const machine of await this.machines.list(tx)) {
      const at = machine.addresses.findIndex((one) => one.address === address);
      if (at < 0) continue;
      if (at === 0) {
        throw addressInUse(address, POINTER, `is the primary address of the node ${machine.name}`);
      }
      const addresses = machine.addresses.filter((one) => one.address !== address);
      await this.machines.change(tx, machine.id, { addresses });
    }
  }

  private add(
    tx: EntityManager,
    address: string,
    reports: readonly IndexedReport[],
    found: number | null,
  ): Promise<AddressEntity> {
    const family = familyOf(address);
    const places = reports.map(({ director }) => director.report && placeOf(address, director.report));
    const there = places.find((place) => place !== null);
    const prefixLength = there?.prefixLength ?? found ?? hostPrefixLength(family);
    const text = { description: 'Adopted by an import', tags: [] };
    const id = newId(this.clock.now());
    return tx.save(tx.create(AddressEntity, { id, address, family, prefixLength, purpose: 'virtual-ip', ...text }));
  }
}
