import type { Schemas } from '#libs/api-client';
import { type Column, renderTable, safeText } from '../../output/table.js';

const RULE_COLUMNS: readonly Column<Schemas['TrafficRuleView']>[] = [
  { heading: 'PURPOSE', cell: ({ purpose }) => purpose },
  { heading: 'ACTION', cell: ({ action }) => action },
  { heading: 'PORTS', cell: ({ ports }) => ports.join() },
  {
    heading: 'FROM',
    cell: (rule) => (rule.sources.join() || 'anyone') + (rule.interface === null ? '' : ` on ${rule.interface}`),
  },
  { heading: 'TO', cell: ({ destinations }) => destinations.join() || 'any address' },
];

const LISTENER_COLUMNS: readonly Column<Schemas['CutOffListenerView']>[] = [
  { heading: 'PROGRAM', cell: ({ program }) => program },
  { heading: 'PORT', cell: ({ protocol, port }) => `${protocol}/${port}` },
  { heading: 'ADDRESS', cell: ({ address }) => address },
  { heading: 'STILL OPEN TO', cell: ({ isOpenToMembers }) => (isOpenToMembers ? 'members' : 'this node') },
];

export function describeStatus({ enabled, confirmBy, members, nodes }: Schemas['FirewallStatusView']): string {
  const summary = enabled ? 'The firewall is on.' : 'The firewall is off. It would accept SSH and the following.';
  const deadline =
    confirmBy === null ? '' : ` Run "directorate firewall confirm" before ${confirmBy}, or the change is rolled back.`;
  const tables = nodes.map(({ name, state, reason, rules }) => {
    const heading = `${name}: ${state}${reason === null ? '' : `. ${safeText(reason)}`}`;
    return `${heading}\n${renderTable(RULE_COLUMNS, rules)}`;
  });
  return [`${summary}${deadline}\nMembers: ${members.join(', ') || 'none'}`, ...tables].join('\n\n');
}

function describeNodeCheck({
  name,
  error,
  sshPorts,
  cutOff,
  missingCommands,
}: Schemas['NodeFirewallCheckView']): string {
  if (error !== null) return `${name} was not checked: ${safeText(error)}`;
  const programs = cutOff.length === 0 ? 'no program.' : `these programs:\n${renderTable(LISTENER_COLUMNS, cutOff)}`;
  return [
    `${name}: SSH stays open on port ${sshPorts.join(', ')}. The firewall cuts off ${programs}`,
    ...(missingCommands.length === 0 ? [] : [`Another firewall on ${name} lacks these rules:`, ...missingCommands]),
  ].join('\n');
}

export const describeCheck = ({ nodes }: Schemas['FirewallCheckView']): string =>
  nodes.map(describeNodeCheck).join('\n\n') || 'The cluster has no nodes.';
