import type { Schemas } from '#libs/api-client/browser';

export type EventType = Schemas['EventType'];
export type Severity = Schemas['EventSeverity'];

/**
 * All event types that the filter offers. They are the keys of a `Record`, so that compilation fails when the API adds
 * a type that is missing here.
 */
const TYPES: Readonly<Record<EventType, true>> = {
  'agent-started': true,
  'alarm-cleared': true,
  'alarm-raised': true,
  'apply-failed': true,
  'configuration-changed': true,
  'configuration-created': true,
  'configuration-deleted': true,
  'drain-finished': true,
  'backup-destination-changed': true,
  'recovery-kit-downloaded': true,
  'drift-repaired': true,
  'foreign-found': true,
  'health-changed': true,
  'maintenance-ended': true,
  'maintenance-started': true,
  'node-changed': true,
  'node-joined': true,
  'node-quarantined': true,
  'node-readmitted': true,
  'node-removed': true,
  'node-state-changed': true,
  'pool-changed': true,
  'redundancy-changed': true,
  'revision-rolled-back': true,
  'role-switched': true,
  'service-changed': true,
  'service-quarantined': true,
  'service-state-changed': true,
  'virtual-ips-moved': true,
};

export const EVENT_TYPES = Object.keys(TYPES) as readonly EventType[];
export const SEVERITIES: readonly Severity[] = ['error', 'warning', 'info'];
