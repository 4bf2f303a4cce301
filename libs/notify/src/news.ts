import type { AlarmAudience } from '#libs/contracts';

type Severity = 'warning' | 'error';

/** When people are told. */
export interface Policy {
  readonly leastSeverity: Severity;
  readonly repeatMinutes: number | null;
  readonly escalation: AlarmAudience['escalation'];
  readonly mutedUntil: Date | null;
}

/** What people have heard of an alarm. */
export interface Told {
  readonly severity: Severity;
  readonly firstAtMs: number;
  readonly lastAtMs: number;
  readonly isEscalated: boolean;
}

export interface WatchedAlarm {
  readonly id: string;
  readonly code: string;
  readonly severity: Severity;
  readonly subject: string;
  readonly message: string;
  readonly raisedAt: Date;
  readonly clearedAt: Date | null;
  readonly isAcknowledged: boolean;
  readonly isInMaintenance: boolean;
  readonly told: Told | null;
}

export interface News {
  /** `unheard`: it has ended, and nobody need know. */
  readonly kind: 'raised' | 'repeated' | 'escalated' | 'cleared' | 'unheard';
  readonly alarm: WatchedAlarm;
  /** With this news. */
  readonly told: Told;
}

/** What there is to say of an alarm now, in order. */
export function newsOf(alarm: WatchedAlarm, policy: Policy, now: Date): News[] {
  return kindsOf(alarm, policy, now).map((kind) => ({
    kind,
    alarm,
    told: {
      severity: alarm.told?.severity === 'error' ? 'error' : alarm.severity,
      firstAtMs: alarm.told?.firstAtMs ?? now.getTime(),
      lastAtMs: now.getTime(),
      isEscalated: kind === 'escalated' || alarm.told?.isEscalated === true,
    },
  }));
}

function kindsOf(alarm: WatchedAlarm, policy: Policy, now: Date): News['kind'][] {
  const { told, severity } = alarm;
  const isMuted = alarm.isInMaintenance || (policy.mutedUntil !== null && policy.mutedUntil > now);
  const counts = (one: Severity): boolean => one === 'error' || policy.leastSeverity === 'warning';
  const isWanted = !isMuted && counts(severity);
  if (alarm.clearedAt !== null) {
    // Who has heard of its beginning hears of its end, muted or not.
    if (told !== null && counts(told.severity)) return ['cleared'];
    return isWanted ? ['raised', 'cleared'] : ['unheard'];
  }
  if (!isWanted) return [];
  if (told === null || (told.severity === 'warning' && severity === 'error')) return ['raised'];
  return alarm.isAcknowledged ? [] : remindersOf(told, policy, now);
}

function remindersOf(told: Told, { escalation, repeatMinutes }: Policy, now: Date): News['kind'][] {
  // A clock that was set back must not silence an alarm.
  const minutesSince = (atMs: number): number => Math.abs(now.getTime() - atMs) / 60_000;
  if (escalation !== null && !told.isEscalated && minutesSince(told.firstAtMs) >= escalation.afterMinutes) {
    return ['escalated'];
  }
  return repeatMinutes !== null && minutesSince(told.lastAtMs) >= repeatMinutes ? ['repeated'] : [];
}
