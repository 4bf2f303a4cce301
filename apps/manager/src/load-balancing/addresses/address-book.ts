import type { EntityManager } from 'typeorm';
import { preparedRows } from '../../platform/database/prepared.js';
import type { AddressEntity } from './address.entity.js';

type Entry = Pick<AddressEntity, 'address' | 'publicAddress' | 'pairedWith'>;

/** Knows which IPv4 and IPv6 addresses belong together, and how the internet sees an address behind NAT. */
export class AddressBook {
  constructor(private readonly entries: readonly Entry[]) {}

  /** Lists the addresses at which a site with this virtual IP is served, starting with the virtual IP. */
  listPair(virtualIp: string): string[] {
    const partners = this.entries.flatMap(({ address, pairedWith }) => {
      if (pairedWith === virtualIp) return address;
      return address === virtualIp ? (pairedWith ?? []) : [];
    });
    return [virtualIp, ...partners];
  }

  /** Returns the address itself if it is not behind NAT. */
  toPublic(address: string): string {
    return this.entries.find((entry) => entry.address === address)?.publicAddress ?? address;
  }

  /** Lists the addresses that belong in the DNS records of a site with this virtual IP. */
  listPublished(virtualIp: string): string[] {
    return this.listPair(virtualIp).map((address) => this.toPublic(address));
  }
}

export async function readAddressBook(tx: EntityManager): Promise<AddressBook> {
  // An undo or the removal of a node can delete the IPv4 address of a pair.
  const entries = await preparedRows<Entry>(
    tx,
    `SELECT address, public_address AS "publicAddress", paired_with AS "pairedWith" FROM address
     WHERE public_address IS NOT NULL OR paired_with IN (SELECT address FROM address WHERE purpose = 'virtual-ip')
     ORDER BY id`,
  );
  return new AddressBook(entries);
}
