import { shownDomain } from '#libs/sites';
import type { NewAlarm } from '../records/alarms/alarm.js';
import type { CertificateRecord } from './model/automatic-certificate.js';
import { explainDelay, isOverdue, NO_AUTHORITY } from './model/https-status.js';
import type { SiteCertificateRecord } from './model/read-certificates.js';
import { type Service, SERVICE_TITLES } from './model/service-certificates.js';

/** CAs have short outages, which the next attempt outlasts. */
export const PATIENCE_MS = 3_600_000;
const LONG_WAIT_MS = 86_400_000;
/** One week of a certificate that is valid for 90 days. */
const LAST_SHARE_OF_LIFETIME = 1 / 12;

/** A first certificate that waits for DNS raises no alarm, because sites are often created before their domains move. */
function findFault(
  whose: string,
  { issued, progress }: CertificateRecord,
  hasAuthority: boolean,
  nowMs: number,
): Pick<NewAlarm, 'severity' | 'message'> | null {
  const reason = hasAuthority ? (explainDelay(progress, issued) ?? '') : NO_AUTHORITY;
  if (issued !== null && isOverdue(issued, progress, nowMs)) {
    const { notBeforeMs, expiresAtMs } = issued;
    const end = `${expiresAtMs <= nowMs ? 'expired' : 'expires'} on ${new Date(expiresAtMs).toISOString().slice(0, 10)}`;
    return {
      severity: expiresAtMs - nowMs < (expiresAtMs - notBeforeMs) * LAST_SHARE_OF_LIFETIME ? 'error' : 'warning',
      message: `The certificate of ${whose} ${end} and has not been renewed. ${reason}`.trim(),
    };
  }
  const isStuck = hasAuthority && progress.problem !== null && nowMs - progress.problem.sinceMs > PATIENCE_MS;
  return isStuck ? { severity: 'warning', message: `No certificate can be ordered for ${whose}. ${reason}` } : null;
}

export function siteHttpsAlarm(record: SiteCertificateRecord, hasAuthority: boolean, nowMs: number): NewAlarm | null {
  const name = shownDomain(record.domains[0] ?? '');
  const fault = findFault(`the site ${name}`, record, hasAuthority, nowMs);
  const hint = `See the reason for each name with "directorate sites https status ${record.site}".`;
  return fault && { code: 'site-https', ...fault, subject: { type: 'site', id: record.id, name }, hint };
}

/** One alarm for all sites, because a bulk import makes hundreds wait for the same limit. */
export function longWaitAlarm(
  { id, name }: { readonly id: string; readonly name: string },
  records: readonly SiteCertificateRecord[],
): NewAlarm | null {
  const late = records.filter(({ progress: { wait } }) => (wait?.untilMs ?? 0) - (wait?.sinceMs ?? 0) > LONG_WAIT_MS);
  const [first] = late;
  if (first === undefined) return null;
  const who = late.length === 1 ? `The site ${first.site} waits` : `${late.length} sites, such as ${first.site}, wait`;
  return {
    code: 'certificate-authority',
    severity: 'warning',
    subject: { type: 'certificate-authority', id, name },
    message: `${who} more than a day for a certificate. ${first.progress.wait?.reason ?? ''}`,
    hint: 'Add a second certificate authority, or ask the CA for a higher rate limit and enter it in the settings.',
  };
}

export function serviceHttpsAlarm(
  service: Service,
  record: CertificateRecord,
  hasAuthority: boolean,
  nowMs: number,
): NewAlarm | null {
  const fault = findFault(SERVICE_TITLES[service], record, hasAuthority, nowMs);
  const command = service === 'mail' ? 'mail services list' : 'service-domains list';
  const hint = `See the reason for each domain with "directorate ${command}".`;
  return (
    fault && { code: 'service-https', ...fault, subject: { type: 'service-domain', id: service, name: service }, hint }
  );
}

/** A name that no longer leads to the mail service raises no alarm, because no client meets its certificate. */
export function mailNameAlarm(record: CertificateRecord, hasAuthority: boolean, nowMs: number): NewAlarm | null {
  const { id: name, progress } = record;
  const isElsewhere = progress.waiting.some((waiting) => waiting.isElsewhere === true);
  const fault = isElsewhere ? null : findFault(name, record, hasAuthority, nowMs);
  const hint = 'See the reason with "directorate mail domains show".';
  return fault && { code: 'service-https', ...fault, subject: { type: 'service-domain', id: name, name }, hint };
}
