import type { CheckResult } from '#libs/contracts';
import { KERNEL_PACKAGE } from '#libs/domain';

/**
 * For each check, a command to run on the node that fixes the problem or shows its cause. The commands are constants:
 * nothing that a node reports ever becomes part of one.
 */
const COMMANDS: Readonly<Record<string, string>> = {
  'reach-node': 'directorate-agent status',
  'reach-manager': 'ip -brief address && ip route',
  'clock-skew': 'apt-get install -y chrony && systemctl enable --now chrony',
  'agent-version': 'directorate-agent --version',
  membership: 'directorate-agent leave',
  'kernel-modules': `apt-get install -y ${KERNEL_PACKAGE} && modprobe ip_vs`,
  'method-direct-routing': 'ip -brief address && ip neighbour',
  'method-tunneling': 'modprobe -a ipip ip6_tunnel',
  'method-masquerading': 'ip route && ip rule',
  'virtual-ip-conflict': 'ip neighbour',
  disk: 'df -h /var/lib && du -xhd1 /var | sort -h',
  ports: 'ss -ltnp',
};

/** The command to run on the node for a check. Null if the check passed or no command helps. */
export const fixCommand = ({ check, result }: Pick<CheckResult, 'check' | 'result'>): string | null =>
  result === 'pass' ? null : (COMMANDS[check] ?? null);
