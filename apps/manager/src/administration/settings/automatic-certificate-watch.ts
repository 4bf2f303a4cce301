import { Injectable } from '@nestjs/common';
import { BackgroundLoop } from '../../platform/common/background-loop.js';
import { ListenerSettingsWriter } from './listener-settings-writer.js';
import { ManagerSettingsRepository } from './manager-settings.repository.js';

const INTERVAL_MS = 5000;

/** Passes the panel's automatic certificate to the listeners. It polls, because an undo can remove the domain, too. */
@Injectable()
export class AutomaticCertificateWatch extends BackgroundLoop {
  private hadCertificate = false;

  constructor(
    private readonly settings: ManagerSettingsRepository,
    private readonly writer: ListenerSettingsWriter,
  ) {
    super(INTERVAL_MS);
  }

  protected async work(): Promise<void> {
    const hasCertificate = (await this.settings.readAutomaticCertificate()) !== null;
    if (hasCertificate || this.hadCertificate) await this.writer.syncFile();
    this.hadCertificate = hasCertificate;
    if (!hasCertificate) this.sleepUntilChanged(['automatic_certificate', 'service_domain']);
  }
}
