import { Controller } from '@nestjs/common';
import { ApiTags } from '@nestjs/swagger';
import { objectRoutes } from '../../changes/object-routes.js';
import { Transactor } from '../../platform/database/transactor.js';
import { AddressesQuery, AddressView, CreateAddress, PatchAddress } from './address.dto.js';
import type { AddressEntity } from './address.entity.js';
import { AddressesService } from './addresses.service.js';
import { CarriedAddresses, type SeenAddress } from './carried-addresses.js';
import { type ServiceAt, usersOf } from './services-at.js';

const Routes = objectRoutes({
  types: { create: CreateAddress, patch: PatchAddress, view: AddressView, item: AddressView, query: AddressesQuery },
  scopes: { read: 'addresses:read', write: 'addresses:write' },
  refusals: { create: ['address-in-use'], remove: ['address-in-use'] },
  summaries: {
    list: "Lists the cluster's addresses and the services that use them.",
    get: 'Shows an address.',
    create: "Adds a virtual IP and configures it on a director, or lets services use a node's own address.",
    patch: 'Changes the settings or tags of an address.',
    remove: 'Removes a virtual IP that no service uses.',
  },
});

@ApiTags('addresses')
@Controller('api/v1/addresses')
export class AddressesController extends Routes<AddressEntity> {
  constructor(addresses: AddressesService, transactor: Transactor, carried: CarriedAddresses) {
    const readViewer = async (rows: readonly AddressEntity[]): Promise<(row: AddressEntity) => AddressView> => {
      const { services, machines } = await usersOf(
        transactor.reader,
        rows.map(({ address }) => address),
      );
      const seen = carried.findCarriers(machines);
      return (row) => toAddressView(row, services, seen.get(row.address));
    };
    super(addresses, {
      view: async (row) => (await readViewer([row]))(row),
      views: async (rows) => rows.map(await readViewer(rows)),
    });
  }
}

function toAddressView(row: AddressEntity, services: readonly ServiceAt[], seen?: SeenAddress): AddressView {
  const { id, address, tags, revision, createdAt, updatedAt, family, prefixLength, purpose, description } = row;
  const users = services.filter((service) => service.address === address).map(({ id, name }) => ({ id, name }));
  const state = purpose === 'quorum-ip' ? 'quorum' : users.length === 0 && row.nodeId === null ? 'free' : 'in-use';
  return {
    id,
    name: address,
    tags,
    revision,
    createdAt,
    updatedAt,
    spec: {
      address,
      family,
      prefixLength,
      purpose,
      description,
      preferredDirectorId: row.preferredDirectorId,
      nodeId: row.nodeId,
      publicAddress: row.publicAddress,
      pairedWith: row.pairedWith,
    },
    status: { state, virtualServices: users, carriers: seen?.carriers ?? [], conflict: seen?.conflict ?? null },
  };
}
