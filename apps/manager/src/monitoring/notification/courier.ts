import { Inject, Injectable } from '@nestjs/common';
import { messageOf } from '#libs/errors';
import { sendMail } from '#libs/nest-kit';
import { filled, typeOf, writingOf } from '#libs/sms';
import { MANAGER_CONFIG, type ManagerConfig } from '../../platform/config/manager-config.js';
import { SecretSeal } from '../../platform/secrets/secret-seal.js';
import { post } from '../webhooks/post.js';
import { resolveTarget } from '../webhooks/target.js';
import type { Notice } from './notices.js';
import type { MailServer, NotificationEntity, Provider } from './notification.entity.js';
import { sendTrap } from './snmp.js';

/** All that is needed to tell people. */
export interface Reach {
  readonly settings: NotificationEntity;
  readonly cluster: string;
  readonly mail: MailServer | null;
  /** False: the cluster has none, and the provider sends all SMS. */
  readonly usesGateways: boolean;
}

/** Sends on the ways that need neither the database nor another machine of the cluster. */
@Injectable()
export class Courier {
  constructor(
    private readonly seal: SecretSeal,
    @Inject(MANAGER_CONFIG) private readonly config: ManagerConfig,
  ) {}

  /** Null: it was taken. Else why not. */
  deliver(notice: Notice, reach: Reach): Promise<string | null> {
    return this.send(notice, reach).then(
      () => null,
      (error: unknown) =>
        messageOf(error)
          .replace(/\p{Cc}+/gu, ' ')
          .slice(0, 300),
    );
  }

  private async send(notice: Notice, { settings, mail }: Reach): Promise<void> {
    const { id, way, to, subject, text, trap } = notice;
    const { provider, snmp, sender } = settings;
    if (way === 'mail' && mail !== null)
      return sendMail(mail, { to, subject, text, messageId: `<${id}.${mail.from}>` });
    if (way === 'provider' && provider !== null) return this.call(provider, sender, notice);
    if (trap !== null && snmp !== null) {
      return sendTrap(to, { ...snmp, community: await this.open(snmp.sealedCommunity) }, trap, text);
    }
    throw new Error(`No ${way} server is set.`);
  }

  private async call(provider: Provider, from: string, { id, to, text }: Notice): Promise<void> {
    const { url, body, sealedSecret } = provider;
    const values = { id, from, to, text, secret: sealedSecret === null ? '' : await this.open(sealedSecret) };
    const headers: Record<string, string> = body === null ? {} : { 'content-type': typeOf(body) };
    for (const line of provider.headers) {
      const colon = line.indexOf(':');
      headers[line.slice(0, colon).toLowerCase()] = filled(line.slice(colon + 1).trim(), values, 'plain');
    }
    const target = await resolveTarget(filled(url, values, 'url'), this.config.webhookNetworks);
    const sent = body === null ? null : filled(body, values, writingOf(headers['content-type'] ?? ''));
    const { status } = await post(target, headers, sent);
    if (status < 200 || status >= 300) throw new Error(`The provider answered ${status}.`);
  }

  private async open(sealed: string): Promise<string> {
    const secret = await this.seal.open(sealed);
    if (secret === null) throw new Error('The secret was sealed with another key. Enter it again.');
    return secret;
  }
}
