import { Injectable } from '@nestjs/common';
import { type ImapFetch, MAIL_PORTS } from '#libs/contracts';
import { DomainError } from '#libs/errors';
import { type ChangeResult, ChangesService } from '../../changes/changes.service.js';
import { KindServices } from '../../changes/kinds/kind-services.js';
import { CommandOutbox } from '../../fleet/commands/command-outbox.js';
import { readMailObjects } from '../../mail/model/site-mail.js';
import { Mailboxes } from '../../mail/objects/mailboxes.service.js';
import type { Actor } from '../../platform/actor/actor.js';
import { namesIn } from '../../platform/common/names-in.js';
import { OperationsService } from '../../records/operations/operations.service.js';
import { SitesService } from '../../sites/core/sites.service.js';
import type { SiteEntity } from '../../sites/model/site.entity.js';
import { applyImport } from '../cpanel/apply-import.js';
import { assertSiteIsIdle } from '../model/open-imports.js';
import type { FetchMail } from './imap-imports.dto.js';
import { readLoginList } from './login-list.js';
import { MailConditions } from '../../mail/status/mail-conditions.js';

/** Has the node that serves mail copy the messages of other IMAP accounts into mailboxes of a site. */
@Injectable()
export class ImapImports {
  constructor(
    private readonly sites: SitesService,
    private readonly conditions: MailConditions,
    private readonly mailboxes: Mailboxes,
    private readonly changes: ChangesService,
    private readonly operations: OperationsService,
    private readonly outbox: CommandOutbox,
    private readonly services: KindServices,
  ) {}

  async begin(actor: Actor, siteId: string, input: FetchMail): Promise<ChangeResult<SiteEntity>> {
    const { host, encryption = 'tls', addsMailboxes = false, layout = 'dots' } = input;
    const site = await this.sites.getUnarchived(siteId);
    const logins = readLoginList(input.list);
    const present = (await readMailObjects(this.services.transactor.reader, 'mailbox', [siteId]))(siteId);
    const missing = [...new Map(logins.map(({ address, password }) => [address, password]))]
      .map(([name, password]) => ({ name, spec: { password, layout } }))
      .filter(({ name }) => !present.some((mailbox) => mailbox.name === name));
    if (missing.length > 0 && !addsMailboxes)
      throw new DomainError('conflict', `The site ${site.name} has no mailbox for ${namesIn(missing)}.`, {
        hint: 'Add the mailboxes first, or have them added with their former passwords (--add).',
      });
    const node = await this.conditions.requireHolder();
    const payload: ImapFetch = {
      siteId,
      host,
      port: input.port ?? (encryption === 'tls' ? MAIL_PORTS.imaps : MAIL_PORTS.imap),
      encryption,
      caPem: input.caCertificate ?? null,
      skippedFolders: input.skippedFolders ?? [],
      addresses: logins.map(({ address }) => address),
      // The user names are secret, too, because a stray delimiter in the list makes a part of the password one.
      credentials: await this.services.encryptSecret(
        JSON.stringify(logins.map(({ user, password }) => ({ user, password }))),
      ),
    };
    return applyImport(
      { changes: this.changes, operations: this.operations, outbox: this.outbox },
      {
        actor,
        action: 'site.fetch-mail',
        title: `Fetch mail from ${host} into ${site.name}`.slice(0, 200),
        site,
        node,
        changes: missing.map((mailbox) =>
          this.mailboxes.creation(actor, { site: siteId, ...mailbox }, { dryRun: false }),
        ),
        notes: missing.map(({ name }) => `The mailbox ${name} was added with the password from the list.`),
        audited: { host, mailboxCount: logins.length },
        check: (tx) => assertSiteIsIdle(tx, site),
        command: { type: 'mail.fetch-imap', payload, title: `Copy the messages on ${node.name}` },
      },
    );
  }
}
