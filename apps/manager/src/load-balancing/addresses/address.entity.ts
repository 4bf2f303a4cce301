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
}
