import { CUT_OFF_MAX, type FirewallExamination, type FirewallPlan, MEMBERS } from '#libs/contracts';
import { canonicalAddress } from '#libs/domain';
import { oneLine } from '../../shared/one-line.js';
import type { Listener } from './listeners.js';

const DHCP_CLIENT_PORTS = [68, 546];

/** Lists the listeners that no rule is meant for. */
export function findCutOff(
  { rules }: FirewallPlan,
  sshPorts: readonly number[],
  listeners: readonly Listener[],
): FirewallExamination['cutOff'] {
  const found = listeners.flatMap(({ protocol, address, port, programs }) => {
    if ((protocol === 'tcp' ? sshPorts : DHCP_CLIENT_PORTS).includes(port)) return [];
    const matching = rules
      .filter((rule) => rule.kind !== 'block' && rule.protocol === protocol)
      .filter(({ ports }) => ports.some(({ from, to }) => from <= port && port <= to))
      .filter(({ destinations }) => destinations.length === 0 || destinations.map(canonicalAddress).includes(address));
    // A real server's own address stays open for health checks only, which the admin may not expect.
    if (matching.some(({ kind, sources }) => kind !== 'service' || !sources.includes(MEMBERS))) return [];
    const program = oneLine(programs.join(', '), 100) || 'kernel';
    return { program, protocol, address, port, isOpenToMembers: matching.length > 0 };
  });
  const distinct = new Map(found.map((one) => [JSON.stringify(one), one]));
  return [...distinct.values()].sort((one, other) => one.port - other.port).slice(0, CUT_OFF_MAX);
}
