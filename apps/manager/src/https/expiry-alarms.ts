import { shownDomain } from '#libs/sites';
import type { NewAlarm } from '../records/alarms/alarm.js';
import type { SiteEntity } from '../sites/model/site.entity.js';

const DAY_MS = 24 * 3600 * 1000;
/** Most certificates are valid for three months and are renewed in the last month. */
const CERTIFICATE_DAYS = { warning: 14, error: 3 } as const;

/**
 * Returns the severity and message of an expiry alarm for the certificate of `whose`, or null if expiry is still far
 * off.
 */
export function endOfCertificate(
  whose: string,
  expiresAt: Date,
  now: Date,
): Pick<NewAlarm, 'severity' | 'message'> | null {
  const days = Math.floor((expiresAt.getTime() - now.getTime()) / DAY_MS);
  if (days >= CERTIFICATE_DAYS.warning) return null;
  const when =
    days < 0 ? 'expired' : days === 0 ? 'expires today,' : `expires in ${days} ${days === 1 ? 'day' : 'days'},`;
  return {
    severity: days < CERTIFICATE_DAYS.error ? 'error' : 'warning',
    message: `The certificate of ${whose} ${when} on ${expiresAt.toISOString().slice(0, 10)}.`,
  };
}

/** Returns an alarm if a site's certificate has expired or is about to. */
export function certificateEnding(
  { id, domains }: Pick<SiteEntity, 'id' | 'domains'>,
  expiresAt: Date,
  now: Date,
): NewAlarm | null {
  const name = shownDomain(domains[0] ?? '');
  const end = endOfCertificate(`the site ${name}`, expiresAt, now);
  const hint = 'Renew the certificate and upload it. Visitors are not interrupted.';
  return end && { code: 'site-certificate', ...end, subject: { type: 'site', id, name }, hint };
}
