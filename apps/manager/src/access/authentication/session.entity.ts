import { Column, CreateDateColumn, Entity, PrimaryColumn } from 'typeorm';

export const SESSION_KINDS = ['bearer', 'cookie'] as const;
export type SessionKind = (typeof SESSION_KINDS)[number];

@Entity('session')
export class SessionEntity {
  @PrimaryColumn('char', { length: 26 })
  id!: string;

  @Column('char', { length: 26 })
  userId!: string;

  @Column('text')
  tokenHash!: string;

  /** `cookie`: a browser session with CSRF protection. `bearer`: the token is sent in a header. */
  @Column('text')
  kind!: SessionKind;

  /** Set if a sign-in link has opened the session: the user who has issued that link, and the token that was used. */
  @Column('char', { length: 26, nullable: true })
  issuerId!: string | null;

  @Column('char', { length: 26, nullable: true })
  issuerTokenId!: string | null;

  @Column('text')
  userAgent!: string;

  @Column('text')
  remoteAddress!: string;

  @CreateDateColumn({ type: 'timestamptz' })
  createdAt!: Date;

  @Column('timestamptz')
  expiresAt!: Date;

  @Column('timestamptz', { nullable: true })
  lastUsedAt!: Date | null;
}
