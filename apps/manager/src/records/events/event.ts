import { TOP_LEVEL_TYPES } from '#libs/kinds';
import type { ObservedState } from '#libs/domain';

export const EVENT_TYPES = [
  'agent-started',
  'alarm-cleared',
  'alarm-raised',
  'apply-failed',
  'backup-destination-changed',
  'recovery-kit-downloaded',
  'drift-repaired',
  'foreign-found',
  'pool-changed',
  'drain-finished',
  'service-quarantined',
  'health-changed',
  'maintenance-ended',
  'maintenance-started',
  'node-changed',
  'node-joined',
  'node-quarantined',
  'node-readmitted',
  'node-removed',
  'node-state-changed',
  'redundancy-changed',
  'revision-rolled-back',
  'role-switched',
  'service-changed',
  'service-state-changed',
  'virtual-ips-moved',
  'configuration-created',
  'configuration-changed',
  'configuration-deleted',
] as const;
export type EventType = (typeof EVENT_TYPES)[number];

export const EVENT_SEVERITIES = ['info', 'warning', 'error'] as const;
export type EventSeverity = (typeof EVENT_SEVERITIES)[number];

/** Configuration changes come in large numbers, so clients receive these events only on request. */
export const CONFIGURATION_EVENTS: readonly EventType[] = [
  'configuration-created',
  'configuration-changed',
  'configuration-deleted',
];

export const EVENT_SUBJECT_TYPES = ['node', 'manager', 'writer-role', ...TOP_LEVEL_TYPES] as const;

/** What an event or an alarm is about. */
export interface EventSubject {
  readonly type: (typeof EVENT_SUBJECT_TYPES)[number];
  readonly id: string;
  readonly name: string;
}

export interface NewEvent {
  readonly type: EventType;
  readonly severity: EventSeverity;
  readonly subject: EventSubject;
  readonly message: string;
  /** The new state, in the events `node-state-changed` and `service-state-changed`. */
  readonly state?: ObservedState | undefined;
  /** When the event happened. Defaults to now. */
  readonly at?: Date;
  /** The commands that the node ran in response. */
  readonly steps?: readonly string[];
  /** True if an alarm event reports the same incident. Brief listings then omit this event. */
  readonly isEcho?: boolean;
}

/** A stored event. Positions increase in the order in which events become visible to readers. */
export interface RecordedEvent extends Required<Omit<NewEvent, 'isEcho' | 'state'>>, Pick<NewEvent, 'state'> {
  readonly position: string;
}
