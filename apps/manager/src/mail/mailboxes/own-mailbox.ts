import { Injectable } from '@nestjs/common';
import { DomainError } from '#libs/errors';
import { domainOf, toAsciiAddress } from '#libs/mail';
import { hashPassword } from '#libs/uploads';
import { Guesses } from '../../access/authentication/guesses.js';
import { ChangesService } from '../../changes/changes.service.js';
import type { Actor } from '../../platform/actor/actor.js';
import { objectName } from '../../platform/actor/granted-object.js';
import { SYSTEM_ACTOR } from '../../platform/actor/system-actor.js';
import { Clock } from '../../platform/config/clock.js';
import { lockUntilCommit } from '../../platform/database/advisory-locks.js';
import { Transactor } from '../../platform/database/transactor.js';
import { SEALED } from '../../platform/secrets/seal-mark.js';
import { SecretCipher } from '../../platform/secrets/secret-cipher.js';
import { SiteObjectEntity } from '../../sites/model/site-object.entity.js';
import { findSite } from '../../sites/objects/owning-site.js';
import type { Mailbox } from '../model/site-mail.js';
import { Mailboxes } from '../objects/mailboxes.service.js';
import { matchesMailHash } from '../objects/password-hashes.js';
import type { ChangeOwnMailbox, OwnMailboxView } from './own-mailbox.dto.js';

type Caller = Pick<Actor, 'remoteAddress' | 'traceId'>;

const wrongLogin = (): DomainError => new DomainError('unauthenticated', 'The address or the password is wrong.');

/**
 * The user acts as an owner of the site, so that the daily limit on revisions applies. All mailboxes of a site share one
 * allowance, because its owner could otherwise get a new one by adding a mailbox.
 */
const toActor = ({ siteId, name }: Mailbox, caller: Caller): Actor => ({
  ...SYSTEM_ACTOR,
  ...caller,
  userId: `mailboxes-of-${siteId}`,
  userName: name,
  role: 'viewer',
  scopes: new Set(['sites:write']),
  grants: new Map([[objectName('site', siteId), new Set(['sites:write'])]]),
});

/** Changes a mailbox for its user, who has no login to the panel. */
@Injectable()
export class OwnMailboxes {
  private readonly guesses = new Guesses();

  constructor(
    private readonly mailboxes: Mailboxes,
    private readonly changes: ChangesService,
    private readonly cipher: SecretCipher,
    private readonly transactor: Transactor,
    private readonly clock: Clock,
  ) {}

  async change(input: ChangeOwnMailbox, caller: Caller): Promise<OwnMailboxView> {
    const found = await this.logIn(toAsciiAddress(input.address), input.password, caller);
    const { newPassword: password, replyText, replySubject } = input;
    const fields = Object.entries({ password, replyText, replySubject }).filter(([, value]) => value !== undefined);
    const { name: address, spec } =
      fields.length === 0 ? found : await this.save(found, Object.fromEntries(fields), toActor(found, caller));
    return { address, replyText: spec.replyText, replySubject: spec.replySubject };
  }

  private async logIn(address: string, password: string, { remoteAddress }: Caller): Promise<Mailbox> {
    // A lock is for one caller and one mailbox, so that nobody can lock out a user who is elsewhere.
    const [key, nowMs] = [`${remoteAddress} ${address}`, this.clock.now().getTime()];
    if (this.guesses.isLocked(key, nowMs))
      throw new DomainError('too-many-requests', 'There were too many wrong passwords. Try again later.');
    // This comes first, so that guesses which are sent at the same time count, too.
    this.guesses.fail(key, nowMs);
    const { reader } = this.transactor;
    const site = await findSite(reader, domainOf(address));
    const mailbox =
      site &&
      ((await reader.findOneBy(SiteObjectEntity, {
        kind: 'mailbox',
        siteId: site.id,
        name: address,
      })) as Mailbox | null);
    const hash = mailbox && (await this.cipher.decrypt(mailbox.spec.password.slice(SEALED.length)));
    // An unknown address takes as long as a known one.
    if (hash === null) await hashPassword(password);
    if (site === null || mailbox === null || hash === null || !(await matchesMailHash(password, hash)))
      throw wrongLogin();
    this.guesses.forget(key);
    if (site.state === 'suspended' || site.state === 'archived')
      throw new DomainError('forbidden', 'The site of this mailbox is suspended or deleted.');
    if (mailbox.spec.isSuspended) throw new DomainError('forbidden', 'The mailbox is suspended.');
    return mailbox;
  }

  private async save({ id, spec: { password } }: Mailbox, spec: object, actor: Actor): Promise<Mailbox> {
    const change = this.mailboxes.modification(actor, id, { spec }, { kind: 'any' }, { dryRun: false });
    const work: typeof change.work = async (tx) => {
      await lockUntilCommit(tx, 'hosting');
      // The site's owner may have just replaced a stolen password.
      const now = (await this.mailboxes.get(id, tx)).spec;
      if (now.password !== password || now.isSuspended) throw wrongLogin();
      return change.work(tx);
    };
    return (await this.changes.apply({ ...change, work })).object;
  }
}
