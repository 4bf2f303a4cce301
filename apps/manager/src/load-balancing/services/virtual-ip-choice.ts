import { Injectable } from '@nestjs/common';
import type { EntityManager } from 'typeorm';
import { actions, advise } from '#libs/errors';
import { AddressEntity } from '../addresses/address.entity.js';
import { AddressesService } from '../addresses/addresses.service.js';
import { addressInUse } from '../addresses/taken.js';
import { invalidInput } from '../../platform/http/problems/validation.pipe.js';
import type { VirtualServiceEntity } from './virtual-service.entity.js';

type Places = Pick<VirtualServiceEntity, 'address' | 'addresses'>;

/** Checks that each address of a service is a virtual IP of the cluster, and not the quorum IP. */
@Injectable()
export class VirtualIpChoice {
  constructor(private readonly addresses: AddressesService) {}

  /**
   * With `isCreated`, an unknown address is added as a virtual IP in the same transaction. Firewall mark services have
   * no address.
   */
  async assertAllUsable(tx: EntityManager, { address, addresses }: Places, isCreated: boolean): Promise<void> {
    if (address !== null) await this.assertUsable(tx, address, isCreated, '/spec/address');
    for (const [index, further] of (addresses ?? []).entries()) {
      if (index > 0) await this.assertUsable(tx, further, isCreated, `/spec/addresses/${index}`);
    }
  }

  private async assertUsable(tx: EntityManager, address: string, isCreated: boolean, pointer: string): Promise<void> {
    const known = await tx.findOneBy(AddressEntity, { address });
    if (known?.purpose === 'quorum-ip') throw addressInUse(address, pointer, 'is the quorum IP of the cluster');
    if (known !== null) return;
    if (isCreated) {
      await this.addresses.add(tx, { address }, [], '/spec');
      return;
    }
    const advice = advise`Add it ${actions.call('addresses.create')} first, or ${actions.repeatWith('createAddress')}.`;
    throw invalidInput([{ pointer, message: 'is not a virtual IP of the cluster', ...advice }]);
  }
}
