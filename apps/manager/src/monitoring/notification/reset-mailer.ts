import { randomUUID } from 'node:crypto';
import { isIP } from 'node:net';
import { Injectable, Logger, type OnApplicationBootstrap, type OnModuleInit } from '@nestjs/common';
import { isNodeLocalAddress } from '#libs/domain';
import { messageOf } from '#libs/errors';
import { inspectMailServer, type MailServerProof, sendPinnedMail } from '#libs/notify';
import { type Mailer, PasswordResets } from '../../accounts/password-resets/password-resets.service.js';
import { Rehearsal } from '../../platform/database/rehearsal.js';
import { Transactor } from '../../platform/database/transactor.js';
import { Courier } from './courier.js';
import type { MailServer } from './notification.entity.js';
import { NotificationService } from './notification.service.js';

/** Leaves the revision as it is, and never replaces a certificate that was pinned meanwhile. */
const PIN = `UPDATE alarm_notification SET mail = mail || jsonb_build_object('proof', $3::text)
  WHERE mail ->> 'host' = $1 AND (mail ->> 'port')::int = $2 AND coalesce(mail ->> 'proof', 'none') = 'none'`;

/** Sends password reset links through the mail server for alarms, also while notifications are disabled. */
@Injectable()
export class ResetMailer implements OnModuleInit, OnApplicationBootstrap {
  private readonly logger = new Logger(ResetMailer.name);

  constructor(
    private readonly resets: PasswordResets,
    private readonly notifications: NotificationService,
    private readonly courier: Courier,
    private readonly transactor: Transactor,
    private readonly rehearsal: Rehearsal,
  ) {}

  onModuleInit(): void {
    this.resets.useMailer(() => this.findMailer());
  }

  async onApplicationBootstrap(): Promise<void> {
    this.pinSoon((await this.notifications.get()).mail);
  }

  /** Pins the server's certificate in the background. If the server is down, the first link does that. */
  pinSoon(server: MailServer | null): void {
    if (server === null || server.isForAlarmsOnly === true || !this.needsPin(server)) return;
    void this.findProof(server).catch((error: unknown) =>
      this.logger.log(`The certificate of the mail server is not pinned yet: ${messageOf(error)}`),
    );
  }

  /** With other settings, the certificate is verified anyway, or the admin has turned TLS off. */
  private needsPin({ host, tls, ca, login }: MailServer): boolean {
    const isLocal = host === 'localhost' || (isIP(host) !== 0 && isNodeLocalAddress(host));
    const isRehearsal = this.rehearsal.explainRefusal('send notifications') !== null;
    return tls === undefined && ca === undefined && login === undefined && !isLocal && !isRehearsal;
  }

  /** A server without TLS is inspected again each time, so that it is pinned as soon as it has a certificate. */
  private async findProof(server: MailServer): Promise<MailServerProof> {
    if (server.proof !== undefined && server.proof !== 'none') return server.proof;
    const proof = await inspectMailServer(server);
    await this.transactor.run((tx) => tx.query(PIN, [server.host, server.port, proof]));
    return proof;
  }

  private async findMailer(): Promise<Mailer | null> {
    const settings = await this.notifications.get();
    const { mail: server, panelUrl } = settings;
    if (server === null || server.isForAlarmsOnly === true) return null;
    // The outbox would store the link in the database as plain text.
    if (this.needsPin(server))
      return {
        panelUrl,
        send: (mail) =>
          this.findProof(server)
            .then((proof) => sendPinnedMail(server, proof, mail))
            .then(
              () => null,
              (error: unknown) => messageOf(error).replace(/\p{Cc}+/gu, ' '),
            ),
      };
    const reach = await this.notifications.reachOf(settings);
    return {
      panelUrl,
      send: (mail) => this.courier.deliver({ ...mail, id: randomUUID(), way: 'mail', trap: null }, reach),
    };
  }
}
