import { Column, Entity } from 'typeorm';
import { TaggedEntity } from '../../platform/database/versioned.entity.js';
import type { UserRole } from '../../platform/actor/scopes.js';
import type { UserOrigin } from './user-origin.js';

@Entity('app_user')
export class UserEntity extends TaggedEntity {
  @Column('text')
  name!: string;

  @Column('text')
  displayName!: string;

  /** Where a customer's password reset links go. If empty, they go to the address of the account. */
  @Column('text', { default: '' })
  email!: string;

  @Column('text')
  role!: UserRole;

  /** Set if the user is a login of an account. Such a user is a customer, and has no other grants. */
  @Column('char', { length: 26, nullable: true })
  accountId!: string | null;

  @Column('text', { default: 'own' })
  origin!: UserOrigin;

  /** The user's permanent ID in the external source; null for local users. */
  @Column('text', { nullable: true })
  externalId!: string | null;

  /** An external user has access until this time. Each login, and each check that the source answers, moves it. */
  @Column('timestamptz', { nullable: true })
  confirmedUntil!: Date | null;

  /** What the source needs to check the user again, encrypted: the LDAP login name, or the provider's refresh token. */
  @Column('text', { nullable: true })
  sourceHandle!: string | null;

  /** The tokens that this user's tokens create are independent of their creators. */
  @Column('boolean', { default: false })
  mayRotateTokens!: boolean;

  /** The hash of the password. For external users, it is the hash of a random password that was discarded. */
  @Column('text')
  passwordHash!: string;

  @Column('boolean')
  mustChangePassword!: boolean;

  @Column('boolean')
  isEnabled!: boolean;

  @Column('int')
  failedLogIns!: number;

  @Column('timestamptz', { nullable: true })
  lockedUntil!: Date | null;

  @Column('timestamptz', { nullable: true })
  lastLogInAt!: Date | null;

  /**
   * The secret for the authenticator app, encrypted. Login requires a code only after the user has confirmed the second
   * factor.
   */
  @Column('text', { nullable: true })
  totpSecret!: string | null;

  @Column('timestamptz', { nullable: true })
  totpConfirmedAt!: Date | null;

  /**
   * Time step of the last accepted code (RFC 6238), so that no code works twice. PostgreSQL's bigint arrives as a
   * string.
   */
  @Column('bigint', { nullable: true })
  totpLastStep!: string | null;

  @Column('text', { array: true })
  recoveryCodeHashes!: string[];
}
