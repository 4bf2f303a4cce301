import { z } from 'zod';
import { id, port } from '../values.js';
import { smsSection } from './sms-configuration.js';

/** Where a gateway listens unless it is set otherwise. */
export const SMS_PORTS = { http: 9180, https: 9443, smpp: 2775, smppTls: 3550 } as const;

/** The system_id of a health check: it binds without a password and can send nothing. No account's name has a space. */
export const SMS_CHECK_SYSTEM_ID = 'health check';

/** What the agent writes for the SMS gateway of its machine, which reads it again when it changes. */
export const smsGatewayFile = z.object({
  machineId: id,
  clusterId: id,
  /** By which the journal knows the machine, and the machine the journal. */
  caPem: z.string(),
  certificatePem: z.string(),
  keyPem: z.string(),
  /** 0: any that is free. */
  ports: z.object({ http: port, https: port.optional(), smpp: port, smppTls: port }),
  section: smsSection,
});
export type SmsGatewayFile = z.infer<typeof smsGatewayFile>;
