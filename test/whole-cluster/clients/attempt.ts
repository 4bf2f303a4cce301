/**
 * What the clients do: fetch a static page from the store, fetch a cached page with its style sheet, let PHP append to a
 * file or insert a row, upload a file by SFTP, send an SMS, resolve the site's name, send a mail to the site, open its
 * inbox, and change the configuration.
 */
export const CLIENT_KINDS = [
  'page',
  'cached',
  'file',
  'row',
  'upload',
  'sms',
  'dns',
  'mail',
  'inbox',
  'change',
] as const;
export type ClientKind = (typeof CLIENT_KINDS)[number];

export interface Attempt {
  readonly kind: ClientKind;
  /** What the attempt stores. A client that retries uses the same key again. */
  readonly key: string;
  readonly fromMs: number;
  readonly toMs: number;
  /** Null if the cluster acknowledged the attempt. */
  readonly failure: string | null;
}

/** A response of `GET /health`. */
export interface HealthSample {
  readonly atMs: number;
  readonly state: string;
  readonly reason: string;
  /** The names of the parts that were not `up`. */
  readonly troubledParts: readonly string[];
}

/** An ARP reply for the address of a writer role. */
export interface ArpReply {
  readonly atMs: number;
  readonly address: string;
  readonly mac: string;
}

export interface Period {
  readonly fromMs: number;
  readonly toMs: number;
}
