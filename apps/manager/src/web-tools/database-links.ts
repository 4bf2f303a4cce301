import { createHash, timingSafeEqual } from 'node:crypto';
import { Injectable } from '@nestjs/common';
import { DomainError, OwnerConflict } from '#libs/errors';
import { encryptAdminerTicket } from '#libs/pki';
import { Authenticator } from '../access/authentication/authenticator.js';
import { ChangesService } from '../changes/changes.service.js';
import { deriveToolPassword, nameToolLogin } from '../databases/model/tool-logins.js';
import { Databases } from '../databases/objects/databases.service.js';
import { type Actor, type CredentialIds, mayDo } from '../platform/actor/actor.js';
import { objectName } from '../platform/actor/granted-object.js';
import { Clock } from '../platform/config/clock.js';
import { Transactor } from '../platform/database/transactor.js';
import { SecretCipher } from '../platform/secrets/secret-cipher.js';
import { assertSitesAreRecovered } from '../node-recovery/model/recovery.js';
import { readOwningSites } from '../sites/objects/owning-site.js';
import { WebToolConditions } from './web-tool-conditions.js';
import { deriveToolKey } from './web-tool-sections.js';
import type { DatabaseLinkView } from './web-tool.dto.js';

const LINK_MS = 60_000;
const SESSION_MS = 3_600_000;

const digest = (text: string): Buffer => createHash('sha256').update(text).digest();

/** Issues the links that open Adminer. They are so short-lived that a restart of the manager may forget them. */
@Injectable()
export class DatabaseLinks {
  private readonly unused = new Map<string, { readonly expiresAtMs: number; readonly session: string }>();

  constructor(
    private readonly databases: Databases,
    private readonly conditions: WebToolConditions,
    private readonly changes: ChangesService,
    private readonly cipher: SecretCipher,
    private readonly transactor: Transactor,
    private readonly clock: Clock,
    private readonly authenticator: Authenticator,
  ) {}

  async create(actor: Actor, id: string): Promise<DatabaseLinkView> {
    const database = await this.databases.get(id);
    const site = (await readOwningSites(this.transactor.reader, [database]))(database);
    if (site.state !== 'active')
      throw new OwnerConflict(`The databases of ${site.name} are locked, because the site is ${site.state}.`);
    await assertSitesAreRecovered(this.transactor.reader, [site]);
    const { url, obstacle } = await this.conditions.read('adminer', actor);
    if (obstacle !== null) throw new OwnerConflict(obstacle);
    const subject = { type: 'database', id, name: database.name };
    await this.changes.store({
      actor,
      dryRun: false,
      action: 'database.open',
      title: `Open the database ${database.name}`,
      work: () => Promise.resolve({ subject, before: null, after: { site: site.name }, object: database }),
    });
    const [key, nowMs] = [await deriveToolKey(this.cipher, 'adminer'), this.clock.now().getTime()];
    const user = nameToolLogin('adminer', site.id);
    const session = encryptAdminerTicket(key, 'session', {
      expiresAtMs: nowMs + SESSION_MS,
      site: site.name,
      serviceId: database.spec.service,
      database: database.name,
      user,
      password: await deriveToolPassword(this.cipher, user),
      holder: await this.signHolder({ sessionId: actor.sessionId, tokenId: actor.tokenId, siteId: site.id }),
    });
    const expiresAtMs = nowMs + LINK_MS;
    const token = encryptAdminerTicket(key, 'link', { expiresAtMs });
    this.forgetExpired();
    this.unused.set(token, { expiresAtMs, session });
    return { url: `${url}#${token}`, expiresAt: new Date(expiresAtMs) };
  }

  redeem(token: string): string {
    this.forgetExpired();
    const link = this.unused.get(token);
    if (link === undefined) throw new DomainError('unauthenticated', 'The link has expired, or was already used.');
    this.unused.delete(token);
    return link.session;
  }

  /** Throws unless the session or token that has asked for the link could still ask for one. */
  async assertHolderHasAccess(signed: string): Promise<void> {
    const [sessionId = '', tokenId = '', siteId = ''] = signed.split('.');
    const holder = { sessionId: sessionId || null, tokenId: tokenId || null, siteId };
    const isGenuine = timingSafeEqual(digest(signed), digest(await this.signHolder(holder)));
    const actor = isGenuine ? await this.authenticator.findCurrentActor(holder) : null;
    if (actor !== null && mayDo(actor, 'sites:write', objectName('site', siteId))) return;
    throw new DomainError('unauthenticated', 'The user who has opened this database no longer has access to it.');
  }

  private async signHolder({ sessionId, tokenId, siteId }: CredentialIds & { siteId: string }): Promise<string> {
    const text = [sessionId, tokenId, siteId].join('.');
    return `${text}.${await this.cipher.derive(`holder of a database session ${text}`)}`;
  }

  private forgetExpired(): void {
    const nowMs = this.clock.now().getTime();
    for (const [token, { expiresAtMs }] of this.unused) if (expiresAtMs <= nowMs) this.unused.delete(token);
  }
}
