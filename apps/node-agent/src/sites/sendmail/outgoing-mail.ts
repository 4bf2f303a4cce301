import { MAX_NAMED_MAIL_SITES, type ObservedPhp, type ServedMailRelay, type ServedSite } from '#libs/contracts';
import { renderSubmitterTable, SENDMAIL_SCRIPT, type SitePort, type WebPrograms } from '#libs/host';
import { mailDirectoryOf, sendmailCommandOf, type WebPlaces } from '#libs/sites';
import type { Failure } from '../../machine-state/part.js';
import type { Clock } from '../../shared/clock.js';
import { oneLine } from '../../shared/one-line.js';
import { phpLogDirectoryOf } from '../php/php-pools.js';
import { limitsOf } from '../php/resource-limits.js';
import { until } from '../../shared/until.js';
import type { WebServers } from '../web-servers.js';

const LACK_OF_MSMTP = 'msmtp is not installed: apt install msmtp';
const START_SECONDS = 10;
const LATE_MS = 3_600_000;
/** The PHP of cron jobs reads the `.ini` files in the mail directory. */
const CRON_INI = 'sendmail.ini';

/** Lets the sites send mail through the cluster's relay. Without a relay, it changes nothing on the node. */
export class OutgoingMail {
  private readonly directory: string;
  private state: 'off' | 'on' | 'lacking-msmtp' = 'off';
  private relayFailure = '';
  /** The sites with waiting mail, and when their oldest message came. Held mail is never late. */
  private spools: readonly { user: string; count: number; sinceMs: number }[] = [];
  private undeliveredMails: ObservedPhp['undeliveredMails'];

  constructor(
    private readonly servers: WebServers,
    private readonly port: SitePort,
    private readonly places: WebPlaces,
    private readonly clock: Clock,
  ) {
    this.directory = mailDirectoryOf(places);
  }

  async apply(
    relay: ServedMailRelay | undefined,
    served: readonly ServedSite[],
    programs: WebPrograms,
  ): Promise<readonly Failure[]> {
    const { servers, port, places, directory } = this;
    if (relay === undefined) {
      this.state = 'off';
      if (!(await port.entries(directory)).has(CRON_INI)) return [];
      await servers.submitter.end();
      await servers.submitter.remove();
      await port.remove(`${directory}/${CRON_INI}`);
      return [];
    }
    this.state = programs.hasMsmtp === true ? 'on' : 'lacking-msmtp';
    await port.makeFolder(directory);
    await port.share(`${directory}/sendmail.pl`, SENDMAIL_SCRIPT);
    await port.share(`${directory}/${CRON_INI}`, `sendmail_path = "${sendmailCommandOf(places)}"\n`);
    const sites = served.map((site) => ({ ...site, mailsPerHour: limitsOf(site).mailsPerHour }));
    const settings = {
      directory,
      logDirectory: phpLogDirectoryOf(places),
      spoolDirectory: `${places.state}/mail-spool`,
      smtpPort: places.smtpPort,
    };
    await servers.submitter.configure(renderSubmitterTable(settings, relay, sites));
    const failures = await servers.submitter.start();
    if (failures.length === 0)
      await until(async () => (await port.entries(directory)).has('submit.sock'), START_SECONDS, this.clock);
    return failures;
  }

  async sample(): Promise<void> {
    const read = async (name: string): Promise<string> =>
      this.state === 'off' ? '' : (await this.port.readLog(`${this.directory}/${name}`, 0)).text;
    this.relayFailure = await read('failure');
    this.spools = [...(await read('waiting')).matchAll(/^(\S+) (\d+) (\d+|held)$/gm)].map(
      ([, user = '', count, since]) => ({
        user,
        count: Number(count),
        sinceMs: since === 'held' ? Infinity : Number(since) * 1000,
      }),
    );
    const rows = [...(await read('undelivered')).matchAll(/^(\S+) (\d+)$/gm)];
    const total = rows.reduce((sum, row) => sum + Number(row[2]), 0);
    const users = rows.slice(0, MAX_NAMED_MAIL_SITES).map(([, user = '']) => user);
    this.undeliveredMails = total === 0 ? undefined : { count: total, users };
  }

  report(): Pick<ObservedPhp, 'mailProblem' | 'waitingMails' | 'undeliveredMails'> {
    if (this.state === 'off') return {};
    const mailProblem = oneLine(this.describeProblem(), 300);
    const waitingMails = this.spools.reduce((sum, { count }) => sum + count, 0);
    const { undeliveredMails } = this;
    return {
      ...(mailProblem !== '' && { mailProblem }),
      ...(waitingMails > 0 && { waitingMails }),
      ...(undeliveredMails && { undeliveredMails }),
    };
  }

  /** Why mail cannot be sent, going by the last attempt. Empty if nothing is known to be wrong. */
  private describeProblem(): string {
    if (this.state === 'lacking-msmtp') return LACK_OF_MSMTP;
    if (this.relayFailure !== '') return this.relayFailure;
    const late = this.spools.filter(({ sinceMs }) => this.clock.now().getTime() - sinceMs > LATE_MS);
    const names = late.slice(0, MAX_NAMED_MAIL_SITES).map(({ user }) => user);
    return late.length === 0 ? '' : `mail has been deferred for over an hour; see the PHP log of ${names.join(', ')}`;
  }
}
