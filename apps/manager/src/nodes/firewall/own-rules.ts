import { portlessProtocol, type TrafficRule } from '#libs/contracts';
import { groupBy, parsePorts, PROTOCOLS } from '#libs/domain';
import type { FirewallRuleEntity } from './firewall.entity.js';

type Traffic = Pick<TrafficRule, 'protocol' | 'ports'>;

export const ALL_PORTS = { from: 1, to: 65_535 };

/** Parses one entry of a rule's ports, also as ufw and firewalld write it. The result is empty if the text is invalid. */
export function parseTraffic(text: string): Traffic[] {
  const word = text.toLowerCase().replace(':', '-');
  if (word === 'all') return PROTOCOLS.map((protocol) => ({ protocol, ports: [ALL_PORTS] }));
  const portless = portlessProtocol.safeParse(word);
  if (portless.success) return [{ protocol: portless.data, ports: [] }];
  const range = parsePorts(word) ?? parsePorts(word.split('/').reverse().join('/'));
  return range === null ? [] : [{ protocol: range.protocol, ports: [{ from: range.from, to: range.to }] }];
}

/** Returns one entry for each protocol. */
export function mergeTraffic(traffic: readonly Traffic[]): Traffic[] {
  return [...groupBy(traffic, ({ protocol }) => protocol).values()].map((group) =>
    group.reduce((all, { ports }) => ({ ...all, ports: [...all.ports, ...ports] })),
  );
}

/** Converts the admin's rules that apply to a node with these roles. */
export function listOwnRules(
  rules: readonly Pick<FirewallRuleEntity, 'name' | 'spec'>[],
  roles: readonly string[],
): TrafficRule[] {
  return rules
    .filter(({ spec }) => spec.roles.length === 0 || spec.roles.some((role) => roles.includes(role)))
    .flatMap(({ name, spec }) =>
      mergeTraffic(spec.ports.flatMap(parseTraffic)).map((traffic) => ({
        purpose: `Rule ${name}`,
        kind: spec.action,
        ...traffic,
        sources: [...spec.sources],
        destinations: [],
        ...(spec.interface === '' ? {} : { interface: spec.interface }),
      })),
    );
}
