import { Option, type Command } from 'commander';
import { unwrap, type Schemas } from '#libs/api-client';
import { asChange, changeQuery, idempotent, settleStored, type ChangeOptions } from '../../change.js';
import type { SessionOf } from '../../cli.js';
import { UsageError } from '../../exit-codes.js';
import { commaList } from '../../options.js';
import type { Column } from '../../output/table.js';
import type { Prompt } from '../../prompt.js';
import { addTimes, addWays } from './notification-ways.js';

const TOLD: readonly Column<Schemas['NotifiedView']>[] = [
  { heading: 'TO', cell: ({ to }) => to },
  { heading: 'WORKED', cell: ({ ok }) => ok },
  { heading: 'HOW', cell: ({ detail }) => detail },
  { heading: 'WAY', cell: ({ way }) => way },
];

interface NotifyOptions extends ChangeOptions {
  readonly emails?: string[];
  readonly phones?: string[];
  readonly sender?: string;
  readonly least?: 'warning' | 'error';
  readonly mailServer?: string;
  readonly mailFrom?: string;
  readonly enable?: boolean;
  readonly disable?: boolean;
}

/** `alarms notification`: who is told of alarms, how and when. */
export function addNotification(alarms: Command, sessionOf: SessionOf, prompt: Prompt): void {
  const noun = alarms.command('notification').description('who is told of alarms by mail, SMS and SNMP');
  const save = async (command: Command, spec: Schemas['NotificationSpecPatch']): Promise<void> => {
    const options = command.opts<ChangeOptions>();
    const session = sessionOf(command);
    const { etag } = unwrap(await session.api.GET('/api/v1/alarms/notification'));
    const params = { header: { 'If-Match': etag }, query: changeQuery(options) };
    const answer = await session.api.PATCH('/api/v1/alarms/notification', { params, body: { spec } });
    settleStored(session, unwrap(answer).body, options);
  };

  noun
    .command('show')
    .description('show who is told')
    .action(async (_options: unknown, command: Command) => {
      const session = sessionOf(command);
      session.printer.object(unwrap(await session.api.GET('/api/v1/alarms/notification')).body);
    });

  asChange(noun.command('update'))
    .description('change who is told, and nothing else; what is not named stays')
    .option('--emails <addresses>', 'who gets a mail (commas between them)', commaList)
    .option('--phones <numbers>', 'who gets an SMS (commas between them)', commaList)
    .option('--sender <text>', 'what phones show as the sender')
    .addOption(new Option('--least <severity>', 'error: only of what cannot wait').choices(['warning', 'error']))
    .option('--mail-server <host:port>', 'through which mails go; that of the SMS settings when never named')
    .option('--mail-from <address>', 'the sender that mails have')
    .option('--enable', 'tell them')
    .option('--disable', 'tell nobody; who it would be is kept')
    .action(async (options: NotifyOptions, command: Command) => {
      const spec = specOf(options);
      if (Object.keys(spec).length === 0)
        throw new UsageError('Say what shall change, such as --phones NUMBER --enable.');
      await save(command, spec);
    });

  addWays(noun, save, prompt);
  addTimes(noun, save);

  noun
    .command('test')
    .description('tell everybody now that this is a test, and say how that went')
    .addOption(new Option('--way <way>', 'only this way').choices(['sms', 'mail', 'provider', 'snmp']))
    .action(async ({ way }: Partial<Pick<Schemas['NotifiedView'], 'way'>>, command: Command) => {
      const session = sessionOf(command);
      const params = { header: idempotent(), query: way === undefined ? {} : { way } };
      session.printer.list(unwrap(await session.api.POST('/api/v1/alarms/notification/test', { params })).body, TOLD);
    });
}

function specOf(options: NotifyOptions): Schemas['NotificationSpecPatch'] {
  const { emails, phones, sender, least, mailServer, mailFrom, enable, disable } = options;
  if ((mailServer === undefined) !== (mailFrom === undefined)) {
    throw new UsageError('--mail-server and --mail-from belong together.');
  }
  return {
    ...(emails === undefined ? {} : { emails }),
    ...(phones === undefined ? {} : { phones }),
    ...(sender === undefined ? {} : { sender }),
    ...(least === undefined ? {} : { leastSeverity: least }),
    ...(mailServer === undefined || mailFrom === undefined
      ? {}
      : { mail: { ...serverIn(mailServer), from: mailFrom } }),
    ...(enable === true ? { enabled: true } : {}),
    ...(disable === true ? { enabled: false } : {}),
  };
}

function serverIn(text: string): { host: string; port?: number } {
  const [, host = text, port] = /^(.+):(\d+)$/.exec(text) ?? [];
  return { host, ...(port === undefined ? {} : { port: Number(port) }) };
}
