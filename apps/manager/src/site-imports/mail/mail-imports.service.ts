import { randomBytes } from 'node:crypto';
import { Injectable } from '@nestjs/common';
import { type CommandPayload, type CpanelMail, cpanelMail, mailDomainName } from '#libs/contracts';
import { nounOf } from '#libs/kinds';
import type { Change } from '../../changes/change.js';
import { type ChangeResult, ChangesService } from '../../changes/changes.service.js';
import { CommandOutbox } from '../../fleet/commands/command-outbox.js';
import { SiteObjectEntity } from '../../sites/model/site-object.entity.js';
import type { SiteEntity } from '../../sites/model/site.entity.js';
import { SitesService } from '../../sites/core/sites.service.js';
import type { Actor } from '../../platform/actor/actor.js';
import { Transactor } from '../../platform/database/transactor.js';
import { OperationsService } from '../../records/operations/operations.service.js';
import { MailDomains } from '../../mail/objects/mail-domains.service.js';
import { MailForwarders } from '../../mail/objects/mail-forwarders.service.js';
import { foreseeGenerations } from '../../mail/model/mailbox-generations.js';
import { Mailboxes } from '../../mail/objects/mailboxes.service.js';
import { MailTools } from '../../mail/service/mail-tools.js';
import { MailConditions } from '../../mail/status/mail-conditions.js';
import { applyImport } from '../cpanel/apply-import.js';

/** The node reads the whole backup, which can have many gigabytes. */
const EXAMINE_MS = 30 * 60_000;

/** Imports the mail of a cPanel account into a site, as one change. What the site has is kept, so it can be repeated. */
@Injectable()
export class MailImports {
  constructor(
    private readonly sites: SitesService,
    private readonly conditions: MailConditions,
    private readonly tools: MailTools,
    private readonly domains: MailDomains,
    private readonly mailboxes: Mailboxes,
    private readonly forwarders: MailForwarders,
    private readonly changes: ChangesService,
    private readonly operations: OperationsService,
    private readonly outbox: CommandOutbox,
    private readonly transactor: Transactor,
  ) {}

  /** `warnings` says what was skipped or will work differently. */
  async begin(
    actor: Actor,
    siteId: string,
    source: string,
    options: Pick<CommandPayload<'mail.examine-cpanel'>, 'allowsMdbox'> = {},
  ): Promise<ChangeResult<SiteEntity> & { readonly warnings: readonly string[] }> {
    const site = await this.sites.getUnarchived(siteId);
    const node = await this.conditions.requireHolder();
    const domains = site.domains.filter((domain) => mailDomainName.safeParse(domain).success);
    const question = {
      type: 'mail.examine-cpanel',
      payload: { source, domains, ...options },
      title: `Inspect the mail on ${node.name}`,
      patienceMs: EXAMINE_MS,
    } as const;
    const mail = cpanelMail.parse(await this.tools.ask(actor, node, question));
    const { changes, notes } = await this.plan(actor, siteId, mail);
    const addresses = mail.mailboxes.map(({ address }) => address);
    const generations = await foreseeGenerations(this.transactor.reader, siteId, addresses);
    const payload = { source, siteId, addresses, ...(Object.keys(generations).length > 0 && { generations }) };
    const command = { type: 'mail.import-cpanel', payload, title: `Copy the messages on ${node.name}` } as const;
    const services = { changes: this.changes, operations: this.operations, outbox: this.outbox };
    const result = await applyImport(services, {
      actor,
      action: 'site.import-mail',
      title: `Import the mail of a cPanel account into ${site.name}`,
      site,
      node,
      changes,
      notes,
      audited: { source },
      command: payload.addresses.length === 0 ? null : command,
    });
    return { ...result, warnings: mail.notes };
  }

  private async plan(
    actor: Actor,
    site: string,
    mail: CpanelMail,
  ): Promise<{ changes: Change<unknown>[]; notes: string[] }> {
    const present = await this.transactor.reader.findBy(SiteObjectEntity, { siteId: site });
    const services = { 'mail-domain': this.domains, mailbox: this.mailboxes, 'mail-forwarder': this.forwarders };
    const [changes, notes] = [[] as Change<unknown>[], [...mail.notes]];
    const add = (kind: keyof typeof services, name: string, spec: object): void => {
      if (present.some((one) => one.kind === kind && one.name === name))
        notes.push(`The ${nounOf(kind)} ${name} exists already, and keeps its settings.`);
      else changes.push(services[kind].creation(actor, { site, name, spec }, { dryRun: false }));
    };
    for (const { domain, ...spec } of mail.domains) add('mail-domain', domain, spec);
    for (const { address, passwordHash, quotaMegabytes } of mail.mailboxes)
      add('mailbox', address, {
        password: passwordHash ?? randomBytes(24).toString('hex'),
        quotaMegabytes,
        layout: 'cpanel',
      });
    for (const { address, destinations } of mail.forwarders) add('mail-forwarder', address, { destinations });
    if (mail.domains.length === 0) notes.push("The backup has no mailboxes or forwarders for the site's domains.");
    return { changes, notes };
  }
}
