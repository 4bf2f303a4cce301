import { ulid } from 'ulid';
import type { AlarmAudience } from '#libs/contracts';
import { durationText } from '#libs/domain';
import { FLAPPING } from './flapping.js';
import { isFinal, type News } from './news.js';
import type { Trap } from './snmp.js';
import { type Line, wordingOf } from './wording.js';

/**
 * Notification channels. `sms` uses the cluster's gateways; `provider` sends an SMS directly to an external provider.
 */
export const WAYS = ['sms', 'mail', 'provider', 'snmp'] as const;
export type Way = (typeof WAYS)[number];

export interface Addressees extends AlarmAudience {
  readonly provider: object | null;
  readonly snmp: { readonly receivers: string[] } | null;
}

export interface Recipient {
  readonly way: Way;
  readonly to: string;
}

/** One message to one recipient over one channel. */
export interface Notice extends Recipient {
  readonly id: string;
  readonly subject: string;
  readonly text: string;
  readonly trap: Trap | null;
}

export const keyOf = ({ way, to }: Recipient): string => `${way} ${to}`;
export const shownAs = ({ way, to }: Recipient): string => (way === 'sms' || way === 'provider' ? `+${to}` : to);

/** Lists each recipient once per channel. `isFurther` marks recipients who only get escalated alarms. */
export function recipientsOf(settings: Addressees): (Recipient & { isFurther: boolean })[] {
  const { phones, emails, escalation, provider, snmp } = settings;
  const on = (way: Way, first: string[], further: string[] = []): ReturnType<typeof recipientsOf> =>
    [...new Set([...first, ...further])].map((to) => ({ way, to, isFurther: !first.includes(to) }));
  return [
    ...on('sms', phones, escalation?.phones),
    ...on('mail', emails, escalation?.emails),
    ...(provider === null ? [] : on('provider', phones, escalation?.phones)),
    ...on('snmp', snmp?.receivers ?? []),
  ];
}

interface Occasion {
  readonly settings: Addressees;
  readonly cluster: string;
  readonly now: Date;
  /** Recipients with undelivered notices. They get no reminders until those are delivered. */
  readonly waiting: readonly Recipient[];
  /** The URL of the panel's alarms page. Omitted for alarms that mean that the panel is down. */
  readonly link?: string | undefined;
}

/** People get one combined message for all updates. SNMP receivers get one trap per update. */
export function noticesOf(news: readonly News[], { settings, cluster, now, waiting, link }: Occasion): Notice[] {
  const behind = new Set(waiting.map(keyOf));
  return recipientsOf(settings).flatMap(({ way, to, isFurther }): Notice[] => {
    const own = news
      .filter(({ kind, notified }) => kind !== 'unheard' && (notified.isEscalated || !isFurther))
      .filter(({ kind }) => kind !== 'repeated' || !behind.has(keyOf({ way, to })));
    if (way === 'snmp') {
      return own.map((one) => {
        const { id, code, severity, subject } = one.alarm;
        const trap: Trap = {
          kind: isFinal(one) ? 'cleared' : 'raised',
          cluster,
          id,
          code,
          severity,
          subject,
        };
        return { id: ulid(now.getTime()), way, to, subject, text: lineOf(one, now).message, trap };
      });
    }
    const lines = own
      .filter(({ kind }) => kind !== 'superseded' && kind !== 'continued')
      .map((one) => lineOf(one, now));
    const { subject, mail, sms } = wordingOf(cluster, lines, link);
    const text = way === 'mail' ? mail : sms;
    return lines.length === 0 || text === null ? [] : [{ id: ulid(now.getTime()), way, to, subject, text, trap: null }];
  });
}

/** Builds the notices for a message that is not an alarm. SNMP has no trap for it, and it is never escalated. */
export function buildAnnouncement(
  message: string,
  { settings, cluster, now }: Pick<Occasion, 'settings' | 'cluster' | 'now'>,
): Notice[] {
  const { subject, mail, sms } = wordingOf(cluster, [{ type: 'alarm-raised', at: now, message }]);
  return recipientsOf(settings)
    .filter(({ way, isFurther }) => way !== 'snmp' && !isFurther)
    .map(({ way, to }) => ({
      id: ulid(now.getTime()),
      way,
      to,
      subject,
      text: way === 'mail' ? mail : (sms ?? message),
      trap: null,
    }));
}

function lineOf(news: News, now: Date): Line {
  const { kind, notified } = news;
  const { raisedAt, clearedAt, message, hint } = news.alarm;
  const at = clearedAt ?? now;
  const lasted = durationText(Math.max(0, at.getTime() - raisedAt.getTime()));
  if (isFinal(news)) {
    const resolved =
      kind === 'cleared' && notified.isFlapping === true
        ? 'Resolved, and no longer flapping'
        : `Resolved after ${lasted}`;
    return { type: 'alarm-cleared', at, message: `${resolved}: ${message}`, headline: `Resolved: ${message}` };
  }
  const type = 'alarm-raised';
  if (kind === 'flapping') {
    const text = `Flapping, next notice when stable for ${FLAPPING.calmMinutes} minutes: ${message}`;
    return { type, at: raisedAt, message: text, headline: `Flapping: ${message}`, hint };
  }
  if (kind === 'repeated' || kind === 'escalated')
    return { type, at, message: `Not acknowledged for ${lasted}: ${message}`, hint };
  const isPast = clearedAt !== null && notified.isFlapping !== true;
  const headline = isPast ? `For ${lasted}: ${message}` : message;
  return { type, at: raisedAt, message, headline, isPast, hint: isPast ? undefined : hint };
}
