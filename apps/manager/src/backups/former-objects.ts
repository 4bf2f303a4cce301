import { isDeepStrictEqual } from 'node:util';
import { Injectable } from '@nestjs/common';
import type { EntityManager } from 'typeorm';
import { DomainError } from '#libs/errors';
import { nounOf } from '#libs/kinds';
import type { DnsZoneSpec } from '../dns/dns-zone.js';
import { DnsZones } from '../dns/dns-zones.service.js';
import { SiteObjectEntity } from '../sites/model/site-object.entity.js';
import type { FormerObject } from '../sites/objects/site-objects.js';
import { MailDomains } from '../mail/objects/mail-domains.service.js';
import { MailForwarders } from '../mail/objects/mail-forwarders.service.js';
import { Mailboxes } from '../mail/objects/mailboxes.service.js';
import type { Actor } from '../platform/actor/actor.js';
import { objectName } from '../platform/actor/granted-object.js';
import type { Scope } from '../platform/actor/scopes.js';
import { SYSTEM_ACTOR } from '../platform/actor/system-actor.js';
import { dryRun } from '../platform/database/dry-run.js';
import { rowsOf } from '../platform/database/rows-of.js';

/** A mail domain comes before its addresses. */
const MAIL_KINDS = ['mail-domain', 'mailbox', 'mail-forwarder'] as const;
type RestoredObject = FormerObject & { readonly kind: (typeof MAIL_KINDS)[number] | 'dns-zone' };

export interface ObjectRestore {
  readonly siteId: string;
  /** When the backup was made. */
  readonly at: string;
  readonly mail: boolean;
  /** Narrows the mail to these mailboxes and their domains. */
  readonly mailboxes: readonly string[] | undefined;
  readonly zones: boolean;
}

/** A restore of objects that waits for the site's data, with the rights that its user had at the request. */
export interface DeferredObjects extends ObjectRestore {
  readonly user: Pick<Actor, 'userId' | 'role'>;
  readonly scopes: Scope[];
  readonly scopesOnSite: Scope[];
}

const TOO_OLD = 'Skip the mail addresses and DNS zones: the oldest revision that is kept is newer than the backup.';

/**
 * Restores the zones and mail addresses of a site from the revision that was current at a backup. Nothing is deleted,
 * and an address that still exists keeps its settings, so that no old password becomes valid for it.
 */
@Injectable()
export class FormerObjects {
  constructor(
    private readonly zones: DnsZones,
    private readonly domains: MailDomains,
    private readonly mailboxes: Mailboxes,
    private readonly forwarders: MailForwarders,
  ) {}

  /** Returns one line for each object that is restored or skipped. */
  async restore(
    tx: EntityManager,
    actor: Actor,
    { siteId, at, mail, mailboxes, zones }: ObjectRestore,
  ): Promise<string[]> {
    const kinds = [...(mail ? MAIL_KINDS : []), ...(zones ? ['dns-zone'] : [])];
    if (kinds.length === 0) return [];
    const revision = await findRevisionAt(tx, at);
    if (revision === null) return [TOO_OLD];
    const objects = await readFormerObjects<RestoredObject>(tx, siteId, revision, kinds);
    const present = new Map((await tx.findBy(SiteObjectEntity, { siteId })).map((one) => [identify(one), one]));
    const lines: string[] = [];
    for (const former of objects.filter((one) => isChosen(one, mailboxes))) {
      const label = `the ${nounOf(former.kind)} ${former.name}`;
      try {
        if (await this.restoreOne(tx, actor, former, present.get(identify(former)))) lines.push(`Restore ${label}`);
      } catch (error) {
        if (!(error instanceof DomainError)) throw error;
        lines.push(`Skip ${label}: ${error.forOwner ?? error.message}`);
      }
    }
    return lines;
  }

  /** Changes nothing yet. `lines` say what would be restored now. */
  async defer(
    tx: EntityManager,
    actor: Actor,
    objects: ObjectRestore,
  ): Promise<{ lines: string[]; deferred?: DeferredObjects }> {
    if (!objects.mail && !objects.zones) return { lines: [] };
    const lines = await dryRun({ run: (work) => tx.transaction(work) }, (trial) => this.restore(trial, actor, objects));
    const { userId, role, scopes, grants } = actor;
    const scopesOnSite = [...(grants.get(objectName('site', objects.siteId)) ?? [])];
    return { lines, deferred: { ...objects, user: { userId, role }, scopes: [...scopes], scopesOnSite } };
  }

  restoreDeferred(tx: EntityManager, { user, scopes, scopesOnSite, ...objects }: DeferredObjects): Promise<string[]> {
    const grants = new Map([[objectName('site', objects.siteId), new Set(scopesOnSite)]]);
    return this.restore(tx, { ...SYSTEM_ACTOR, ...user, scopes: new Set(scopes), grants }, objects);
  }

  /** Returns false if there is nothing to do. */
  private async restoreOne(
    tx: EntityManager,
    actor: Actor,
    former: RestoredObject,
    present: SiteObjectEntity | undefined,
  ): Promise<boolean> {
    const { zones, domains, mailboxes, forwarders } = this;
    if (present === undefined) {
      const services = { 'dns-zone': zones, 'mail-domain': domains, mailbox: mailboxes, 'mail-forwarder': forwarders };
      await services[former.kind].addAgain(tx, actor, former);
      return true;
    }
    if (former.kind !== 'dns-zone') return false;
    // DNSSEC stays as it is, because it must match the DS record that the registrar has now.
    const { records } = former.spec as DnsZoneSpec;
    if (isDeepStrictEqual(records, (present.spec as DnsZoneSpec).records)) return false;
    await zones.modification(actor, present.id, { spec: { records } }, { kind: 'any' }, { dryRun: false }).work(tx);
    return true;
  }
}

function isChosen({ kind, name }: RestoredObject, mailboxes: readonly string[] | undefined): boolean {
  if (mailboxes === undefined || kind === 'dns-zone') return true;
  if (kind === 'mail-domain') return mailboxes.some((address) => address.endsWith(`@${name}`));
  return kind === 'mailbox' && mailboxes.includes(name);
}

/** A zone can be renamed, but keeps its domain. */
const identify = ({ kind, name, spec }: FormerObject): string =>
  `${kind} ${kind === 'dns-zone' ? (spec as DnsZoneSpec).domain : name}`;

/** Returns the number of the revision that was current at a time, or null if it is no longer kept. */
export async function findRevisionAt(tx: EntityManager, at: string): Promise<number | null> {
  const sql = 'SELECT number FROM configuration_revision WHERE created_at <= $1 ORDER BY number DESC LIMIT 1';
  return (await rowsOf<{ number: number }>(tx, sql, [at]))[0]?.number ?? null;
}

/** Returns the objects in the order of `kinds`. */
export function readFormerObjects<Former extends FormerObject>(
  tx: EntityManager,
  siteId: string,
  revision: number,
  kinds: readonly string[],
): Promise<Former[]> {
  return rowsOf<Former>(
    tx,
    `SELECT id, type AS kind, body ->> 'site_id' AS "siteId", body ->> 'name' AS name, body -> 'tags' AS tags, body -> 'spec' AS spec
     FROM configuration_object WHERE type = ANY ($1::text[]) AND body ->> 'site_id' = $2
       AND from_revision <= $3 AND (to_revision IS NULL OR to_revision > $3)
     ORDER BY array_position($1::text[], type), id`,
    [kinds, siteId, revision],
  );
}
