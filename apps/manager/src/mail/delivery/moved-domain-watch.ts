import { isDeepStrictEqual } from 'node:util';
import { Injectable } from '@nestjs/common';
import { findMovedDomains } from '#libs/mail';
import { MachineStatePublisher } from '../../fleet/machine-documents/machine-state-publisher.js';
import { SYSTEM } from '../../platform/actor/system-actor.js';
import { BackgroundLoop } from '../../platform/common/background-loop.js';
import { lockUntilCommit } from '../../platform/database/advisory-locks.js';
import { Transactor } from '../../platform/database/transactor.js';
import { OperationsService } from '../../records/operations/operations.service.js';
import { readMailService, readPublicMailAddress } from '../model/mail-service.entity.js';
import { readMovedDomains, writeMovedDomains } from '../model/moved-domains.js';
import { readAcceptingDomains } from '../model/site-mail.js';
import { createPublicResolver } from './mail-resolver.js';

const EVERY_MS = 300_000;

/**
 * Notices when the MX records of a mail domain lead to another provider. Mail from the cluster then follows them.
 * Otherwise it would stay in mailboxes that nobody reads, or that belong to the domain's former holder.
 */
@Injectable()
export class MovedDomainWatch extends BackgroundLoop {
  private readonly shutdown = new AbortController();

  constructor(
    private readonly transactor: Transactor,
    private readonly publisher: MachineStatePublisher,
    private readonly operations: OperationsService,
  ) {
    super(EVERY_MS, EVERY_MS, 'Checking the MX records of the mail domains is delayed');
  }

  override onApplicationShutdown(): Promise<void> {
    this.shutdown.abort();
    return super.onApplicationShutdown();
  }

  async work(): Promise<void> {
    const { reader } = this.transactor;
    const service = (await readMailService(reader))?.spec;
    if (service === undefined) {
      this.sleepUntilChanged(['mail_service']);
      return;
    }
    const formerlyMoved = await readMovedDomains(reader);
    const moved = await findMovedDomains(await createPublicResolver(reader), {
      domains: await readAcceptingDomains(reader),
      formerlyMoved,
      hostName: service.hostName,
      addresses: [service.address, await readPublicMailAddress(reader, service)],
      signal: this.shutdown.signal,
    });
    if (isDeepStrictEqual(moved, formerlyMoved)) return;
    await this.transactor.run(async (tx) => {
      await lockUntilCommit(tx, 'hosting');
      await writeMovedDomains(tx, moved);
      const title = 'Follow the MX records of mail domains';
      const { id } = await this.operations.create(tx, { kind: 'node.follow', title, actor: SYSTEM, steps: [] });
      await this.publisher.publish(tx, id, 'later');
    });
  }
}
