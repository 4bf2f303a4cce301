import { Entity } from 'typeorm';
import { SpecEntity } from '../../changes/kinds/spec.entity.js';

export interface Contact {
  /** In international format, with the plus sign. */
  readonly number: string;
  readonly name: string;
}

@Entity('sms_group')
export class SmsGroupEntity extends SpecEntity {
  declare spec: { readonly members: readonly Contact[] };
}
