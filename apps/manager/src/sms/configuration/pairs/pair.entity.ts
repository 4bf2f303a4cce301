import { Column, Entity } from 'typeorm';
import { SmsObjectEntity } from '../objects/sms-object.entity.js';
import type { SmsPairSpec } from './pair-modes.js';

@Entity('sms_pair')
export class SmsPairEntity extends SmsObjectEntity {
  @Column('jsonb')
  spec!: SmsPairSpec;
}
