import type { AlarmAudience } from '#libs/contracts';

type Severity = 'warning' | 'error';

/** The settings that decide when people are notified. */
export interface Policy {
  readonly leastSeverity: Severity;
  readonly repeatMinutes: number | null;
  readonly escalation: AlarmAudience['escalation'];
  readonly mutedUntil: Date | null;
}

/** What has been sent about an alarm so far. */
export interface NotificationState {
  readonly severity: Severity;
  readonly firstAtMs: number;
  readonly lastAtMs: number;
  readonly isEscalated: boolean;
  /** People know that the alarm is flapping, and are not notified of each change. */
  readonly isFlapping?: boolean;
  /** The alarm was raised while notifications were off, and no reminder has been sent since. */
  readonly isUnsent?: boolean;
}

export interface WatchedAlarm {
  readonly id: string;
  readonly code: string;
  readonly severity: Severity;
  readonly subject: string;
  readonly message: string;
  readonly hint?: string;
  readonly raisedAt: Date;
  readonly clearedAt: Date | null;
  readonly isAcknowledged: boolean;
  readonly isInMaintenance: boolean;
  readonly notified: NotificationState | null;
}

export interface News {
  /**
   * `unheard` means that the alarm was cleared and nobody needs to be notified. When a flapping alarm is raised again,
   * the old alarm is `superseded` and the new one is `continued`. Only SNMP receivers get these two updates.
   */
  readonly kind: 'raised' | 'repeated' | 'escalated' | 'cleared' | 'unheard' | 'flapping' | 'superseded' | 'continued';
  readonly alarm: WatchedAlarm;
  /** The notification state to store once this update has been sent. */
  readonly notified: NotificationState;
}

/** Returns the updates that are due for an alarm, in the order in which to send them. */
export function newsOf(alarm: WatchedAlarm, policy: Policy, now: Date): News[] {
  return kindsOf(alarm, policy, now).map((kind) => ({
    kind,
    alarm,
    notified: {
      severity: alarm.notified?.severity === 'error' ? 'error' : alarm.severity,
      firstAtMs: alarm.notified?.firstAtMs ?? now.getTime(),
      lastAtMs: now.getTime(),
      isEscalated: kind === 'escalated' || alarm.notified?.isEscalated === true,
      isFlapping: alarm.notified?.isFlapping === true,
    },
  }));
}

const isSevereEnough = (severity: Severity, { leastSeverity }: Policy): boolean =>
  severity === 'error' || leastSeverity === 'warning';

export function shouldNotify(alarm: WatchedAlarm, policy: Policy, now: Date): boolean {
  const isMuted = alarm.isInMaintenance || (policy.mutedUntil !== null && policy.mutedUntil > now);
  return !isMuted && isSevereEnough(alarm.severity, policy);
}

/** Whether this is the last update about its alarm. */
export const isFinal = ({ kind }: News): boolean => kind === 'cleared' || kind === 'unheard' || kind === 'superseded';

function kindsOf(alarm: WatchedAlarm, policy: Policy, now: Date): News['kind'][] {
  const { notified, severity } = alarm;
  const isWanted = shouldNotify(alarm, policy, now);
  if (alarm.clearedAt !== null) {
    if (notified?.isUnsent === true) return ['unheard'];
    // Anyone who was notified of an alarm is also notified when it clears, even while alarms are muted.
    if (notified !== null && isSevereEnough(notified.severity, policy)) return ['cleared'];
    return isWanted ? ['raised', 'cleared'] : ['unheard'];
  }
  if (!isWanted) return [];
  if (notified === null || (notified.severity === 'warning' && severity === 'error')) return ['raised'];
  return alarm.isAcknowledged ? [] : remindersOf(notified, policy, now);
}

function remindersOf(notified: NotificationState, { escalation, repeatMinutes }: Policy, now: Date): News['kind'][] {
  // A clock that was set back must not silence an alarm.
  const minutesSince = (atMs: number): number => Math.abs(now.getTime() - atMs) / 60_000;
  if (escalation !== null && !notified.isEscalated && minutesSince(notified.firstAtMs) >= escalation.afterMinutes) {
    return ['escalated'];
  }
  return repeatMinutes !== null && minutesSince(notified.lastAtMs) >= repeatMinutes ? ['repeated'] : [];
}
