import { type BeforeApplicationShutdown, Injectable, Logger } from '@nestjs/common';
import type { EntityManager } from 'typeorm';
import { DomainError, messageOf } from '#libs/errors';
import type { Caller } from '../../access/authentication/authenticator.js';
import { hashPassword } from '../../access/authentication/secrets.js';
import { revokeCredentials } from '../../access/authentication/revoke-credentials.js';
import { strangerAs } from '../../access/authentication/stranger.js';
import { UserEntity } from '../../access/authentication/user.entity.js';
import { Clock } from '../../platform/config/clock.js';
import { Transactor } from '../../platform/database/transactor.js';
import { AuditService } from '../../records/audit/audit.service.js';
import { PanelOrigin } from '../logins/panel-origin.js';
import type { ResetPassword } from './password-reset.dto.js';
import { createResetLink, lockLoginOfLink, lockLogins, type ResettableLogin, VALID_MINUTES } from './reset-links.js';

export interface Mailer {
  /** The URL of the panel that an admin has set for links in mails. */
  readonly panelUrl: string | null;
  /** Returns null on success, otherwise the reason for the failure. */
  readonly send: (mail: { to: string; subject: string; text: string }) => Promise<string | null>;
}

const REQUEST_ACTION = 'user.request-password-reset';

const writeMail = (name: string, url: string): string =>
  [
    `Somebody has asked to reset the password of the user ${name}.`,
    `To choose a new password, open this link within ${VALID_MINUTES} minutes:`,
    '',
    url,
    '',
    'If you did not ask for this, ignore this mail. Your password stays valid.',
  ].join('\n');

/** Lets customers replace a forgotten password through a link that they get by mail. */
@Injectable()
export class PasswordResets implements BeforeApplicationShutdown {
  private readonly logger = new Logger(PasswordResets.name);
  private readonly mailings = new Set<Promise<unknown>>();
  private findMailer: (() => Promise<Mailer | null>) | undefined;

  constructor(
    private readonly transactor: Transactor,
    private readonly clock: Clock,
    private readonly audit: AuditService,
    private readonly origins: PanelOrigin,
  ) {}

  /** The module that knows the mail server calls this at startup. */
  useMailer(findMailer: () => Promise<Mailer | null>): void {
    this.findMailer = findMailer;
  }

  /** Returns before it looks for the user, so that neither the response nor its time reveals whether one exists. */
  async request(nameOrEmail: string, caller: Caller): Promise<void> {
    const mailer = (await this.findMailer?.()) ?? null;
    const origin = mailer && (await this.origins.findConfigured(mailer.panelUrl));
    if (mailer === null || origin === null)
      throw new DomainError('conflict', 'This panel is not set up to reset passwords by mail.', {
        hint: 'Ask your provider or an admin for a new password.',
      });
    const mailing: Promise<unknown> = this.sendLinks(nameOrEmail.trim(), mailer, origin, caller)
      .catch((error: unknown) => this.logger.warn(`A password reset link was not sent: ${messageOf(error)}`))
      .finally(() => this.mailings.delete(mailing));
    this.mailings.add(mailing);
  }

  /** Sets the password, and returns the user's name. It opens no session, so a second factor is still needed. */
  async complete({ secret, newPassword }: ResetPassword, caller: Caller): Promise<string> {
    const passwordHash = await hashPassword(newPassword);
    return this.transactor.run(async (tx) => {
      const login = await lockLoginOfLink(tx, secret, this.clock.now());
      if (login === null)
        throw new DomainError('not-found', 'This link has expired or has already been used.', {
          hint: 'Ask for a new link on the login page.',
        });
      const user = await tx.findOneByOrFail(UserEntity, { id: login.id });
      // The lockout also limits the guesses of a second factor, which access to the mailbox must not renew.
      if (user.totpConfirmedAt === null) Object.assign(user, { failedLogIns: 0, lockedUntil: null });
      await tx.save(Object.assign(user, { passwordHash, mustChangePassword: false }));
      await revokeCredentials(tx, user.id);
      await this.record(tx, 'user.reset-password', login, caller);
      return user.name;
    });
  }

  /** Waits for the mails that are being sent. */
  async beforeApplicationShutdown(): Promise<void> {
    await Promise.all(this.mailings);
  }

  private async sendLinks(nameOrEmail: string, mailer: Mailer, origin: string, caller: Caller): Promise<void> {
    const secrets = new Map<ResettableLogin, string>();
    await this.transactor.run(async (tx) => {
      for (const login of await lockLogins(tx, nameOrEmail)) {
        const secret = await createResetLink(tx, login, this.clock.now());
        if (secret === null) continue;
        secrets.set(login, secret);
        await this.record(tx, REQUEST_ACTION, login, caller);
      }
    });
    for (const [login, secret] of secrets) {
      const text = writeMail(login.name, `${origin}/panel/#reset-password=${secret}`);
      const failure = await mailer.send({ to: login.email, subject: 'Reset your password', text });
      if (failure === null) continue;
      // A spam filter may quote the link in its refusal.
      const reason = failure.replaceAll(secret, '…');
      this.logger.warn(`The password reset link for ${login.name} was not sent: ${reason}`);
      await this.transactor.run((tx) => this.record(tx, REQUEST_ACTION, login, caller, reason));
    }
  }

  private async record(
    tx: EntityManager,
    action: string,
    login: ResettableLogin,
    caller: Caller,
    failure?: string,
  ): Promise<void> {
    const { id, name, email } = login;
    await this.audit.append(tx, {
      actor: strangerAs(login, caller),
      action,
      subject: { type: 'user', id, name },
      before: null,
      after: failure === undefined ? { email } : { email, failure },
      result: failure === undefined ? 'succeeded' : 'unavailable',
      operationId: null,
    });
  }
}
