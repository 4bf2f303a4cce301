import { describe, expect, it } from 'vitest';
import { inCliWords } from './cli-words.js';
import { parseCommandLine, printHelp } from './testing/command-line.js';

/** A command line with @ in place of the renamed word, then the former and the current name. */
const RENAMED = [
  ['cluster @ --name main --quorum-ip 10.0.0.1', 'set-up', 'setup'],
  ['manager-pair @ a b --quorum-ip 10.0.0.5', 'set-up', 'setup'],
  ['manager @ chain.pem', 'use-certificate', 'set-certificate'],
  ['manager @', 'drop-certificate', 'remove-certificate'],
  ['manager @ report.txt', 'diagnosis', 'diagnose'],
  ['import @ ID', 'forget', 'remove'],
  ['change-sets @ ID ITEM', 'take-out', 'remove-item'],
  ['redundancy @ mail', 'switches', 'history'],
  ['sites @ shop', 'stay', 'move-cancel'],
  ['sites @ shop', 'release', 'move-cleanup'],
  ['sites @ shop', 'prove', 'verify'],
  ['stores @ main', 'stay', 'move-cancel'],
  ['stores @ main', 'return', 'move-back'],
  ['sms @', 'balance', 'totals'],
  ['sms @', 'takeovers', 'failovers'],
  ['sms messages @ ID', 'let-go', 'discard'],
  ['sms links @ provider', 'give-back', 'release'],
  ['sms blocked @ complaints +447700900123', 'take-out', 'remove-numbers'],
  ['addresses add 192.0.2.80 @', '--insist-on-addresses', '--ignore-address-conflicts'],
  ['alarms notification update @ error', '--least', '--min-severity'],
  ['alarms notification test @ mail', '--way', '--channel'],
  ['director-settings update @ multicast', '--failover-by', '--failover-transport'],
  ['drains start --nodes a,b @ 2', '--at-once', '--parallel'],
  ['redundancy set-fence a --host bmc --user-name fence @', '--any-certificate', '--insecure'],
  ['sites update shop @', '--plain', '--http-only'],
  ['sms links update provider @ manual', '--takeover', '--failover'],
  ['sms messages resend @ 7', '--takeover', '--failover'],
] as const;

describe.each(RENAMED)('%s, formerly with %s', (line, former, current) => {
  const argsWith = (name: string): string[] => line.replace('@', name).split(' ');

  it('parses the same with either name', () => {
    expect(parseCommandLine(argsWith(former))).toEqual(parseCommandLine(argsWith(current)));
  });

  it('shows only the current name in the help', async () => {
    const above = line.slice(0, line.indexOf(' @')).split(' ');
    for (const help of [await printHelp(above), await printHelp(argsWith(current))]) {
      expect(help).toContain(current);
      expect(help).not.toMatch(new RegExp(`(\\||^  )${former}(?![\\w-])`, 'm'));
    }
  });
});

it('validates the value of a former flag', () => {
  expect(() => parseCommandLine(['alarms', 'notification', 'test', '--way', 'pigeon'])).toThrow('Allowed choices');
});

it('names the current flag in hints from the manager', () => {
  expect(inCliWords('Use insistOnAddresses=true.')).toBe('Use --ignore-address-conflicts.');
});

it.each([
  ['database-services', 'databases services', 'add main --node db-1'],
  ['sites databases', 'databases', 'dump shop shop_wp --wait'],
  ['sites dns-zones', 'dns', 'add-record shop shop.example www A 192.0.2.1'],
  ['sites backups', 'backups', 'restore shop 2026-12-20 --no-files'],
  ['sites mail-services', 'mail', 'trace info@shop.example'],
  ['sites mailboxes', 'mail mailboxes', 'create shop info@shop.example --quota-megabytes 5'],
])('%s still works like %s, but is not in the help', async (former, current, rest) => {
  const { args, options } = parseCommandLine(`${current} ${rest}`.split(' '));
  expect(parseCommandLine(`${former} ${rest}`.split(' '))).toMatchObject({ args, options });
  const words = former.split(' ');
  expect(await printHelp(words.slice(0, -1))).not.toContain(`\n  ${words.at(-1)}`);
});
