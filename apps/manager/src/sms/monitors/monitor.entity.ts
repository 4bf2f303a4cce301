import { Entity } from 'typeorm';
import type { HostMonitor } from '#libs/contracts';
import { SpecEntity } from '../../changes/kinds/spec.entity.js';

/** The secrets in the checks are encrypted. */
export interface SmsMonitorSpec extends Omit<HostMonitor, 'id'> {
  readonly enabled: boolean;
  readonly groupId: string;
  readonly sender: string;
}

@Entity('sms_monitor')
export class SmsMonitorEntity extends SpecEntity {
  declare spec: SmsMonitorSpec;
}
