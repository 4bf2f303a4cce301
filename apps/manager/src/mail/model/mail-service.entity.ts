import { X509Certificate } from 'node:crypto';
import { Entity, type EntityManager } from 'typeorm';
import { MAIL_PORTS, type ServedMailRelay, SITES_LOGIN } from '#libs/contracts';
import { SpecEntity } from '../../changes/kinds/spec.entity.js';
import { preparedRows, readEntities } from '../../platform/database/prepared.js';

export interface MailServiceSpec {
  readonly hostName: string;
  readonly address: string;
  /** Empty or missing if the service has none of its own. */
  readonly publicAddress?: string;
  /** Gets the mail for postmaster and abuse. Empty or missing if there is none. */
  readonly contact?: string;
  readonly usesRspamdServices?: boolean;
  /** The id of the store that has the queue. The manager adds the fields below. */
  readonly store: string;
  /** Null if the address is a node's own. The service then runs on that node only. */
  readonly prefixLength: number | null;
  /** The node address from which the service has moved. */
  readonly formerAddress?: string | undefined;
  readonly queueUid: number;
  /** Self-signed, for the app servers, and for all clients until a CA has issued one. The key is encrypted. */
  readonly certificate: { readonly certificatePem: string; readonly keyPem: string };
  /** Encrypted. The app servers log in with it. */
  readonly sitesPassword: string;
}

@Entity('mail_service')
export class MailServiceEntity extends SpecEntity {
  declare spec: MailServiceSpec;
}

/** An undo can bring back a second service. The newest one then counts. */
export const NEWEST_MAIL_SERVICE = 'ORDER BY id DESC LIMIT 1';

export async function readMailService(tx: EntityManager): Promise<MailServiceEntity | undefined> {
  const [service] = await readEntities(tx, MailServiceEntity, NEWEST_MAIL_SERVICE);
  return service;
}

/** Reads the address that belongs in DNS, and from which other mail servers see the service connect. */
export async function readPublicMailAddress(tx: EntityManager, spec: MailServiceSpec): Promise<string> {
  if (spec.publicAddress) return spec.publicAddress;
  const sql = 'SELECT public_address AS "publicAddress" FROM address WHERE address = $1';
  const [row] = await preparedRows<{ publicAddress: string | null }>(tx, sql, [spec.address]);
  return row?.publicAddress ?? spec.address;
}

/** Describes the service as the relay through which the sites send mail. */
export const toOwnRelay = (
  { address, hostName, sitesPassword, certificate }: MailServiceSpec,
  isPinned: boolean,
): ServedMailRelay => ({
  host: address,
  port: MAIL_PORTS.submission,
  encryption: 'starttls',
  login: { user: SITES_LOGIN, password: sitesPassword },
  sender: '',
  ownHostName: hostName,
  ...(isPinned && { certificateSha256: new X509Certificate(certificate.certificatePem).fingerprint256 }),
});
