import type { Command } from 'commander';
import type { Schemas } from '#libs/api-client';
import { asChange } from '../../change.js';
import { UsageError } from '../../exit-codes.js';
import { commaList, duration, many } from '../../options.js';
import type { Prompt } from '../../prompt.js';

type Save = (command: Command, spec: Schemas['NotificationSpecPatch']) => Promise<void>;

const OFF = 'off';

function minutesIn(time: string): number | null {
  if (time === OFF) return null;
  if (!/^[1-9]\d{0,3}[mhd]$/.test(time)) throw new UsageError('It takes a time such as 15m, 4h or 1d, or "off".');
  return duration(time) / 60;
}

/** `alarms notification provider | snmp`. */
export function addWays(noun: Command, save: Save, prompt: Prompt): void {
  asChange(noun.command('provider <url>'))
    .description('send each SMS through this HTTP provider, too, without a gateway; or "off"')
    .option('--body <template>', 'what is posted, with {to}, {from}, {text}, {id} and {secret}; without it a GET')
    .option('--header <line>', 'such as "Authorization: Bearer {secret}" (may be repeated)', many)
    .action(async (url: string, options: { body?: string; header?: string[] }, command: Command) => {
      if (url === OFF) return save(command, { provider: null });
      const { body = null, header: headers = [] } = options;
      const isAsked = [url, body ?? '', ...headers].some((part) => part.includes('{secret}'));
      const secret = isAsked ? { secret: await prompt.secret('Secret of the provider: ') } : {};
      return save(command, { provider: { url, body, headers, ...secret } });
    });

  asChange(noun.command('snmp <receivers>'))
    .description('send SNMPv2c traps to host[:port] (commas between them), and ask for the community; or "off"')
    .option('--inform', 'send informs, until the receiver confirms them')
    .option('--oid <oid>', 'the branch under which the traps are')
    .action(
      async (receivers: string, { inform = false, oid }: { inform?: boolean; oid?: string }, command: Command) => {
        if (receivers === OFF) return save(command, { snmp: null });
        const community = await prompt.secret('Community: ');
        return save(command, {
          snmp: { receivers: commaList(receivers), community, inform, ...(oid === undefined ? {} : { oid }) },
        });
      },
    );
}

/** `alarms notification repeat | escalate | mute`. */
export function addTimes(noun: Command, save: Save): void {
  asChange(noun.command('repeat <time>'))
    .description('tell of an alarm again until it is acknowledged, such as every 15m; or "off"')
    .action((time: string, _options: unknown, command: Command) => save(command, { repeatMinutes: minutesIn(time) }));

  asChange(noun.command('escalate <time>'))
    .description('tell further people of an alarm that is not acknowledged after this time; or "off"')
    .option('--emails <addresses>', 'who else gets a mail (commas between them)', commaList)
    .option('--phones <numbers>', 'who else gets an SMS (commas between them)', commaList)
    .action((time: string, options: { emails?: string[]; phones?: string[] }, command: Command) => {
      const { emails = [], phones = [] } = options;
      const afterMinutes = minutesIn(time);
      return save(command, { escalation: afterMinutes === null ? null : { afterMinutes, emails, phones } });
    });

  asChange(noun.command('mute <time>'))
    .description('hold all alarms back for this time, at most 1d; or "off"')
    .action((time: string, _options: unknown, command: Command) => save(command, { muteMinutes: minutesIn(time) }));
}
