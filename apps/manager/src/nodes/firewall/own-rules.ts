import { portlessProtocol, SITES, type TrafficRule } from '#libs/contracts';
import { parsePorts, PROTOCOLS } from '#libs/domain';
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
  return [...Map.groupBy(traffic, ({ protocol }) => protocol).values()].map((group) =>
    group.reduce((all, { ports }) => ({ ...all, ports: [...all.ports, ...ports] })),
  );
}

type OwnRule = Pick<FirewallRuleEntity, 'name' | 'spec'>;

const selectForRoles = (rules: readonly OwnRule[], roles: readonly string[]): OwnRule[] =>
  rules.filter(({ spec }) => spec.roles.length === 0 || spec.roles.some((role) => roles.includes(role)));

/** Lists what the admin's rules open to the sites on a node with these roles. */
export const listTrafficOfSites = (rules: readonly OwnRule[], roles: readonly string[]): Traffic[] =>
  selectForRoles(rules, roles)
    .filter(({ spec }) => spec.action === 'allow' && spec.sources.includes(SITES))
    .flatMap(({ spec }) => spec.ports.flatMap(parseTraffic));

/** Converts the admin's rules for other hosts that apply to a node with these roles. */
export function listOwnRules(rules: readonly OwnRule[], roles: readonly string[]): TrafficRule[] {
  return selectForRoles(rules, roles)
    // Skip a rule whose only source is `sites`. That source is removed below, and a rule without sources matches anyone.
    .filter(({ spec }) => spec.sources.length === 0 || spec.sources.some((source) => source !== SITES))
    .flatMap(({ name, spec }) =>
      mergeTraffic(spec.ports.flatMap(parseTraffic)).map((traffic) => ({
        purpose: `Rule ${name}`,
        kind: spec.action,
        ...traffic,
        sources: spec.sources.filter((source) => source !== SITES),
        destinations: [],
        ...(spec.interface === '' ? {} : { interface: spec.interface }),
      })),
    );
}
