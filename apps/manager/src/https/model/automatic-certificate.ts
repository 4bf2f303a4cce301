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

/** The facts of a certificate, which are stored so that lists need not parse it. */
export interface Issued {
  readonly authorityId: string;
  readonly authorityName: string;
  readonly issuer: string;
  readonly names: readonly string[];
  readonly notBeforeMs: number;
  readonly expiresAtMs: number;
}

/** A name that cannot be ordered now. */
export interface WaitingName {
  readonly name: string;
  readonly reason: string;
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

/** What the manager remembers between attempts. It is stored, so that a restart repeats no refused order. */
export interface Progress {
  readonly waiting: readonly WaitingName[];
  readonly holds: readonly Hold[];
  /** Why the names that are ready could not be ordered. */
  readonly problem: { readonly reason: string; readonly sinceMs: number } | null;
  readonly recentOrdersMs: readonly number[];
  /** `askAtMs` is when to ask the CA for its renewal information again. Null without a certificate. */
  readonly renewal: { readonly atMs: number; readonly askAtMs: number } | null;
}

export const NO_PROGRESS: Progress = { waiting: [], holds: [], problem: null, recentOrdersMs: [], renewal: null };

export interface CertificateRecord {
  /** The id of the site, or the name of the service. */
  readonly id: string;
  readonly issued: Issued | null;
  readonly progress: Progress;
  readonly dueAt: Date;
}
