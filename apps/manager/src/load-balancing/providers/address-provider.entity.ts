import { Entity, type EntityManager } from 'typeorm';
import { familyOf, hostPrefixLength, splitPrefix } from '#libs/domain';
import type { KindOf, SpecOf } from '#libs/kinds';
import { SpecEntity } from '../../changes/kinds/spec.entity.js';
import type { NetworkAddress, ViewedProvider } from '../../fleet/machine-documents/cluster-view.js';
import { preparedRows } from '../../platform/database/prepared.js';

export type AddressProviderSpec = Pick<
  SpecOf<KindOf<'address-provider'>>,
  'type' | 'addresses' | 'login' | 'secret' | 'program' | 'endpoint'
>;

@Entity('address_provider')
export class AddressProviderEntity extends SpecEntity {
  declare spec: AddressProviderSpec;
}

const DEFAULT_ENDPOINTS = {
  'hetzner-cloud': 'https://api.hetzner.cloud/v1',
  'hetzner-robot': 'https://robot-ws.your-server.de',
  program: '',
};

export function toNetwork(text: string): NetworkAddress {
  const { address, prefixLength = hostPrefixLength(familyOf(address)) } = splitPrefix(text);
  return { address, prefixLength };
}

/** Uses plain SQL, because a recovery calls it on a connection without entities. */
export async function readAddressProviders(tx: EntityManager): Promise<ViewedProvider[]> {
  const rows = await preparedRows<Pick<AddressProviderEntity, 'id' | 'name' | 'spec'>>(
    tx,
    'SELECT id, name, spec FROM address_provider ORDER BY id',
  );
  return rows.map(({ id, name, spec: { addresses, endpoint, ...access } }) => ({
    id,
    name,
    ...access,
    endpoint: endpoint === '' ? DEFAULT_ENDPOINTS[access.type] : endpoint,
    networks: addresses.map(toNetwork),
  }));
}
