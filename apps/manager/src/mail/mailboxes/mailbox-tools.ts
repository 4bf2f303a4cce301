import { Injectable } from '@nestjs/common';
import { type LoginBlocksAnswer, loginBlocksAnswer, mailboxUsageAnswer } from '#libs/contracts';
import { DomainError, OwnerConflict, SERVER_UNAVAILABLE } from '#libs/errors';
import { type ChangeResult, ChangesService } from '../../changes/changes.service.js';
import { recordMailboxErasure } from '../../databases/model/webmail-erasures.js';
import { CommandOutbox } from '../../fleet/commands/command-outbox.js';
import type { ReportingNode } from '../../fleet/node-reports/reports.js';
import type { Actor } from '../../platform/actor/actor.js';
import { lockUntilCommit } from '../../platform/database/advisory-locks.js';
import { Transactor } from '../../platform/database/transactor.js';
import { assertNoMailImport, assertSiteIsIdle } from '../../site-imports/model/open-imports.js';
import { assertNotStoppedByOperator } from '../../sites/core/granted-change.js';
import { SitesService } from '../../sites/core/sites.service.js';
import type { SiteEntity } from '../../sites/model/site.entity.js';
import { generationOf } from '../model/mailbox-generations.js';
import { lacksGenerations } from '../model/outdated-agents.js';
import { readMailObjects } from '../model/site-mail.js';
import { MailTools } from '../service/mail-tools.js';
import { MailConditions } from '../status/mail-conditions.js';
import type { EraseMailbox, MailboxUsagesView, MailboxUsageView } from './mailbox-tools.dto.js';

const tooOld = ({ name }: ReportingNode): DomainError =>
  new DomainError('conflict', `The agent on ${name} is too old for this.`, {
    hint: 'Update that agent.',
    forOwner: SERVER_UNAVAILABLE,
  });

/** Has the node that serves mail measure and erase mailboxes, and list and lift the blocks of logins. */
@Injectable()
export class MailboxTools {
  constructor(
    private readonly conditions: MailConditions,
    private readonly tools: MailTools,
    private readonly sites: SitesService,
    private readonly changes: ChangesService,
    private readonly outbox: CommandOutbox,
    private readonly transactor: Transactor,
  ) {}

  async listBlocks(actor: Actor): Promise<LoginBlocksAnswer> {
    const question = { type: 'mail.list-blocks', payload: {}, title: 'List the blocked mail logins' } as const;
    return loginBlocksAnswer.parse(await this.tools.ask(actor, await this.conditions.requireHolder(), question));
  }

  async liftBlock(actor: Actor, address: string): Promise<void> {
    const question = { type: 'mail.lift-block', payload: { address }, title: `Let ${address} log in to mail` } as const;
    await this.tools.ask(actor, await this.conditions.requireHolder(), question);
  }

  async measure(actor: Actor, siteId: string): Promise<MailboxUsagesView> {
    const { name: site } = await this.sites.getUnarchived(siteId);
    const title = `Measure the mailboxes of ${site}`;
    const question = { type: 'mail.measure-mailboxes', payload: { siteId }, title } as const;
    const answer = mailboxUsageAnswer.parse(
      await this.tools.ask(actor, await this.conditions.requireHolder(), question),
    );
    const rows = new Map<string, MailboxUsageView>();
    for (const { generation = 1, ...usage } of answer.mailboxes)
      rows.set(`${usage.address} ${generation}`, { ...usage, generation, quotaMegabytes: null });
    for (const mailbox of (await readMailObjects(this.transactor.reader, 'mailbox', [siteId]))(siteId)) {
      const [address, generation] = [mailbox.name, generationOf(mailbox)];
      const { usedBytes = 0, messageCount = 0 } = rows.get(`${address} ${generation}`) ?? {};
      rows.set(`${address} ${generation}`, {
        address,
        generation,
        usedBytes,
        messageCount,
        quotaMegabytes: mailbox.spec.quotaMegabytes,
      });
    }
    const mailboxes = [...rows.values()].sort(
      (a, b) => a.address.localeCompare(b.address) || a.generation - b.generation,
    );
    return { mailboxes };
  }

  async erase(actor: Actor, siteId: string, { address, generation }: EraseMailbox): Promise<ChangeResult<SiteEntity>> {
    const site = await this.sites.getUnarchived(siteId);
    if (site.state === 'suspended') assertNotStoppedByOperator(actor, site, 'erase its mail');
    const node = await this.conditions.requireHolder();
    const isOld = lacksGenerations(node);
    if (isOld && (generation ?? 1) > 1) throw tooOld(node);
    const payload = { siteId, address, ...(generation !== undefined && !isOld && { generation }) };
    const [action, title] = ['site.erase-mail', `Erase the messages and contacts of ${address}`];
    const subject = { type: 'site', id: siteId, name: site.name };
    const result = await this.changes.applyAll({
      actor,
      action,
      title,
      dryRun: false,
      subject,
      prepare: async (tx) => {
        await lockUntilCommit(tx, 'hosting');
        await assertSiteIsIdle(tx, site);
        await assertNoMailImport(tx, site);
        const present = (await readMailObjects(tx, 'mailbox', [siteId]))(siteId).find(({ name }) => name === address);
        if (present !== undefined && [undefined, generationOf(present)].includes(payload.generation))
          throw new OwnerConflict(`The mailbox ${address} still exists.`, {
            hint: 'Remove it first, or name an earlier generation.',
          });
      },
      changes: [
        {
          action,
          work: async (tx) => {
            await recordMailboxErasure(tx, payload);
            return { subject, before: null, after: { address, generation }, object: site };
          },
        },
      ],
      announce: async (tx, operationId) => {
        const target = { machineId: node.id, machineName: node.name, operationId };
        const step = { name: `erase:${node.name}`, title };
        await this.outbox.add(tx, { ...target, step, type: 'mail.erase-mailbox', payload });
        return 1;
      },
    });
    return { ...result, object: site };
  }
}
