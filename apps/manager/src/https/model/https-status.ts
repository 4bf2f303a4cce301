import { servedNames, shownDomain } from '#libs/sites';
import {
  type CertificateRecord,
  isImportedWithTimeLeft,
  type Issued,
  NO_PROGRESS,
  type Progress,
  type Wait,
} from './automatic-certificate.js';
import type { HttpsMode } from '../../sites/model/site.js';
import type { HttpsStatusView } from './https-status.dto.js';
import { wordFor } from '../../platform/actor/audience.js';

const DAY_MS = 86_400_000;
/** An admin hears of an imported certificate this long before its replacement stops waiting for its names. */
const NOTICE_MS = 7 * DAY_MS;
const UNTRUSTED = 'Browsers do not trust the certificate from the former server. ';
/** An order often has to wait a moment, such as for the nodes to get a new site. */
export const PASSING_PROBLEM_MS = 60_000;
export const NO_AUTHORITY = 'No certificate authority is enabled.';

/** A renewal may take a few attempts before it counts as overdue. That of an imported certificate may wait for DNS. */
export function isOverdue(issued: Issued, { renewal }: Progress, nowMs: number): boolean {
  if (isImportedWithTimeLeft(issued, nowMs + NOTICE_MS)) return false;
  const { notBeforeMs, expiresAtMs } = issued;
  const patienceMs = Math.min(DAY_MS, (expiresAtMs - notBeforeMs) / 20);
  return nowMs > Math.min(expiresAtMs, (renewal?.atMs ?? Infinity) + patienceMs);
}

/** The CA's own text comes last, because it can end with a link. */
function explainWait({ reason, untilMs }: Wait): string {
  const minute = new Date(Math.ceil(untilMs / 60_000) * 60_000).toISOString().slice(0, 16).replace('T', ' ');
  return `The order waits until ${minute} UTC for ${reason}`;
}

/** Says why an order has not succeeded, or returns null if nothing is known. */
export function explainDelay({ problem, waiting, wait = null }: Progress, issued: Issued | null): string | null {
  if (wait !== null) return `${problem === null ? '' : `${problem.reason} `}${explainWait(wait)}`;
  const first = waiting.find(({ name }) => issued?.names.includes(name)) ?? waiting[0];
  return problem?.reason ?? (first === undefined ? null : `${shownDomain(first.name)}: ${first.reason}`);
}

function wordProblem(progress: Progress): Progress {
  const { problem } = progress;
  if (problem === null || problem.isRefusal === true) return progress;
  const reason = wordFor(problem.reason, 'The certificate cannot be ordered yet. If that lasts, ask your provider.');
  return { ...progress, problem: { ...problem, reason } };
}

export const httpsOff = (reason: string): HttpsStatusView => ({
  state: 'off',
  reason,
  names: [],
  authority: null,
  renewsAt: null,
  renewalExplanationUrl: null,
  waitsUntil: null,
  nextCheckAt: null,
});

/** The status of the certificate for these names. `record` is undefined before the first attempt. */
export function httpsStatusOf(
  wanted: readonly string[],
  record: CertificateRecord | undefined,
  hasAuthority: boolean,
  now: Date,
): HttpsStatusView {
  const { issued = null, progress = NO_PROGRESS, dueAt = now } = record ?? {};
  if (!hasAuthority && issued === null) return httpsOff(NO_AUTHORITY);
  const { wait = null } = progress;
  const isExpired = issued !== null && issued.expiresAtMs <= now.getTime();
  const isUntrusted = issued?.isUntrusted === true;
  const names = wanted.map((name) => ({
    name,
    isSecured: !isExpired && !isUntrusted && issued?.names.includes(name) === true,
    reason: progress.waiting.find((one) => one.name === name)?.reason ?? null,
  }));
  const secured = names.filter(({ isSecured }) => isSecured).length;
  const isLate = issued !== null && isOverdue(issued, progress, now.getTime());
  const isFailing = isLate || now.getTime() - (progress.problem?.sinceMs ?? Infinity) > PASSING_PROBLEM_MS;
  const state = isFailing ? 'failing' : secured === names.length ? 'secured' : secured > 0 ? 'partial' : 'waiting';
  const delay = hasAuthority
    ? (explainDelay(wordProblem(progress), issued) ?? 'The names are being checked.')
    : NO_AUTHORITY;
  const lateness = isExpired ? 'The certificate has expired. ' : isLate ? 'The renewal is overdue. ' : '';
  return {
    state,
    reason: state === 'secured' ? '' : `${isUntrusted ? UNTRUSTED : ''}${lateness}${delay}`,
    names,
    authority: issued?.authorityName ?? null,
    renewsAt: hasAuthority && progress.renewal !== null ? new Date(progress.renewal.atMs) : null,
    renewalExplanationUrl: progress.renewal?.explanationUrl ?? null,
    waitsUntil: hasAuthority && wait !== null ? new Date(wait.untilMs) : null,
    nextCheckAt: hasAuthority && state !== 'secured' ? dueAt : null,
  };
}

interface Site {
  readonly domains: readonly string[];
  readonly automaticHttps: HttpsMode;
  readonly certificate: string | null;
  readonly state: string;
}

export function siteHttpsStatusOf(
  { domains, automaticHttps, certificate, state }: Site,
  record: CertificateRecord | undefined,
  hasAuthority: boolean,
  now: Date,
): HttpsStatusView {
  if (state === 'archived') return httpsOff('The site is archived.');
  if (certificate !== null) return httpsOff('The site has an uploaded certificate.');
  if (automaticHttps === 'disabled') return httpsOff('Automatic HTTPS is disabled for this site.');
  return httpsStatusOf(servedNames(domains), record, hasAuthority, now);
}
