import type { AgentConfig } from '#libs/config';
import { type FirewallPlan, firewallPlan, type MachineState, type TrafficRule } from '#libs/contracts';
import type { CommandRunner } from '#libs/host';
import { type Finding, good, warning } from '#libs/installation';
import { askAgent } from '../../control/control-server.js';
import { listTable } from '../../network/firewall/firewall.part.js';
import {
  containsNetwork,
  type Flow,
  type ForeignFirewall,
  matchesDevice,
} from '../../network/firewall/foreign/foreign-firewall.js';
import { type HostNetwork, readHostNetwork } from '../../network/firewall/foreign/host-network.js';
import { listFlows, listMissingCommands, readForeignFirewalls } from '../../network/firewall/foreign/missing-rules.js';
import { readListeners } from '../../network/firewall/listeners.js';
import { readOptional } from '../../shared/read-optional.js';

const WHAT = 'Firewall';
/** Aligns further lines of a fix with its first. */
const NEXT_LINE = `\n${' '.repeat(17)}`;

/** Names the rules that ufw or firewalld lacks, and the cluster ports that are open to everyone. */
export async function checkFirewall(
  config: Pick<AgentConfig, 'controlSocket' | 'port'>,
  commands: CommandRunner,
  document: Pick<MachineState, 'sections'> | null,
): Promise<Finding[]> {
  const others = await readForeignFirewalls(commands);
  if (document === null && others.length === 0) return [];
  const plan =
    document === null
      ? planJoin(config.port)
      : (document.sections?.firewall ??
        firewallPlan.nullable().parse(await askAgent(config.controlSocket, 'GET', '/firewall-plan')));
  if (plan === null) {
    const mend =
      'Start the agent, and run "directorate-agent doctor" on the manager\'s node, whose firewall may be the cause.';
    return [
      warning(WHAT, {
        found: 'the manager did not say which ports this node needs',
        effect: 'The ports were not checked.',
        mend,
      }),
    ];
  }
  const network = await readHostNetwork(commands);
  const findings = others.map((firewall) => judgeForeign(firewall, plan, network));
  return document === null ? findings : [...findings, await judgeExposure(commands, plan, others, network)];
}

/** A host that has not joined knows no members, and only the manager's call must reach it. */
function planJoin(port: number): FirewallPlan {
  const rule: TrafficRule = {
    purpose: 'Agent',
    kind: 'service',
    protocol: 'tcp',
    ports: [{ from: port, to: port }],
    sources: [],
    destinations: [],
  };
  return { members: [], movingAddresses: [], marks: [], rules: [rule] };
}

function judgeForeign(firewall: ForeignFirewall, plan: FirewallPlan, network: HostNetwork): Finding {
  const commands = listMissingCommands(firewall, plan, network);
  if (commands.length === 0) return good(WHAT, `${firewall.name} accepts all that this node needs`);
  const blocked = plan.rules.filter(
    (rule) => listMissingCommands(firewall, { ...plan, rules: [rule] }, network).length > 0,
  );
  return warning(WHAT, {
    found: `${firewall.name} lacks rules for: ${[...new Set(blocked.map(({ purpose }) => purpose))].join(', ')}`,
    effect: 'Members or clients cannot reach these ports, now or after a failover.',
    mend: commands.join(NEXT_LINE),
  });
}

async function judgeExposure(
  commands: CommandRunner,
  plan: FirewallPlan,
  others: readonly ForeignFirewall[],
  network: HostNetwork,
): Promise<Finding> {
  const isOn = (await listTable(commands)).includes('goto cluster');
  const listeners = await readListeners(commands);
  const exposed = plan.rules
    .filter(({ kind }) => kind === 'cluster')
    .flatMap((rule) =>
      [...listFlows({ ...rule, sources: [] }, [], network)]
        .filter(({ protocol, ports }) => listeners.some((one) => one.protocol === protocol && one.port === ports?.from))
        .filter((flow) => others.every((firewall) => firewall.accepts(flow)) && (!isOn || isOpenedByAdmin(plan, flow)))
        .map(({ protocol, ports }) => `${protocol}/${ports?.from} (${rule.purpose})`),
    );
  if (exposed.length === 0) return good(WHAT, 'no cluster port is open to everyone');
  const hasUnknownRules =
    !isOn && others.length === 0 && (await readOptional(commands, 'nft', ['list', 'chains'])).includes('hook input');
  const caveat = hasUnknownRules ? ', unless another nftables table restricts them' : '';
  return warning(WHAT, {
    found: `these cluster ports are open to everyone${caveat}: ${[...new Set(exposed)].join(', ')}`,
    effect: 'Any host that reaches this node can attack them. NFS, DRBD and connection sync trust the source address.',
    mend: isOn
      ? 'Narrow the rule or member network that opens them. "directorate firewall status" lists both.'
      : 'directorate firewall enable',
  });
}

function isOpenedByAdmin({ rules, members }: FirewallPlan, flow: Flow): boolean {
  const hasEveryone = (sources: readonly string[]): boolean =>
    sources.some((one) => containsNetwork(one, undefined, flow.family));
  const port = flow.ports?.from ?? 0;
  return (
    hasEveryone(members) ||
    rules
      .filter((rule) => rule.kind === 'allow' && matchesDevice(rule.interface ?? '*', flow.device))
      .filter(
        ({ protocol, ports }) => protocol === flow.protocol && ports.some(({ from, to }) => from <= port && port <= to),
      )
      .some(({ sources }) => sources.length === 0 || hasEveryone(sources))
  );
}
