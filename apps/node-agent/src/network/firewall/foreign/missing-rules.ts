import { type FirewallPlan, MEMBERS, type TrafficRule } from '#libs/contracts';
import { familyOf } from '#libs/domain';
import type { CommandRunner } from '#libs/host';
import { readFirewalld } from './firewalld.js';
import type { Flow, ForeignFirewall } from './foreign-firewall.js';
import type { HostNetwork } from './host-network.js';
import { readUfw } from './ufw.js';

export async function readForeignFirewalls(commands: CommandRunner): Promise<ForeignFirewall[]> {
  return [await readUfw(commands), await readFirewalld(commands)].filter((one) => one !== null);
}

const orAny = <T>(items: readonly T[]): readonly (T | undefined)[] => (items.length === 0 ? [undefined] : items);

/** Splits a rule into flows that have one source, destination and range of ports each. */
export function* listFlows(rule: TrafficRule, members: readonly string[], network: HostNetwork): Generator<Flow> {
  const others = members.filter((address) => !network.addresses.includes(address));
  const isPublic = rule.sources.length === 0;
  // Members can be in another zone or behind another interface than the public.
  const senders = isPublic ? [undefined, ...others] : rule.sources.flatMap((one) => (one === MEMBERS ? others : one));
  for (const family of network.families) {
    const fits = (address: string | undefined): boolean => address === undefined || familyOf(address) === family;
    for (const sender of senders.filter(fits)) {
      const path = {
        family,
        sender,
        source: isPublic ? undefined : sender,
        device: network.findDevice(family, sender),
      };
      for (const destination of orAny(rule.destinations).filter(fits))
        yield* orAny(rule.ports).map((ports) => ({ ...path, protocol: rule.protocol, ports, destination }));
    }
  }
}

/** Returns the commands after which another firewall accepts all that the node's work needs. */
export function listMissingCommands(
  firewall: ForeignFirewall,
  { rules, members }: FirewallPlan,
  network: HostNetwork,
): string[] {
  const missing = rules
    .filter(({ kind }) => kind === 'cluster' || kind === 'service')
    .flatMap((rule) => [...listFlows(rule, members, network)])
    .filter((flow) => !firewall.accepts(flow));
  return missing.length === 0 ? [] : [...new Set(firewall.listCommands(missing))];
}
