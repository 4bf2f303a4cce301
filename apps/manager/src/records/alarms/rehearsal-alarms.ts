import type { AlarmCode } from './alarm.js';

/** The alarms that show whether a recovery has worked. The others are about what a rehearsal turns off. */
export const REHEARSAL_ALARMS: ReadonlySet<AlarmCode> = new Set<AlarmCode>([
  'copied-machine',
  'database-quota',
  'database-service',
  'hostile-script',
  'invalid-reports',
  'mail-service',
  'name-server',
  'node-state',
  'queue-silent',
  'site-limit',
  'site-quota',
  'site-state',
  'store-full',
  'store-state',
  'unknown-script',
  'upload-server',
]);
