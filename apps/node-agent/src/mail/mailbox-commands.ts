import { MAIL_ANSWER_MAX } from '#libs/contracts';
import { DomainError, OwnerConflict, SERVER_UNAVAILABLE } from '#libs/errors';
import { mailboxHomeOf, type MailSite } from '#libs/mail';
import type { CommandContext, CommandHandlers } from '../commands/command-handlers.js';
import type { Clock } from '../shared/clock.js';
import { CommandInterrupted } from '../shared/command-errors.js';
import { asSiteUser } from '../shared/site-user.js';
import { until } from '../shared/until.js';
import type { MailPart } from './mail.part.js';

/** The command can overtake the document that removes the mailbox. */
const REMOVAL_SECONDS = 120;
/** What the first generation of an address has in its directory, which also contains the later ones. */
const FIRST_GENERATION = ['Maildir', 'imported', 'sieve', '.dovecot.lda-dupes'];

/** The commands about mailboxes and their logins. */
export function mailboxCommands(part: MailPart, clock: Clock) {
  const requireSite = (siteId: string): MailSite => {
    const site = part.findSite(siteId);
    if (site?.isOnHold === false) return site;
    throw new DomainError('conflict', 'The site is being moved, or this node cannot use its store. Try again later.', {
      forOwner: SERVER_UNAVAILABLE,
    });
  };
  return {
    'mail.list-blocks': async (_payload) => {
      const brake = part.configuration.requireBrake();
      await brake.check();
      const blocks = brake.listBlocks().map(({ source, remainingMs }) => {
        const [address = '', account = null] = source.split('/');
        const until = new Date(clock.now().getTime() + remainingMs).toISOString();
        return { address, account: account?.slice(0, 254) ?? null, until };
      });
      return { blocks: blocks.slice(-MAIL_ANSWER_MAX) };
    },
    'mail.lift-block': async ({ address }) => {
      await part.configuration.requireBrake().lift(address);
      return {};
    },
    'mail.measure-mailboxes': async ({ siteId }) => ({ mailboxes: await part.usage.measureSite(requireSite(siteId)) }),
    'mail.erase-mailbox': async ({ siteId, address, generation }, context?: CommandContext) => {
      const wasInterrupted = context?.wasInterrupted;
      const isRemoved = (): boolean =>
        part.configuration.plan !== null && !part.hasMailbox(siteId, address, generation);
      if (!(await until(() => Promise.resolve(isRemoved()), REMOVAL_SECONDS, clock)))
        throw wasInterrupted === true
          ? new CommandInterrupted('erasure', `The mailbox ${address} is in use again, and may lack some messages.`)
          : new OwnerConflict(`The mailbox ${address} is still in use, so its messages were kept.`);
      // A node that has just started may not have the site's store yet.
      if (wasInterrupted === true)
        await until(() => Promise.resolve(part.findSite(siteId)?.isOnHold === false), REMOVAL_SECONDS, clock);
      const site = requireSite(siteId);
      const home = mailboxHomeOf(site.directory, address, generation);
      const paths = generation === 1 ? FIRST_GENERATION.map((name) => `${home}/${name}`) : [home];
      await part.jobs.run({ kind: 'erase', siteId, addresses: [address] }, () =>
        asSiteUser(site.uid)('/usr/bin/rm', ['-rf', '--', ...paths]),
      );
      return {};
    },
  } satisfies Partial<CommandHandlers>;
}
