import type { AddressFamily } from '#libs/domain';
import type { CommandRunner } from '#libs/host';
import { readOptional } from '../../../shared/read-optional.js';
import {
  findRule,
  type Flow,
  type ForeignFirewall,
  type ForeignRule,
  formatRange,
  toProtocolNumber,
} from './foreign-firewall.js';

/** A rule with any other option depends on more than a flow says, and is skipped. */
const KNOWN_OPTIONS = ['-A', '-p', '-m', '-s', '-d', '-i', '-j', '--dport', '--dports', '--reject-with'];
/** A rule can have 15 ports, and a range counts as two. */
const RANGES_PER_RULE = 7;

const isSupported = ({ protocol }: Flow): boolean => ['tcp', 'udp', 'gre', 'vrrp'].includes(protocol);

/** Parses `iptables -S`, which unlike `ufw status` has the ports of application profiles, and the file before.rules. */
export function parseUfwRules(text: string, family: AddressFamily): ForeignRule[] {
  const lines = ['before', 'user'].flatMap(
    (chain) => text.match(new RegExp(`^-A ufw6?-${chain}-input .*`, 'gm')) ?? [],
  );
  return lines.flatMap((line) => {
    const words = line.replace(/ --comment ("(\\.|[^"\\])*"|\S+)/, '').split(' ');
    if (words.some((word) => /^[-!]/.test(word) && !KNOWN_OPTIONS.includes(word))) return [];
    const read = (option: string): string | undefined =>
      words.includes(option) ? words[words.indexOf(option) + 1] : undefined;
    const target = read('-j') ?? '';
    const accepts = /^ACCEPT$|-limit-accept$/.test(target);
    if (!accepts && target !== 'DROP' && target !== 'REJECT') return [];
    const ports = read('--dport') ?? read('--dports');
    return {
      accepts,
      family,
      ports,
      protocol: read('-p'),
      source: read('-s'),
      destination: read('-d'),
      device: read('-i'),
    };
  });
}

function listCommands(rules: readonly ForeignRule[], flows: readonly Flow[]): string[] {
  const groups = Map.groupBy(flows, (flow) => {
    const verb = findRule(rules, flow) === undefined ? 'allow' : 'prepend allow';
    return `ufw ${verb} proto ${flow.protocol} from ${flow.source ?? 'any'} to ${flow.destination ?? 'any'}`;
  });
  return [...groups].flatMap(([command, group]) => {
    const ranges = [...new Set(group.flatMap(({ ports }) => (ports ? formatRange(ports, ':') : [])))];
    if (ranges.length === 0) return [command];
    return Array.from({ length: Math.ceil(ranges.length / RANGES_PER_RULE) }, (_, index) => {
      return `${command} port ${ranges.slice(index * RANGES_PER_RULE, (index + 1) * RANGES_PER_RULE).join()}`;
    });
  });
}

/** Adds a rule to before.rules, for a protocol that the command `ufw` does not know. */
function editBeforeRules({ family, protocol, ports, source, destination }: Flow): string {
  const six = family === 'ipv6' ? '6' : '';
  const matches = [
    `-p ${toProtocolNumber(protocol)}`,
    source && `-s ${source}`,
    destination && `-d ${destination}`,
    ports && `-m multiport --dports ${formatRange(ports, ':')}`,
  ];
  const rule = `-A ufw${six}-before-input ${matches.filter(Boolean).join(' ')} -j ACCEPT`;
  return `sed -i '/^# End required lines/a ${rule}' /etc/ufw/before${six}.rules`;
}

/** Returns null unless ufw is active. */
export async function readUfw(commands: CommandRunner): Promise<ForeignFirewall | null> {
  if (!(await readOptional(commands, 'ufw', ['status'])).startsWith('Status: active')) return null;
  const listings = {
    ipv4: (await commands.run({ program: 'iptables', args: ['-S'] })).stdout,
    ipv6: await readOptional(commands, 'ip6tables', ['-S']),
  };
  const rules = [...parseUfwRules(listings.ipv4, 'ipv4'), ...parseUfwRules(listings.ipv6, 'ipv6')];
  return {
    name: 'ufw',
    accepts: (flow) => findRule(rules, flow)?.accepts ?? !listings[flow.family].includes('-P INPUT DROP'),
    listCommands: (flows) => {
      const edits = flows.filter((flow) => !isSupported(flow)).map(editBeforeRules);
      return [...listCommands(rules, flows.filter(isSupported)), ...edits, ...(edits.length > 0 ? ['ufw reload'] : [])];
    },
  };
}
