import { Injectable } from '@nestjs/common';
import { firewallExamination, type FirewallPlan, hasApplied, toKeptRule } from '#libs/contracts';
import { messageOf } from '#libs/errors';
import { MachineStateRepository } from '../../fleet/machine-documents/machine-state.repository.js';
import type { Actor } from '../../platform/actor/actor.js';
import { Transactor } from '../../platform/database/transactor.js';
import { toRuleView } from './describe-rule.js';
import { type FirewallNode, FirewallNodes } from './firewall-nodes.js';
import { FirewallPlans } from './firewall-plans.js';
import { FirewallTrials } from './firewall-trials.js';
import type { FirewallCheckView, FirewallStatusView, NodeFirewallCheckView, NodeFirewallView } from './firewall.dto.js';
import { readFirewall } from './firewall.entity.js';
import { forAnyone } from './node-rules.js';

const DOWN = 'The node is not reporting.';
const JOINING = 'The node has not finished joining.';

@Injectable()
export class FirewallStatus {
  constructor(
    private readonly plans: FirewallPlans,
    private readonly nodes: FirewallNodes,
    private readonly trials: FirewallTrials,
    private readonly states: MachineStateRepository,
    private readonly transactor: Transactor,
  ) {}

  async view(): Promise<FirewallStatusView> {
    const { reader } = this.transactor;
    const [plans, trial, documents] = [
      await this.plans.read(),
      await this.trials.find(),
      await this.states.newest(reader),
    ];
    const [first] = plans.values();
    const nodes = (await this.nodes.list()).map((node) => {
      const sshPorts = node.report?.firewall?.sshPorts ?? [];
      const rules = [
        ...(sshPorts.length > 0 ? [forAnyone('SSH', sshPorts)] : []),
        ...(plans.get(node.id)?.rules ?? []),
        ...(node.report?.firewall?.kept ?? []).map(toKeptRule),
      ];
      return {
        nodeId: node.id,
        name: node.name,
        ...judgeNode(node, documents.get(node.id)?.revision ?? 0),
        rules: rules.map(toRuleView),
      };
    });
    return {
      enabled: (await readFirewall(reader)).enabled,
      unconfirmedRevision: trial?.revision ?? null,
      confirmBy: trial?.confirmBy ?? null,
      members: [...new Set(first && [...first.members, ...first.movingAddresses])],
      nodes,
    };
  }

  async check(actor: Actor): Promise<FirewallCheckView> {
    const [plans, nodes] = [await this.plans.read(), await this.nodes.list()];
    return { nodes: await Promise.all(nodes.map((node) => this.checkNode(actor, node, plans.get(node.id)))) };
  }

  private async checkNode(actor: Actor, node: FirewallNode, plan?: FirewallPlan): Promise<NodeFirewallCheckView> {
    const empty = { nodeId: node.id, name: node.name, sshPorts: [], cutOff: [], missingCommands: [] };
    if (node.report === null || plan === undefined) return { ...empty, error: DOWN };
    if (!node.isSupported) return { ...empty, error: JOINING };
    // IPVS has no sockets, so the node's list of listeners lacks the services that another program has created.
    const foreignServices = node.report.virtualServices.flatMap(({ presence, key }) =>
      presence === 'foreign' && key.kind === 'address'
        ? [{ protocol: key.protocol, address: key.address, port: key.port }]
        : [],
    );
    try {
      const answer = await this.nodes.send(actor, node, 'firewall.examine', { plan, foreignServices });
      return { ...empty, ...firewallExamination.parse(answer), error: null };
    } catch (error) {
      return { ...empty, error: messageOf(error) };
    }
  }
}

function judgeNode(
  { report, isSupported }: FirewallNode,
  revision: number,
): Pick<NodeFirewallView, 'state' | 'reason'> {
  if (report === null) return { state: 'unknown', reason: DOWN };
  if (!isSupported) return { state: 'off', reason: JOINING };
  const state = report.firewall?.state ?? 'off';
  const failure = report.failures.find(({ part }) => part === 'firewall');
  if (failure !== undefined) return { state: state === 'rolled-back' ? state : 'failed', reason: failure.message };
  if (state === 'suspended') return { state, reason: 'DIRECTORATE_AGENT_FIREWALL is off on this node.' };
  return { state: hasApplied(report, revision, { part: 'firewall' }) ? state : 'applying', reason: null };
}
