import { type Command } from 'commander';
import { type Schemas } from '#libs/api-client';
import { kindOf } from '#libs/kinds';
import { type ControlledOptions } from '../../change.js';
import type { SessionOf } from '../../session.js';
import { addKindCommands } from '../../kinds/kind-commands.js';
import { many, omitUnset, wholeNumber } from '../../options.js';
import { type Column } from '../../output/table.js';
import { type IdentityCheckOptions, identityHealthOf } from '../redundancy/identity-checks.js';

type Monitor = Schemas['SmsMonitorView'];

interface MonitorOptions
  extends ControlledOptions, IdentityCheckOptions, Pick<Schemas['SmsMonitorSpec'], 'host' | 'group' | 'sender'> {
  readonly enable?: boolean;
  readonly disable?: boolean;
}

const COLUMNS: readonly Column<Monitor>[] = [
  { heading: 'NAME', cell: ({ name }) => name },
  { heading: 'HOST', cell: ({ spec }) => spec.host },
  { heading: 'CHECKS', cell: ({ spec }) => spec.checks.map(({ kind }) => kind) },
  { heading: 'GROUP', cell: ({ spec }) => spec.group },
  { heading: 'STATE', cell: ({ spec, status }) => (spec.enabled ? status.state : 'disabled') },
  { heading: 'REASON', cell: ({ spec, status }) => (spec.enabled ? status.reason : '') },
];

/** Adds `sms monitors list | show | add | update | remove`. */
export function addSmsMonitors(sms: Command, sessionOf: SessionOf): void {
  const noun = sms
    .command('monitors')
    .description('watch any host, and notify a contact group when it fails and recovers');
  addKindCommands<Monitor, Monitor, MonitorOptions>(noun, sessionOf, {
    kind: kindOf('sms-monitor'),
    columns: COLUMNS,
    flags: {
      declare: (command, verb) => {
        command
          .option('--host <host>', 'host name or IP address')
          .option('--group <name>', 'the contact group to notify')
          .option('--sender <sender>', 'sender ID of the notices')
          .option(
            '--check <kind>',
            'health check: icmp (the default) tcp udp http https smtp imap dns ldap mysql sip …',
          )
          .option('--check-port <port>', 'port to check', wholeNumber)
          .option('--check-interval <ms>', 'interval between probes', wholeNumber)
          .option('--check-timeout <ms>', 'timeout of a probe', wholeNumber)
          .option('--rise <count>', 'consecutive successful probes before the host is up', wholeNumber)
          .option('--fall <count>', 'consecutive failed probes before the host is down', wholeNumber)
          .option('--check-spec <json>', 'a complete check as JSON; may be repeated', many);
        if (verb !== 'add')
          command.option('--enable', 'check the host again').option('--disable', 'stop checking the host');
      },
      toSpec: ({ options, present }) => {
        const { host, group, sender, enable, disable, checkPort } = options;
        const former: Schemas['HealthCheckSpec'][] =
          present?.spec.checks ?? (checkPort === undefined ? [{ kind: 'icmp' }] : []);
        const checks = identityHealthOf(options, { checks: former })?.checks;
        return Promise.resolve(
          omitUnset({
            host,
            group,
            sender,
            enabled: disable ? false : enable,
            checks: checks === former ? undefined : checks,
          }),
        );
      },
      example: '--fall 5',
    },
  });
}
