import { Column, Entity } from 'typeorm';
import { TaggedEntity } from '../../platform/database/versioned.entity.js';
import type { Scope } from '../../platform/actor/scopes.js';

@Entity('api_token')
export class ApiTokenEntity extends TaggedEntity {
  @Column('char', { length: 26 })
  userId!: string;

  @Column('text')
  name!: string;

  /**
   * The token's scopes. If `hasAllScopes` is true, this list only holds the scopes that existed when the token was
   * created. Use `scopesOfToken`, not this list, to decide about access.
   */
  @Column('text', { array: true })
  scopes!: Scope[];

  /** The token has every scope of its user, including scopes that later releases add. */
  @Column('boolean')
  hasAllScopes!: boolean;

  /** Networks (CIDR) from which the token may be used. Empty means any address. */
  @Column('text', { array: true })
  allowedNetworks!: string[];

  /** Set if the token derives from a sign-in link: the user who has issued that link, and on whose access it depends. */
  @Column('char', { length: 26, nullable: true })
  issuerId!: string | null;

  /** The token that has created this one or has issued its sign-in link, and whose revocation deletes it. */
  @Column('char', { length: 26, nullable: true })
  parentId!: string | null;

  /**
   * Set for the token of `directorate-manager token`, which is replaced whenever the command runs again. The tokens that
   * it creates are independent of it, because root could issue them with that command anyway.
   */
  @Column('boolean')
  isIssuedOnHost!: boolean;

  @Column('text')
  tokenHash!: string;

  @Column('timestamptz')
  expiresAt!: Date;

  @Column('timestamptz', { nullable: true })
  lastUsedAt!: Date | null;
}
