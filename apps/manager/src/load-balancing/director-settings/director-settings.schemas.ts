import { connectionTimeouts, directorSettings, failoverGroup, failoverSection, syncDaemon } from '#libs/contracts';
import { z } from 'zod';
import { named } from '../../platform/schemas/named-schemas.js';

const { kernel } = directorSettings.shape;

/** Omitted fields stay unchanged. Null resets a field, or a single setting, to its inherited value. */
export const timeoutsChange = named(
  'input',
  'ConnectionTimeoutsSpec',
  z.strictObject({
    tcpSeconds: connectionTimeouts.shape.tcpSeconds.unwrap().optional(),
    tcpFinSeconds: connectionTimeouts.shape.tcpFinSeconds.unwrap().optional(),
    udpSeconds: connectionTimeouts.shape.udpSeconds.unwrap().optional(),
  }),
);
export const syncChange = named('input', 'SyncDaemonsSpec', z.array(syncDaemon).max(2));
export const kernelChange = named(
  'input',
  'KernelSettingsSpec',
  z.record(kernel.unwrap().keyType, kernel.unwrap().valueType.nullable()),
);
/** Null resets a single setting to its default. */
const failover = {
  isEnabled: z.boolean(),
  routerId: failoverGroup.shape.routerId,
  advertMilliseconds: failoverSection.shape.advertMilliseconds,
  transport: failoverSection.shape.transport,
  usesVirtualMac: z.boolean(),
  checksRouter: z.boolean(),
};
export const failoverChange = named(
  'input',
  'FailoverSpec',
  z.strictObject({
    isEnabled: failover.isEnabled.nullable().optional(),
    routerId: failover.routerId.nullable().optional(),
    advertMilliseconds: failover.advertMilliseconds.nullable().optional(),
    transport: failover.transport.nullable().optional(),
    usesVirtualMac: failover.usesVirtualMac.nullable().optional(),
    checksRouter: failover.checksRouter.nullable().optional(),
  }),
);
named('output', 'DirectorSettings', directorSettings);
named(
  'output',
  'DirectorSettingsLayer',
  z.strictObject({
    timeouts: connectionTimeouts.partial().optional(),
    isBalancingStopped: z.boolean().optional(),
    sync: z.array(syncDaemon).optional(),
    kernel: kernel.unwrap().optional(),
    failover: z.strictObject(failover).partial().optional(),
  }),
);

export type TimeoutsChange = z.infer<typeof timeoutsChange>;
export type SyncChange = z.infer<typeof syncChange>;
export type FailoverChange = z.infer<typeof failoverChange>;
export type KernelChange = z.infer<typeof kernelChange>;
