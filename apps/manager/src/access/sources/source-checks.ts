import { Injectable } from '@nestjs/common';
import { messageOf } from '#libs/errors';
import { BackgroundLoop } from '../../platform/common/background-loop.js';
import { Clock } from '../../platform/config/clock.js';
import { readEntities } from '../../platform/database/prepared.js';
import { Rehearsal } from '../../platform/database/rehearsal.js';
import { Transactor } from '../../platform/database/transactor.js';
import { SecretCipher } from '../../platform/secrets/secret-cipher.js';
import { UserEntity } from '../authentication/user.entity.js';
import { canRecheck, recheckEntries } from '../directory/ldap-directory.js';
import type { Verdict } from '../directory/outside-user.js';
import { discover, recheckUser } from '../provider/oidc-provider.js';
import { OutsideUsers } from './outside-users.js';
import { UserSourcesService } from './user-sources.service.js';

/** Together with the checks of open requests and of Adminer, this ends a removed user's access within five minutes. */
const EVERY_MS = 120_000;

const WITH_CREDENTIALS = `WHERE origin <> 'own' AND is_enabled AND id IN (
  SELECT user_id FROM session WHERE expires_at > $1 UNION SELECT user_id FROM api_token WHERE expires_at > $1)`;

const TURNED_OFF: Verdict = { kind: 'refused', reason: 'The user source is turned off, or has been replaced.' };

/** Asks the LDAP directory and the OpenID Connect provider about each of their users who has a session or a token. */
@Injectable()
export class SourceChecks extends BackgroundLoop {
  constructor(
    private readonly sources: UserSourcesService,
    private readonly users: OutsideUsers,
    private readonly cipher: SecretCipher,
    private readonly transactor: Transactor,
    private readonly clock: Clock,
    private readonly rehearsal: Rehearsal,
  ) {
    super(EVERY_MS, 0, 'External users cannot be checked, and lose their access a day after their last check');
  }

  async work(): Promise<void> {
    const users = await readEntities(this.transactor.reader, UserEntity, WITH_CREDENTIALS, [this.clock.now()]);
    const failures = new Set<string>();
    const noteFailure = (error: unknown): void => void failures.add(messageOf(error));
    const from = (wanted: UserEntity['origin']): UserEntity[] => users.filter(({ origin }) => origin === wanted);
    await Promise.all([
      this.checkDirectory(from('ldap'), noteFailure).catch(noteFailure),
      this.checkProvider(from('oidc'), noteFailure).catch(noteFailure),
    ]);
    if (failures.size > 0) throw new Error([...failures].join(' '));
  }

  private async checkDirectory(users: readonly UserEntity[], noteFailure: (error: unknown) => void): Promise<void> {
    if (users.length === 0) return;
    const { ldap } = await this.sources.get();
    if (!ldap.enabled) for (const user of users) await this.users.applyVerdict(user, TURNED_OFF);
    if (!ldap.enabled || !canRecheck(ldap)) return;
    await recheckEntries(await this.sources.ldapAccess(), async (recheck) => {
      for (const user of users) {
        const name = (await this.readHandle(user)) ?? user.name;
        await recheck(name, user.externalId ?? '', this.clock.now())
          .then((verdict) => this.users.applyVerdict(user, verdict))
          .catch(noteFailure);
      }
    });
  }

  private async checkProvider(users: readonly UserEntity[], noteFailure: (error: unknown) => void): Promise<void> {
    // A copy of the cluster would use up the refresh tokens of the original.
    if (users.length === 0 || this.rehearsal.isOn) return;
    const { oidc } = await this.sources.get();
    const prefix = `${oidc.issuer} `;
    const current: [UserEntity, string][] = [];
    for (const user of users) {
      const refreshToken = await this.readHandle(user);
      // The refresh token of one provider must never be sent to another.
      if (!oidc.enabled || user.externalId?.startsWith(prefix) !== true)
        await this.users.applyVerdict(user, TURNED_OFF);
      else if (refreshToken !== null) current.push([user, refreshToken]);
    }
    if (current.length === 0) return;
    const access = await this.sources.oidcAccess();
    if (access.settings.issuer !== oidc.issuer) return;
    const provider = await discover(access, () => undefined);
    for (const [user, refreshToken] of current) {
      const subject = user.externalId?.slice(prefix.length) ?? '';
      const keepToken = (next: string): Promise<void> => this.users.replaceHandle(user, next);
      await recheckUser(access, provider, { subject, refreshToken, keepToken })
        .then((verdict) => this.users.applyVerdict(user, verdict))
        .catch(noteFailure);
    }
  }

  private readHandle({ sourceHandle }: UserEntity): Promise<string | null> {
    return sourceHandle === null ? Promise.resolve(null) : this.cipher.decrypt(sourceHandle);
  }
}
