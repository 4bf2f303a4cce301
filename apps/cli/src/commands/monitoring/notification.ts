import { Option, type Command } from 'commander';
import { unwrap, type Schemas } from '#libs/api-client';
import { asChange, changeQuery, idempotent, reportSaved, type ChangeOptions } from '../../change.js';
import type { SessionOf } from '../../session.js';
import { UsageError } from '../../exit-codes.js';
import { commaList } from '../../options.js';
import type { Column } from '../../output/table.js';
import type { Prompt } from '../../prompt.js';
import { addSchedule, addChannels } from './notification-channels.js';
import { addMailOptions, type MailOptions, readMailOptions } from './notification-mail.js';

const RESULT_COLUMNS: readonly Column<Schemas['NotifiedView']>[] = [
  { heading: 'TO', cell: ({ to }) => to },
  { heading: 'SUCCEEDED', cell: ({ ok }) => ok },
  { heading: 'DETAIL', cell: ({ detail }) => detail },
  { heading: 'CHANNEL', cell: ({ way }) => way },
];

interface NotifyOptions extends ChangeOptions, MailOptions {
  readonly emails?: string[];
  readonly phones?: string[];
  readonly sender?: string;
  readonly minSeverity?: 'warning' | 'error';
  readonly panelUrl?: string;
  readonly enable?: boolean;
  readonly disable?: boolean;
}

/** Adds `alarms notification`, which configures who is notified of alarms, how and when. */
export function addNotification(alarms: Command, sessionOf: SessionOf, prompt: Prompt): void {
  const noun = alarms.command('notification').description('configure alarm notifications by email, SMS and SNMP');
  const save = async (command: Command, spec: Schemas['NotificationSpecPatch']): Promise<void> => {
    const options = command.opts<ChangeOptions>();
    const session = sessionOf(command);
    const { etag } = unwrap(await session.api.GET('/api/v1/alarms/notification'));
    const params = { header: { 'If-Match': etag }, query: changeQuery(options) };
    const answer = await session.api.PATCH('/api/v1/alarms/notification', { params, body: { spec } });
    reportSaved(session, unwrap(answer).body, options, 'the notification settings');
  };

  noun
    .command('show')
    .description('show the notification settings')
    .action(async (_options: unknown, command: Command) => {
      const session = sessionOf(command);
      session.printer.show(unwrap(await session.api.GET('/api/v1/alarms/notification')).body);
    });

  const update = asChange(noun.command('update'))
    .description('change the notification settings; omitted settings are kept')
    .option('--emails <addresses>', 'email recipients, comma-separated', commaList)
    .option('--phones <numbers>', 'SMS recipients, comma-separated', commaList)
    .option('--sender <text>', 'sender ID of the SMS')
    .addOption(
      new Option('--min-severity <severity>', 'notify only of alarms with at least this severity').choices([
        'warning',
        'error',
      ]),
    );
  addMailOptions(update)
    .option(
      '--panel-url <url>',
      'address of the panel for the link in emails; "none" uses the IP address of the manager',
    )
    .option('--enable', 'turn notifications on')
    .option('--disable', 'turn notifications off, but keep the recipients')
    .action(async (options: NotifyOptions, command: Command) => {
      const mail = await readMailOptions(options, prompt);
      const spec = { ...specOf(options), ...(mail === undefined ? {} : { mail }) };
      if (Object.keys(spec).length === 0)
        throw new UsageError('Specify at least one setting to change, such as --phones NUMBER --enable.');
      await save(command, spec);
    });

  addChannels(noun, save, prompt);
  addSchedule(noun, save);

  noun
    .command('test')
    .description('send a test notification to all recipients and show the results')
    .addOption(new Option('--channel <channel>', 'test only this channel').choices(['sms', 'mail', 'provider', 'snmp']))
    .action(async ({ channel: way }: { channel?: Schemas['NotifiedView']['way'] }, command: Command) => {
      const session = sessionOf(command);
      const params = { header: idempotent(), query: way === undefined ? {} : { way } };
      session.printer.list(
        unwrap(await session.api.POST('/api/v1/alarms/notification/test', { params })).body,
        RESULT_COLUMNS,
      );
    });
}

function specOf(options: NotifyOptions): Schemas['NotificationSpecPatch'] {
  const { emails, phones, sender, minSeverity, panelUrl, enable, disable } = options;
  return {
    ...(emails === undefined ? {} : { emails }),
    ...(phones === undefined ? {} : { phones }),
    ...(sender === undefined ? {} : { sender }),
    ...(minSeverity === undefined ? {} : { leastSeverity: minSeverity }),
    ...(panelUrl === undefined ? {} : { panelUrl: panelUrl === 'none' ? null : panelUrl }),
    ...(enable === true ? { enabled: true } : {}),
    ...(disable === true ? { enabled: false } : {}),
  };
}
