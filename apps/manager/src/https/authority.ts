import { Entity, type EntityManager } from 'typeorm';
import type { KindOf, SpecOf } from '#libs/kinds';
import { SpecEntity } from '../changes/kinds/spec.entity.js';
import { readEntities } from '../platform/database/prepared.js';

export type AuthoritySpec = SpecOf<KindOf<'certificate-authority'>>;

@Entity('certificate_authority')
export class AuthorityEntity extends SpecEntity {
  declare spec: AuthoritySpec;
}

/** Differs whenever the settings of the CA have changed. */
export const markOf = ({ id, revision }: AuthorityEntity): string => `${id}:${revision}`;

export const splitList = (text: string): string[] => text.split(/[\s,]+/).filter((word) => word !== '');

/** Reads the enabled CAs in the order in which they are tried. */
export const readEnabledAuthorities = (tx: EntityManager): Promise<AuthorityEntity[]> =>
  readEntities(tx, AuthorityEntity, `WHERE (spec ->> 'enabled')::boolean ORDER BY (spec ->> 'priority')::int, id`);
