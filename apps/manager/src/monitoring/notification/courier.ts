import { Inject, Injectable } from '@nestjs/common';
import type { AlarmWays } from '#libs/contracts';
import { deliver, type Notice } from '#libs/notify';
import { MANAGER_CONFIG, type ManagerConfig } from '../../platform/config/manager-config.js';
import { SEALED } from '../../platform/secrets/seal-mark.js';
import { SecretCipher } from '../../platform/secrets/secret-cipher.js';
import type { MailServer, NotificationEntity } from './notification.entity.js';
import { Rehearsal } from '../../platform/database/rehearsal.js';

/** Everything needed to send notifications. */
export interface Reach {
  readonly settings: NotificationEntity;
  readonly cluster: string;
  readonly mail: MailServer | null;
  /** False if the cluster has no SMS gateway and the external provider sends all SMS. */
  readonly usesGateways: boolean;
}

function mailWayOf({ host, port, from, tls, ca, login }: MailServer): AlarmWays['mail'] {
  return {
    host,
    port,
    from,
    ...(tls === undefined ? {} : { tls }),
    ...(ca === undefined ? {} : { ca }),
    ...(login === undefined ? {} : { login: { userName: login.userName, password: SEALED + login.sealedPassword } }),
  };
}

/** Sends notices over the channels that need neither the database nor another node. */
@Injectable()
export class Courier {
  constructor(
    private readonly cipher: SecretCipher,
    @Inject(MANAGER_CONFIG) private readonly config: ManagerConfig,
    private readonly rehearsal: Rehearsal,
  ) {}

  /** Returns null on success, otherwise the reason for the failure. */
  async deliver(notice: Notice, reach: Reach): Promise<string | null> {
    return (
      this.rehearsal.explainRefusal('send notifications') ??
      deliver(notice, this.waysOf(reach), (sealed) => this.open(sealed))
    );
  }

  /** Returns the channel settings. Their secrets are still encrypted. */
  waysOf({ settings: { provider, snmp, sender }, mail }: Reach): AlarmWays {
    return {
      mail: mail && mailWayOf(mail),
      provider: provider && {
        url: provider.url,
        body: provider.body,
        headers: provider.headers,
        sender,
        secret: provider.sealedSecret === null ? null : SEALED + provider.sealedSecret,
        networks: this.config.webhookNetworks,
      },
      snmp: snmp && {
        receivers: snmp.receivers,
        inform: snmp.inform,
        oid: snmp.oid,
        community: SEALED + snmp.sealedCommunity,
      },
    };
  }

  private async open(sealed: string): Promise<string> {
    const secret = await this.cipher.decrypt(sealed.slice(SEALED.length));
    if (secret === null) throw new Error('The secret was encrypted with a different key. Enter it again.');
    return secret;
  }
}
