import { ApiProperty } from '@nestjs/swagger';
import { z } from 'zod';
import { kindOf } from '#libs/kinds';
import type { KindApi } from '../../changes/kinds/kind-api.js';
import { kindBodies } from '../../changes/kinds/kind-bodies.js';
import { shownCheck, writtenCheck } from '../../load-balancing/services/health/health.schemas.js';

const STATES = ['up', 'down', 'unknown'] as const;

export class SmsMonitorStatus {
  @ApiProperty({ enum: STATES, description: 'A host is down if every gateway node that has checked it finds it down.' })
  state!: (typeof STATES)[number];

  @ApiProperty({ type: String })
  reason!: string;
}

const known = {
  enabled: z.boolean().describe('When false, the host is not checked.'),
  host: z
    .string()
    .regex(
      /^([\w.-]{1,253}|[\da-fA-F]*:[\da-fA-F:.]*:[\da-fA-F.]*)$/,
      'must be a host name or an IP address, without a port',
    )
    .max(253),
  group: z
    .string()
    .regex(/^[\w.-]{1,100}$/, 'must be the name of a contact group')
    .describe('The name of the contact group that is notified.'),
  sender: z
    .string()
    .regex(/^(\+?\d{1,19}|[ -~]{1,11})$/, 'must be a number, or up to 11 letters and digits')
    .describe('The sender that phones show.'),
};
const written = z
  .strictObject({
    ...known,
    checks: z
      .array(writtenCheck)
      .min(1)
      .max(8)
      .describe('All checks must pass. Each needs a port, except icmp. The default is a ping.'),
  })
  .partial();
export type WrittenMonitor = z.input<typeof written>;

const kind = kindOf('sms-monitor');
export const monitorApi: KindApi = {
  kind,
  bodies: kindBodies(kind, {
    written,
    shown: z.strictObject({ ...known, checks: z.array(shownCheck) }),
    status: SmsMonitorStatus,
  }),
};
