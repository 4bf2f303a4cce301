import type { AddressFamily } from '#libs/domain';
import { Column, Entity } from 'typeorm';
import { TaggedEntity } from '../../platform/database/versioned.entity.js';
import type { AddressPurpose } from './address.js';

@Entity('address')
export class AddressEntity extends TaggedEntity {
  @Column('text')
  address!: string;

  @Column('text')
  family!: AddressFamily;

  @Column('int')
  prefixLength!: number;

  @Column('text')
  purpose!: AddressPurpose;

  @Column('text')
  description!: string;

  /** The director that should hold the address. Null means the first eligible director. */
  @Column('char', { length: 26, nullable: true })
  preferredDirectorId!: string | null;

  /** The node whose own address this is. Null for a virtual IP. The node may have been removed. */
  @Column('char', { length: 26, nullable: true })
  nodeId!: string | null;

  /** Behind 1:1 NAT: the IPv4 address at which the internet reaches this one. Zones and clients get it instead. */
  @Column('text', { nullable: true })
  publicAddress!: string | null;

  /** For an IPv6 address: one of the cluster's IPv4 addresses. A site at either address is served at both. */
  @Column('text', { nullable: true })
  pairedWith!: string | null;
}
