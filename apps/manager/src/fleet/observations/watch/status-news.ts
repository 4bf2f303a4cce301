import type { ObservedState } from '#libs/domain';
import type { NewAlarm } from '../../../records/alarms/alarm.js';
import type { EventSeverity, EventSubject, NewEvent } from '../../../records/events/event.js';
import type { Condition } from '../machine-condition.js';

const SEVERITIES: Record<ObservedState, EventSeverity> = {
  up: 'info',
  degraded: 'warning',
  down: 'error',
  unknown: 'error',
};

const HINTS: Partial<Record<EventSubject['type'], string>> = {
  node: 'Check that the node is running and can reach the manager: systemctl status directorate-agent.',
  'virtual-service': 'Check the real servers of the service and their health checks.',
  manager: 'Check the log of the manager.',
};

/** A degraded node is running and reporting, so the usual hint would mislead. */
const DEGRADED_NODE_HINT = 'If this lasts, run "directorate-agent doctor" on the node, and read its log.';

/**
 * Builds the event for a state change, and the alarm while the state is not `up`. The first observation is not a
 * change. `isMeant` marks an intentional state, which raises no alarm.
 */
export function newsOf(
  subject: EventSubject,
  condition: Condition,
  isChange: boolean,
  isMeant = false,
): { readonly event: NewEvent | null; readonly alarm: NewAlarm | null } {
  const { state, reason, lasting = reason } = condition;
  const severity = isMeant ? 'info' : SEVERITIES[state];
  const is = `${subject.name} is ${state}`;
  const type = subject.type === 'node' ? 'node-state-changed' : 'service-state-changed';
  const code = subject.type === 'node' ? 'node-state' : 'service-state';
  const hint = subject.type === 'node' && state === 'degraded' ? DEGRADED_NODE_HINT : (HINTS[subject.type] ?? '');
  return {
    event: isChange ? { type, severity, subject, state, message: `${is}: ${reason}` } : null,
    alarm: severity === 'info' ? null : { code, severity, subject, message: `${is}: ${lasting}`, hint },
  };
}
