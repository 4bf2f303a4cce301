import { Injectable } from '@nestjs/common';
import { type CheckResult, messagesVersionOf } from '#libs/contracts';
import { canonicalAddress, type MachineRole } from '#libs/domain';
import { DomainError } from '#libs/errors';
import { parseJoinKey } from '#libs/join-key';
import { livingPair } from '../fleet/cluster/manager-pair.js';
import { SegmentQuestions } from '../fleet/segment/segment-questions.js';
import { NodeExaminer } from '../nodes/joining/node-examiner.js';
import { addressesOf } from '../nodes/joining/own-addresses.js';
import { nameFrom } from '../nodes/core/node-joining.service.js';
import type { Actor } from '../platform/actor/actor.js';
import { invalidInput } from '../platform/http/problems/validation.pipe.js';
import type { StartHaRun } from './api/ha-request.dto.js';
import { FactsReader } from './facts.reader.js';
import { type Facts, findManagerNode, findNode, type NodeFacts } from './rules/facts.js';
import { assignAddresses, type Host, type Layout, listSharedRoles } from './rules/layout.js';
import { findObstacles } from './rules/obstacles.js';
import { listNotes, planSteps } from './rules/plan-steps.js';
import type { HaRun } from './rules/run.js';

interface ExaminedHost extends Host {
  readonly checks: readonly CheckResult[];
  /** Null for a member. */
  readonly joinKey: string | null;
}

export interface Plan {
  readonly run: Pick<HaRun, 'title' | 'firstId' | 'secondId' | 'steps' | 'notes' | 'formerManagerAddress'>;
  readonly hosts: readonly ExaminedHost[];
  readonly obstacles: readonly string[];
  readonly warnings: readonly string[];
}

/** Tests the new hosts and plans a run, without changing anything. */
@Injectable()
export class HaPlanner {
  constructor(
    private readonly facts: FactsReader,
    private readonly examiner: NodeExaminer,
    private readonly segment: SegmentQuestions,
  ) {}

  async plan(actor: Actor, input: StartHaRun): Promise<Plan> {
    const facts = await this.facts.read();
    const first = findManagerNode(facts);
    if (first === undefined) {
      const hint = 'Run "directorate-setup --hosting VIRTUAL-IP" on that host, or add it as a node.';
      throw new DomainError('conflict', "The manager's host is not a node of the cluster.", { hint });
    }
    const lost = findLostNode(facts, input);
    const [second, witness] = await this.examineHosts(facts, first, lost, input);
    const { storeDevice = null, outageToleranceSeconds = null, advertMilliseconds = null, skipDrill = false } = input;
    const addresses = (input.addresses ?? []).map(canonicalAddress);
    const layout = {
      first,
      second,
      witness,
      lost,
      addresses,
      storeDevice,
      outageToleranceSeconds,
      advertMilliseconds,
      skipDrill,
      routerAddress: readRouterAddress(input),
    };
    const hosts = witness === null ? [second] : [second, witness];
    const obstacles = [...describeChecks(hosts, 'fail'), ...findObstacles(facts, layout)];
    return {
      hosts,
      obstacles: obstacles.length > 0 ? obstacles : await this.probeAddresses(actor, facts, layout),
      warnings: describeChecks(hosts, 'warn'),
      run: {
        title: lost === null ? `Pair ${first.name} with ${second.name}` : `Replace ${lost.name}`,
        firstId: first.id,
        secondId: second.id,
        formerManagerAddress: facts.quorumIp,
        steps: planSteps(facts, layout),
        notes: listNotes(facts, layout),
      },
    };
  }

  /** Returns the second server and the witness. */
  private async examineHosts(
    facts: Facts,
    first: NodeFacts,
    lost: NodeFacts | null,
    input: StartHaRun,
  ): Promise<[ExaminedHost, ExaminedHost | null]> {
    const { joinKey, name, witnessKey, witnessName } = input;
    const pair = livingPair(facts);
    const partner = findNode(facts, pair?.primaryId === first.id ? pair.secondaryId : pair?.primaryId);
    const member = partner && { ...partner, checks: [], joinKey: null };
    if (member !== undefined && joinKey !== undefined && lost?.roles.join() === 'witness')
      return [member, await this.examine(facts, joinKey, name, ['witness'])];
    const roles = listSharedRoles(facts, first.id, first.id);
    // After a failover, the key of the original command belongs to the server that is now the active one.
    const isRepeated =
      member !== undefined && lost === null && joinKey !== undefined && readNodeId(joinKey) === first.id;
    const second = joinKey === undefined || isRepeated ? member : this.examine(facts, joinKey, name, roles, lost?.id);
    if (second === undefined || (lost !== null && joinKey === undefined))
      throw invalidInput([
        { pointer: '/joinKey', message: 'is missing', hint: 'Run "directorate-setup --standby" on the new server.' },
      ]);
    return Promise.all([
      second,
      witnessKey === undefined ? null : this.examine(facts, witnessKey, witnessName, ['witness']),
    ]);
  }

  private async examine(
    facts: Facts,
    joinKey: string,
    name: string | undefined,
    roles: readonly MachineRole[],
    replacedId?: string,
  ): Promise<ExaminedHost> {
    const member = findNode(facts, readNodeId(joinKey));
    if (member !== undefined) return { ...member, checks: [], joinKey: null };
    const key = parseJoinKey(joinKey, facts.now);
    const { check, node, refusal } = await this.examiner.reach(key, null);
    if (node === null) throw refusal ?? new DomainError('node-unreachable', check.measured, { hint: check.fix });
    return {
      id: key.nodeId,
      name: name ?? nameFrom(key.hostname),
      addresses: addressesOf(key, node.facts, new Set()),
      messages: messagesVersionOf(node.facts.agentVersion),
      checks: [
        ...(await this.examiner.ownChecks(node)),
        ...(await this.examiner.nodeChecks(node, roles, { replacedId })).checks,
      ],
      joinKey,
    };
  }

  /** Has the first server check that no other host answers at the new addresses. */
  private async probeAddresses(actor: Actor, facts: Facts, { first, addresses }: Layout): Promise<string[]> {
    const claims = assignAddresses(facts, first.id, addresses).flatMap(({ address, isNew }) =>
      isNew && address !== null ? { address, machineId: first.id, machineName: first.name } : [],
    );
    try {
      await this.segment.checkAddresses(actor, claims);
      return [];
    } catch (error) {
      if (error instanceof DomainError && error.code === 'address-in-use') return [error.message];
      throw error;
    }
  }
}

/** The key of a member only names that node, so a request can be repeated after the key has expired. */
const readNodeId = (joinKey: string): string => parseJoinKey(joinKey, new Date(0)).nodeId;

const readRouterAddress = ({ tieBreaker }: StartHaRun): string | null =>
  tieBreaker === undefined ? null : canonicalAddress(tieBreaker.routerAddress);

function findLostNode(facts: Facts, { replacesNodeId, witnessKey }: StartHaRun): NodeFacts | null {
  if (replacesNodeId === undefined) return null;
  if (witnessKey !== undefined)
    throw invalidInput([{ pointer: '/witnessKey', message: 'cannot be given in a replacement' }]);
  const lost = findNode(facts, replacesNodeId);
  if (lost === undefined) throw new DomainError('not-found', `The cluster has no member ${replacesNodeId}.`);
  return lost;
}

const describeChecks = (hosts: readonly ExaminedHost[], wanted: CheckResult['result']): string[] =>
  hosts.flatMap(({ name, checks }) =>
    checks
      .filter(({ result }) => result === wanted)
      .map(({ title, measured, fix }) => `${name}, test "${title}": ${measured.replace(/\.$/, '')}. ${fix}`),
  );
