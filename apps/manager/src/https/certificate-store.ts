import { Injectable } from '@nestjs/common';
import type { EntityManager } from 'typeorm';
import { servedNames, shownDomain } from '#libs/sites';
import { ChangesService } from '../changes/changes.service.js';
import { KindServices } from '../changes/kinds/kind-services.js';
import { SYSTEM_ACTOR } from '../platform/actor/system-actor.js';
import { lockUntilCommit } from '../platform/database/advisory-locks.js';
import { preparedRows } from '../platform/database/prepared.js';
import { rowsOf } from '../platform/database/rows-of.js';
import {
  CUSTOMER_OF_SITE,
  type Issued,
  LAST_DAYS_OF_IMPORTED_MS,
  NO_PROGRESS,
  type Progress,
  USES_AUTOMATIC_HTTPS,
} from './model/automatic-certificate.js';
import { MAIL_CLIENT_NAMES } from './model/mail-client-names.js';
import { DOMAINS_BY_SERVICE, type Service } from './model/service-certificates.js';
import { NEWEST_MAIL_SERVICE } from '../mail/model/mail-service.entity.js';
import { SiteServices } from '../sites/core/site-services.js';
import type { Purpose } from './answering-nodes.js';
import type { AttemptResult } from './certificate-attempt.js';
import type { StoredCertificate } from './renewal-plans.js';
import { SELECT_PANEL_ADDRESS } from '../load-balancing/services/panel-service.js';

/** A site or service whose certificate needs attention. */
export interface DueCertificate {
  readonly id: string;
  readonly name: string;
  readonly purpose: Purpose;
  /** Whose share of the rate limits an order uses. Null for the cluster's own services. */
  readonly customerId: string | null;
  readonly names: readonly string[];
  readonly address: string;
  /** Differs whenever the domains or the address, or the CAs, have changed. */
  readonly inputs: string;
  readonly present: StoredCertificate | null;
  readonly progress: Progress;
}

interface DueRow extends Pick<DueCertificate, 'id' | 'name' | 'address' | 'inputs'> {
  readonly domains: readonly string[];
  readonly chain: string | null;
  readonly issued: Issued | null;
  readonly progress: Progress | null;
}

interface QueuedRow extends DueRow {
  readonly customerId: string;
  readonly isUrgent: boolean;
  /** The number of attempts that are running for the rows of the same query. */
  readonly runningCount: number;
}

/** A due certificate with its place in the line of sites, or in that of mail names. */
interface Queued {
  readonly due: DueCertificate;
  readonly isUrgent: boolean;
  readonly place: number;
}

const TERMS = { actor: SYSTEM_ACTOR, dryRun: false } as const;
/** Null without NAT, pairs and proxies. A name that was waiting is checked again at once when they change. */
const WAYS_IN = `(SELECT string_agg(concat(address, public_address, paired_with), ' ' ORDER BY id) FROM address
    WHERE coalesce(public_address, paired_with) IS NOT NULL),
  (SELECT max(nullif(spec ->> 'publicAddress', '')) FROM mail_service),
  (SELECT string_agg(id || revision, ' ' ORDER BY id) FROM trusted_proxy)`;
const INPUTS = `md5(concat_ws(' ', $1::text, s.virtual_ip, s.domains::text, ${WAYS_IN}))`;
const IS_URGENT = `coalesce(to_timestamp((c.progress #>> '{renewal,atMs}')::float8 / 1000) <= $3, false)
  AND (c.issued ->> 'authorityId' IS DISTINCT FROM ''
    OR to_timestamp(((c.issued ->> 'expiresAtMs')::float8 - ${LAST_DAYS_OF_IMPORTED_MS}) / 1000) <= $3)`;
const STORED_COLUMNS = `c.chain, c.issued, c.progress, c.inputs AS "storedInputs", c.due_at, ${IS_URGENT} AS "isUrgent"`;
/** New and changed rows come first. */
const PRECEDENCE = `"storedInputs" IS NOT DISTINCT FROM inputs, due_at NULLS FIRST, id DESC`;

/**
 * Sorts the rows of a query so that the customers take turns. The running attempts are numbered too: under load, one
 * row is read at a time, and without them every customer's next row would be its first.
 */
const selectInTurns = (dueRows: string): string => `SELECT * FROM (
    SELECT *, (count(*) FILTER (WHERE id = ANY ($2)) OVER ())::int AS "runningCount",
      row_number() OVER (PARTITION BY "customerId" ORDER BY id = ANY ($2) DESC, "isUrgent" DESC, ${PRECEDENCE}) AS turn
    FROM (${dueRows}) due) numbered
  WHERE id <> ALL ($2) ORDER BY "isUrgent" DESC, turn, ${PRECEDENCE} LIMIT $4`;

const SERVICE_INPUTS = `md5(concat_ws(' ', $1::text, s.domains::text, ${WAYS_IN}))`;

const MAIL_NAME_INPUTS = `md5(concat_ws(' ', $1::text, m.address, ${WAYS_IN}))`;

const storedOf = ({ chain, issued, progress }: DueRow): Pick<DueCertificate, 'present' | 'progress'> => ({
  present: chain === null || issued === null ? null : { chain, issued },
  progress: progress ?? NO_PROGRESS,
});

const toQueued = ({ isUrgent, runningCount }: QueuedRow, index: number, due: DueCertificate): Queued => ({
  due,
  isUrgent,
  place: runningCount + index,
});

const audited = (issued: Issued | undefined): object | null =>
  issued === undefined
    ? null
    : { authority: issued.authorityName, names: issued.names, expiresAt: new Date(issued.expiresAtMs) };

/** Stores automatic certificates. They are not configuration, so an undo never brings back an old one. */
@Injectable()
export class CertificateStore {
  constructor(
    private readonly services: KindServices,
    private readonly changes: ChangesService,
    private readonly siteServices: SiteServices,
  ) {}

  /**
   * `authorities` identifies the current settings of all CAs, and `exceptIds` the running attempts. Services come first,
   * then renewals, and then the customers in turn. Sites and mail names alternate.
   */
  async readDue(authorities: string, exceptIds: readonly string[], limit: number): Promise<DueCertificate[]> {
    const services = await this.readDueServices(authorities, exceptIds);
    const sites = await this.readDueSites(authorities, exceptIds, limit);
    const mailNames = await this.readDueMailNames(authorities, exceptIds, limit);
    const others = [...sites, ...mailNames].toSorted(
      (one, other) => Number(other.isUrgent) - Number(one.isUrgent) || one.place - other.place,
    );
    return [...services, ...others.map(({ due }) => due)].slice(0, limit);
  }

  private async readDueMailNames(authorities: string, exceptIds: readonly string[], limit: number): Promise<Queued[]> {
    const rows = await preparedRows<QueuedRow>(
      this.services.transactor.reader,
      selectInTurns(`SELECT n.name AS id, n.name, n."customerId", m.address, ${MAIL_NAME_INPUTS} AS inputs, ${STORED_COLUMNS}
       FROM (${MAIL_CLIENT_NAMES}) n CROSS JOIN (SELECT spec ->> 'address' AS address FROM mail_service ${NEWEST_MAIL_SERVICE}) m
       LEFT JOIN automatic_certificate c ON c.id = n.name
       WHERE c.id IS NULL OR c.due_at <= $3 OR c.inputs <> ${MAIL_NAME_INPUTS}`),
      [authorities, exceptIds, this.services.clock.now(), limit],
    );
    return rows.map((row, index) => {
      const { id, name, customerId, address, inputs } = row;
      const names = [name];
      return toQueued(row, index, { id, name, purpose: 'mail', customerId, names, address, inputs, ...storedOf(row) });
    });
  }

  private async readDueServices(authorities: string, exceptIds: readonly string[]): Promise<DueCertificate[]> {
    const rows = await preparedRows<DueRow & { readonly id: Service }>(
      this.services.transactor.reader,
      `SELECT s.service AS id, s.domains, ${SERVICE_INPUTS} AS inputs, c.chain, c.issued, c.progress,
         coalesce((SELECT spec ->> 'address' FROM mail_service WHERE s.service = 'mail' ${NEWEST_MAIL_SERVICE}),
           CASE WHEN s.service = 'panel' THEN (${SELECT_PANEL_ADDRESS}) END,
           (SELECT virtual_ip FROM site WHERE s.service IN ('adminer', 'webmail') ORDER BY id LIMIT 1),
           (SELECT address FROM address
            ORDER BY (address IN (SELECT quorum_ip FROM cluster)) = (s.service = 'panel') DESC, node_id IS NOT NULL, id LIMIT 1), '') AS address
       FROM (${DOMAINS_BY_SERVICE}) s LEFT JOIN automatic_certificate c ON c.id = s.service
       WHERE s.service <> ALL ($2) AND (c.id IS NULL OR c.due_at <= $3 OR c.inputs <> ${SERVICE_INPUTS})`,
      [authorities, exceptIds, this.services.clock.now()],
    );
    return rows.map((row) => {
      const { id, domains, address, inputs } = row;
      return {
        id,
        name: domains[0] ?? id,
        purpose: id,
        customerId: null,
        names: domains,
        address,
        inputs,
        ...storedOf(row),
      };
    });
  }

  private async readDueSites(authorities: string, exceptIds: readonly string[], limit: number): Promise<Queued[]> {
    const rows = await preparedRows<QueuedRow>(
      this.services.transactor.reader,
      selectInTurns(`SELECT s.id, s.name, s.domains, s.virtual_ip AS address, ${INPUTS} AS inputs, ${STORED_COLUMNS},
         ${CUSTOMER_OF_SITE} AS "customerId"
       FROM site s LEFT JOIN automatic_certificate c ON c.site_id = s.id
       WHERE ${USES_AUTOMATIC_HTTPS} AND (c.id IS NULL OR c.due_at <= $3 OR c.inputs <> ${INPUTS})`),
      [authorities, exceptIds, this.services.clock.now(), limit],
    );
    return rows.map((row, index) => {
      const { id, name, customerId, domains, address, inputs } = row;
      const names = servedNames(domains);
      return toQueued(row, index, { id, name, purpose: 'site', customerId, names, address, inputs, ...storedOf(row) });
    });
  }

  /** Does nothing if the site has been purged meanwhile. */
  async saveProgress(
    { id, purpose, inputs }: DueCertificate,
    progress: Progress,
    dueAtMs: number,
    tx: EntityManager = this.services.transactor.reader,
  ): Promise<void> {
    await tx.query(
      `INSERT INTO automatic_certificate (id, site_id, progress, inputs, due_at)
       ${purpose === 'site' ? 'SELECT id, id, $2, $3, $4 FROM site WHERE id = $1' : 'VALUES ($1, NULL, $2, $3, $4)'}
       ON CONFLICT (id) DO UPDATE SET progress = $2, inputs = $3, due_at = $4`,
      [id, JSON.stringify(progress), inputs, new Date(dueAtMs)],
    );
  }

  /** Stores a new certificate, and sends it to the nodes. */
  async install(
    due: DueCertificate,
    { chainPem, keyPem, issued }: NonNullable<AttemptResult['obtained']>,
    progress: Progress,
    dueAtMs: number,
  ): Promise<void> {
    const { id, name, purpose, names, address, present } = due;
    const isSite = purpose === 'site';
    const type = isSite ? 'site' : 'service-domain';
    const encryptedKey = await this.services.encryptSecret(keyPem);
    await this.changes.apply({
      ...TERMS,
      action: `${type}.certify`,
      title: `Install a certificate for ${shownDomain(names[0] ?? '')}`.slice(0, 200),
      work: async (tx) => {
        await lockUntilCommit(tx, 'hosting');
        await this.saveProgress(due, progress, dueAtMs, tx);
        const sql = 'UPDATE automatic_certificate SET chain = $2, encrypted_key = $3, issued = $4 WHERE id = $1';
        await tx.query(sql, [id, chainPem, encryptedKey, JSON.stringify(issued)]);
        // An admin may have removed the virtual service on purpose, so a renewal creates none.
        if (isSite && present === null)
          await this.siteServices.provide(tx, SYSTEM_ACTOR, TERMS, [{ virtualIp: address, needsTls: true }]);
        return {
          subject: { type, id, name },
          before: audited(present?.issued),
          after: audited(issued),
          object: issued,
        };
      },
    });
  }

  /** Makes the next attempt due now, and ends the pauses that no CA has demanded. */
  async makeDue(tx: EntityManager, id: string): Promise<void> {
    const [row] = await rowsOf<{ progress: Progress }>(tx, 'SELECT progress FROM automatic_certificate WHERE id = $1', [
      id,
    ]);
    if (row === undefined) return;
    const { progress } = row;
    const holds = progress.holds.map((hold) => (hold.isRateLimit ? hold : { ...hold, untilMs: 0 }));
    const renewal = progress.renewal && { ...progress.renewal, askAtMs: 0 };
    await tx.query('UPDATE automatic_certificate SET progress = $2, due_at = $3 WHERE id = $1', [
      id,
      JSON.stringify({ ...progress, holds, renewal }),
      this.services.clock.now(),
    ]);
  }
}
