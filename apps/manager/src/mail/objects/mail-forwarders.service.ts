import { Injectable } from '@nestjs/common';
import { KindServices } from '../../changes/kinds/kind-services.js';
import type { MailForwarder } from '../model/site-mail.js';
import { MailStatuses } from './mail-statuses.js';
import { type MailAddressStatusView, mailForwarderApi } from './mail-objects.dto.js';
import { NamedByAddress } from './named-by-address.js';

/** Manages the mail forwarders of sites. */
@Injectable()
export class MailForwarders extends NamedByAddress<MailForwarder> {
  constructor(
    services: KindServices,
    private readonly statuses: MailStatuses,
  ) {
    super(services, mailForwarderApi);
  }

  protected override readStatuses(
    rows: readonly MailForwarder[],
  ): Promise<(row: MailForwarder) => MailAddressStatusView> {
    return this.statuses.readOfAddresses(rows);
  }
}
