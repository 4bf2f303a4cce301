import type { FirewallSection, TrafficRule } from '#libs/contracts';
import type { PlannedStep } from '../../fleet/machine-documents/section-steps.js';
import type { TrafficRuleView } from './firewall.dto.js';

export function toRuleView(rule: TrafficRule): TrafficRuleView {
  const { purpose, kind, protocol, sources, destinations } = rule;
  const ports = rule.ports.map(({ from, to }) => `${protocol}/${from === to ? from : `${from}-${to}`}`);
  const action = kind === 'block' ? 'block' : 'allow';
  return {
    purpose,
    action,
    ports: ports.length === 0 ? [protocol] : ports,
    sources,
    destinations,
    interface: rule.interface ?? null,
  };
}

function describeRule(rule: TrafficRule): string {
  const { action, ports, sources, destinations } = toRuleView(rule);
  const target = destinations.length === 0 ? '' : ` to ${destinations.join(', ')}`;
  const device = rule.interface === undefined ? '' : ` on ${rule.interface}`;
  return `${action} ${ports.join(', ')} from ${sources.join(', ') || 'anyone'}${target}${device}`;
}

/** Describes a change of a node's firewall for a dry run. */
export function listFirewallSteps(before?: FirewallSection, after?: FirewallSection): PlannedStep[] {
  if (after === undefined)
    return before ? [{ command: 'firewall: remove all rules', reason: 'the firewall is turned off' }] : [];
  const list = (section?: FirewallSection): Map<string, string> =>
    new Map([
      ...(section?.rules ?? []).map((rule) => [describeRule(rule), rule.purpose] as const),
      ...(section?.members ?? []).map((address) => [`count ${address} as a member`, 'Cluster ports'] as const),
    ]);
  const subtract = (one: Map<string, string>, other: Map<string, string>, prefix: string): PlannedStep[] =>
    [...one].filter(([text]) => !other.has(text)).map(([text, reason]) => ({ command: `${prefix} ${text}`, reason }));
  const [former, next] = [list(before), list(after)];
  return [...subtract(next, former, 'firewall:'), ...subtract(former, next, 'firewall: no longer')];
}
