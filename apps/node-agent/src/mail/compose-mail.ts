import { MAIL_PORTS } from '#libs/contracts';
import { BackgroundProcesses, type Host, SpawnRunner } from '#libs/host';
import { mailDirectoryOf, WEB_RUN_DIRECTORY } from '#libs/sites';
import { ImportDirectory } from '../site-imports/files/import-directory.js';
import { type MailCommands, mailCommands } from './mail-commands.js';
import { watchMailPorts } from './mail-ports.js';
import { MailPart, type MailPartOptions } from './mail.part.js';

interface MailContext extends Pick<
  MailPartOptions,
  'state' | 'stores' | 'clock' | 'log' | 'random' | 'bootId' | 'onChange'
> {
  readonly host: Host;
  readonly importsDir: string;
}

const PLACES = {
  run: '/run/directorate-mail',
  data: '/var/lib/directorate-mail',
  stores: '/srv/stores',
  sendmail: `${mailDirectoryOf({ run: WEB_RUN_DIRECTORY })}/sendmail.pl`,
};

export function composeMail({ host, importsDir, ...context }: MailContext): { part: MailPart; commands: MailCommands } {
  const options = {
    ...context,
    places: PLACES,
    host: host.sites,
    runner: new SpawnRunner(),
    processes: new BackgroundProcesses(),
    findPortConflict: watchMailPorts(Object.values(MAIL_PORTS), host.sites, context.clock),
  };
  const part = new MailPart(options);
  return { part, commands: mailCommands(part, new ImportDirectory(importsDir), options) };
}
