import type { HttpsMode } from '../../sites/model/site.js';

interface SiteSettings {
  readonly automaticHttps: HttpsMode;
  readonly certificate: string | null;
  readonly state: string;
}

/** An uploaded certificate takes precedence. */
export const usesAutomaticHttps = ({ automaticHttps, certificate, state }: SiteSettings): boolean =>
  automaticHttps !== 'disabled' && certificate === null && state !== 'archived';
/** The same condition in SQL, for the table `site` as `s`. */
export const USES_AUTOMATIC_HTTPS = `s.automatic_https <> 'disabled' AND s.certificate IS NULL AND s.state <> 'archived'`;

/** Whose share of a CA's rate limits a site uses, in SQL, for the table `site` as `s`. */
export const CUSTOMER_OF_SITE = 'coalesce(s.account_id, s.id)';

/** The facts of a certificate, which are stored so that lists need not parse it. */
export interface Issued {
  /** Empty for a certificate that was imported from the site's former server. */
  readonly authorityId: string;
  readonly authorityName: string;
  readonly issuer: string;
  readonly names: readonly string[];
  readonly notBeforeMs: number;
  readonly expiresAtMs: number;
  /** True for an imported certificate that browsers reject, such as one from a private CA or a CDN's origin CA. */
  readonly isUntrusted?: boolean;
}

export const isImported = ({ authorityId }: Issued): boolean => authorityId === '';

/** The replacement of an imported certificate becomes urgent when the certificate has only this long left. */
export const LAST_DAYS_OF_IMPORTED_MS = 7 * 86_400_000;

export const isImportedWithTimeLeft = (issued: Issued, nowMs: number): boolean =>
  isImported(issued) && issued.expiresAtMs - nowMs > LAST_DAYS_OF_IMPORTED_MS;

/** A name that cannot be ordered now. */
export interface WaitingName {
  readonly name: string;
  readonly reason: string;
  /** The name does not lead to this service. Absent until the name is checked again after an upgrade from 0.4. */
  readonly isElsewhere?: boolean;
  readonly sinceMs: number;
}

/** A pause after a CA has refused an order, or one name in it. */
export interface Hold {
  /** The id and revision of the CA, so that a change of its settings ends the pause. */
  readonly authority: string;
  /** Null if the pause is for the whole order. */
  readonly name: string | null;
  readonly reason: string;
  readonly failures: number;
  readonly untilMs: number;
  /** A user can end other pauses, but not one that the CA has demanded. */
  readonly isRateLimit: boolean;
}

/** A planned delay, which keeps an order within the rate limits of the CAs. */
export interface Wait {
  readonly reason: string;
  readonly untilMs: number;
  readonly sinceMs: number;
}

/** An order that a CA has accepted, but for which no certificate is stored yet. */
interface PendingOrder {
  readonly directoryUrl: string;
  readonly url: string;
  readonly names: readonly string[];
  readonly encryptedKey: string;
  readonly csr: string;
  readonly placedAtMs: number;
}

export interface Renewal {
  readonly atMs: number;
  /** When to ask the CA for its renewal information again. */
  readonly askAtMs: number;
  /** The window that the CA has suggested. */
  readonly window?: { readonly startMs: number; readonly endMs: number };
  readonly explanationUrl?: string | null;
  /** How often in a row the CA has not answered the question for that window. */
  readonly unanswered?: number;
  /** True if the CA has refused an order that named the certificate in `replaces`. */
  readonly isReplacementRefused?: boolean;
}

/** What the manager remembers between attempts. It is stored, so that a restart repeats no refused order. */
export interface Progress {
  readonly waiting: readonly WaitingName[];
  readonly holds: readonly Hold[];
  /** Why the names that are ready could not be ordered. */
  readonly problem: {
    readonly reason: string;
    readonly sinceMs: number;
    /** A CA has refused the order. Other problems are in the cluster. */
    readonly isRefusal?: boolean;
  } | null;
  readonly recentOrdersMs: readonly number[];
  /** Null without a certificate. */
  readonly renewal: Renewal | null;
  /** Release 0.3 did not store `wait` and `order`. */
  readonly wait?: Wait | null;
  readonly order?: PendingOrder | null;
}

export const NO_PROGRESS: Progress = { waiting: [], holds: [], problem: null, recentOrdersMs: [], renewal: null };

export interface CertificateRecord {
  /** The id of the site, or the name of the service. */
  readonly id: string;
  readonly issued: Issued | null;
  readonly progress: Progress;
  readonly dueAt: Date;
}
