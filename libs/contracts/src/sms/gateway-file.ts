import { z } from 'zod';
import { id, port } from '../values.js';
import { type SmsSection, smsSection } from './sms-configuration.js';

/** The default ports of a gateway. */
export const SMS_PORTS = { http: 9180, https: 9443, smpp: 2775, smppTls: 3550 } as const;

/** Lists the ports on which a gateway serves its clients. */
export const listGatewayPorts = ({ accounts }: Pick<SmsSection, 'accounts'>): number[] => [
  ...Object.values(SMS_PORTS),
  ...accounts.flatMap(({ mailPort, httpPort }) => [mailPort ?? [], httpPort ?? []].flat()),
];

/** In this header of `/health`, a gateway gives the SHA-256 of its configuration file, once that is in force. */
export const SMS_CONFIGURATION_HEADER = 'x-configuration';

/**
 * The system_id of a health check, which binds without a password and cannot send. Account names never contain a space.
 */
export const SMS_CHECK_SYSTEM_ID = 'health check';

/** The file that the agent writes for its node's SMS gateway. The gateway reloads it when it changes. */
export const smsGatewayFile = z.object({
  machineId: id,
  clusterId: id,
  /** The credentials for mutual TLS between the node and the journal. */
  caPem: z.string(),
  certificatePem: z.string(),
  keyPem: z.string(),
  /** Port 0 picks any free port. */
  ports: z.object({ http: port, https: port.optional(), smpp: port, smppTls: port }),
  section: smsSection,
});
export type SmsGatewayFile = z.infer<typeof smsGatewayFile>;
