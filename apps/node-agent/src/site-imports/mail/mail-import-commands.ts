import { stat } from 'node:fs/promises';
import type { CommandPayload, ImapFetch } from '#libs/contracts';
import { DomainError, messageOf } from '#libs/errors';
import type { MailSite } from '#libs/mail';
import type { CommandContext, CommandHandlers } from '../../commands/command-handlers.js';
import type { MailPart } from '../../mail/mail.part.js';
import type { Clock } from '../../shared/clock.js';
import { CommandFailed } from '../../shared/command-errors.js';
import type { ImportDirectory } from '../../shared/import-directory.js';
import { until } from '../../shared/until.js';
import { explaining } from '../files/site-imports.js';
import { examineCpanelMail } from './cpanel-mailboxes.js';
import { importCpanelMessages } from './cpanel-messages.js';
import { fetchMailboxes } from './imap-fetch.js';
import { MaildirStaging } from './maildir-staging.js';

/** A command can overtake the document that adds its site or its mailboxes, and a busy node needs time to apply that. */
const DOCUMENT_SECONDS = 300;

export type MailImportPart = Pick<MailPart, 'findSite' | 'hasMailbox' | 'configuration' | 'jobs'>;

export function mailImportCommands(part: MailImportPart, imports: ImportDirectory, clock: Clock) {
  const busySiteIds = new Set<string>();

  const findWritableSite = async (siteId: string): Promise<MailSite | null> => {
    const site = part.findSite(siteId);
    return site?.isOnHold === false && (await stat(site.directory).catch(() => null)) !== null ? site : null;
  };

  async function withStaging<T>(
    siteId: string,
    generations: Readonly<Record<string, number>>,
    work: (site: MailSite, staging: MaildirStaging, assertWritable: () => void) => Promise<T>,
  ): Promise<T> {
    await until(async () => (await findWritableSite(siteId)) !== null, DOCUMENT_SECONDS, clock);
    const site = await findWritableSite(siteId);
    if (site === null)
      throw new DomainError('conflict', 'The site is being moved, or this node cannot use its store. Try again later.');
    if (busySiteIds.has(siteId)) throw new DomainError('conflict', 'Mail is already being copied into this site.');
    const assertWritable = (): void => {
      const now = part.findSite(siteId);
      if (now?.directory !== site.directory || now.isOnHold)
        throw new DomainError('conflict', 'The site was moved, or lost its store, while its mail was being copied.');
    };
    const staging = new MaildirStaging(site, generations);
    busySiteIds.add(siteId);
    try {
      await staging.clear();
      const result = await work(site, staging, assertWritable);
      assertWritable();
      return result;
    } catch (error) {
      // This is no refusal, because some messages may have been added.
      const hint = error instanceof DomainError && error.hint !== undefined ? ` ${error.hint}` : '';
      throw new CommandFailed('import-failed', messageOf(error) + hint, null);
    } finally {
      await staging.clear().catch(() => undefined);
      busySiteIds.delete(siteId);
    }
  }

  function importBackup(order: CommandPayload<'mail.import-cpanel'>): ReturnType<typeof importCpanelMessages> {
    const { generations = {} } = order;
    const isServed = (address: string): boolean => part.hasMailbox(order.siteId, address, generations[address] ?? 1);
    // A mailbox that is missing now has not been removed: the document that adds it is still on its way.
    const served = order.addresses.filter(isServed);
    return withStaging(order.siteId, generations, (site, staging, assertWritable) =>
      importCpanelMessages(imports, order, site, staging, async () => {
        assertWritable();
        for (const address of served) if (!isServed(address)) await staging.discard(address);
      }),
    );
  }

  async function fetchFromServer(order: ImapFetch, context: CommandContext): Promise<{ messageCount: number }> {
    const { configuration } = part;
    const findMissing = () => order.addresses.find((address) => !part.hasMailbox(order.siteId, address));
    await until(() => Promise.resolve(findMissing() === undefined), DOCUMENT_SECONDS, clock);
    const missing = findMissing();
    if (missing !== undefined) throw new DomainError('conflict', `This node does not serve ${missing}.`);
    const wanted = (configuration.plan?.mailboxes ?? []).filter(({ address }) => order.addresses.includes(address));
    const generations = Object.fromEntries(wanted.map(({ address, generation = 1 }) => [address, generation]));
    return withStaging(order.siteId, generations, async (_site, staging, assertWritable) =>
      fetchMailboxes(order, {
        host: await configuration.describeImapClient(),
        staging,
        assertWritable: (address) => {
          assertWritable();
          if (!part.hasMailbox(order.siteId, address, generations[address]))
            throw new DomainError('conflict', 'The mailbox was removed while its mail was being copied.');
        },
        layoutOf: (address) => configuration.plan?.mailboxes.find((one) => one.address === address)?.layout,
        report: (percent, line) => context.progress(percent, line),
      }),
    );
  }

  const runImport = <T>({ siteId, addresses }: Pick<ImapFetch, 'siteId' | 'addresses'>, work: () => Promise<T>) =>
    part.jobs.run({ kind: 'import', siteId, addresses }, work);

  return {
    'mail.examine-cpanel': (question) => explaining(() => examineCpanelMail(imports, question)),
    'mail.import-cpanel': (order) => runImport(order, () => importBackup(order)),
    'mail.fetch-imap': (order, context) => runImport(order, () => fetchFromServer(order, context)),
  } satisfies Partial<CommandHandlers>;
}
