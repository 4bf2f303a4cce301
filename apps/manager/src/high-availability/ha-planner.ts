import { Injectable } from '@nestjs/common';
import type { CheckResult } from '#libs/contracts';
import { canonicalAddress, familyOf, type MachineRole } from '#libs/domain';
import { DomainError, messageOf } from '#libs/errors';
import { parseJoinKey } from '#libs/join-key';
import { isInOverlay, type OverlayNetworks } from '#libs/net';
import { readCluster } from '../fleet/cluster/read-cluster.js';
import { findProvider } from '../fleet/machine-documents/routed-addresses.js';
import { livingPair } from '../fleet/cluster/manager-pair.js';
import { SegmentQuestions } from '../fleet/segment/segment-questions.js';
import type { JoinClient } from '../nodes/joining/join-client.js';
import { describePath } from '../nodes/joining/network-checks.js';
import { NetworkTest } from '../nodes/joining/network-test.js';
import { chooseOverlayNetworks } from '../nodes/overlay/choose-networks.js';
import { type JoinPlans, NodeExaminer } from '../nodes/joining/node-examiner.js';
import { addressesOf } from '../nodes/joining/own-addresses.js';
import { nameFrom } from '../nodes/core/node-joining.service.js';
import type { Actor } from '../platform/actor/actor.js';
import { Transactor } from '../platform/database/transactor.js';
import { invalidInput } from '../platform/http/problems/validation.pipe.js';
import type { StartHaRun } from './api/ha-request.dto.js';
import { FactsReader } from './facts.reader.js';
import { readDnsFacts } from './read-dns-facts.js';
import { findNatObstacles, listDnsNotes } from './rules/dns-notes.js';
import { type Facts, findManagerNode, findNode, type NodeFacts } from './rules/facts.js';
import { assignAddresses, type Host, type Layout, listSharedRoles } from './rules/layout.js';
import { findLinkEnds } from './rules/link-ends.js';
import { findObstacles } from './rules/obstacles.js';
import { listFreeOverlayAddresses, usesOverlay } from './rules/overlay-choice.js';
import { listNetworkNotes } from './rules/plan-network.js';
import { listNotes, planSteps } from './rules/plan-steps.js';
import {
  addsReplica,
  findKeptNetwork,
  findReplicationObstacles,
  listReplicationNotes,
} from './rules/replication-network.js';
import type { HaRun } from './rules/run.js';

interface ExaminedHost extends Host {
  readonly checks: readonly CheckResult[];
  /** Null for a member. */
  readonly joinKey: string | null;
  /** The connection to a host that has not joined yet. */
  readonly client?: JoinClient;
}

export interface Plan {
  readonly run: Pick<
    HaRun,
    'title' | 'firstId' | 'secondId' | 'steps' | 'notes' | 'formerManagerAddress' | 'replicationNetwork'
  >;
  readonly hosts: readonly ExaminedHost[];
  readonly network: string | undefined;
  readonly obstacles: readonly string[];
  readonly warnings: readonly string[];
}

/** Tests the new hosts and plans a run, without changing anything. */
@Injectable()
export class HaPlanner {
  constructor(
    private readonly facts: FactsReader,
    private readonly examiner: NodeExaminer,
    private readonly networkTest: NetworkTest,
    private readonly segment: SegmentQuestions,
    private readonly transactor: Transactor,
  ) {}

  async plan(actor: Actor, input: StartHaRun, latest: HaRun | null): Promise<Plan> {
    const facts = await this.facts.read();
    const first = findManagerNode(facts);
    if (first === undefined) {
      const hint = 'Run "directorate-setup --hosting" on that host, or add it as a node.';
      throw new DomainError('conflict', "The manager's host is not a node of the cluster.", { hint });
    }
    const lost = findLostNode(facts, input);
    const [second, witness] = await this.examineHosts(facts, first, lost, input);
    const { storeDevice = null, outageToleranceSeconds = null, advertMilliseconds = null, skipDrill = false } = input;
    const hosts = witness === null ? [second] : [second, witness];
    const paths = second.networkPaths ?? [];
    const overlay = usesOverlay(facts, input, paths) ? await this.chooseOverlay(facts, hosts) : null;
    const keptNetwork = findKeptNetwork(facts, first.id, latest);
    const { replicationNetwork = keptNetwork } = input;
    const layout = {
      first,
      second,
      witness,
      lost,
      overlay,
      ...readAddresses(facts, input, overlay),
      storeDevice,
      replicationNetwork,
      outageToleranceSeconds,
      advertMilliseconds,
      skipDrill,
      routerAddress: readRouterAddress(input),
    };
    const dns = await readDnsFacts(this.transactor.reader, facts, layout);
    const obstacles = [
      ...describeChecks(hosts, 'fail'),
      ...findObstacles(facts, layout),
      ...findReplicationObstacles(facts, layout, keptNetwork),
      ...findNatObstacles(dns),
    ];
    return {
      hosts,
      network: paths.map(describePath).join(' ') || undefined,
      obstacles:
        obstacles.length > 0
          ? obstacles
          : [...(await this.probeAddresses(actor, facts, layout)), ...(await this.probeLink(facts, layout, second))],
      warnings: describeChecks(hosts, 'warn'),
      run: {
        title: lost === null ? `Pair ${first.name} with ${second.name}` : `Replace ${lost.name}`,
        firstId: first.id,
        secondId: second.id,
        formerManagerAddress: facts.quorumIp,
        replicationNetwork,
        steps: planSteps(facts, layout),
        notes: [
          ...listNotes(facts, layout),
          ...listNetworkNotes(facts, layout),
          ...listReplicationNotes(facts, layout),
          ...listDnsNotes(dns),
        ],
      },
    };
  }

  private async chooseOverlay(facts: Facts, hosts: readonly Host[]): Promise<OverlayNetworks> {
    if (facts.overlay !== null) return facts.overlay;
    const { id } = await readCluster(this.transactor.reader);
    return chooseOverlayNetworks(
      id,
      [...facts.nodes, ...hosts].flatMap(({ addresses }) => addresses),
    );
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
    const plans: JoinPlans = { replacedId: lost?.id, turnsOverlayOn: (paths) => usesOverlay(facts, input, paths) };
    const second =
      joinKey === undefined || isRepeated ? member : await this.examine(facts, joinKey, name, roles, plans);
    if (second === undefined || (lost !== null && joinKey === undefined))
      throw invalidInput([
        { pointer: '/joinKey', message: 'is missing', hint: 'Run "directorate-setup --standby" on the new server.' },
      ]);
    if (witnessKey === undefined) return [second, null];
    const turnsOverlayOn = (): boolean => usesOverlay(facts, input, second.networkPaths ?? []);
    return [second, await this.examine(facts, witnessKey, witnessName, ['witness'], { turnsOverlayOn })];
  }

  private async examine(
    facts: Facts,
    joinKey: string,
    name: string | undefined,
    roles: readonly MachineRole[],
    plans?: JoinPlans,
  ): Promise<ExaminedHost> {
    const member = findNode(facts, readNodeId(joinKey));
    if (member !== undefined) return { ...member, checks: [], joinKey: null };
    const key = parseJoinKey(joinKey, facts.now);
    const { check, node, refusal } = await this.examiner.reach(key, null);
    if (node === null) throw refusal ?? new DomainError('node-unreachable', check.measured, { hint: check.fix });
    const { checks, paths } = await this.examiner.nodeChecks(node, roles, plans);
    return {
      id: key.nodeId,
      name: name ?? nameFrom(key.hostname),
      addresses: addressesOf(key, node.facts, new Set()),
      networkPaths: paths,
      routedNetworks: facts.addressProviders.flatMap(({ networks }) => networks),
      checks: [...(await this.examiner.ownChecks(node)), ...checks],
      joinKey,
      client: node.client,
    };
  }

  /** Has the first server check that no other host answers at the new addresses. */
  private async probeAddresses(actor: Actor, facts: Facts, layout: Layout): Promise<string[]> {
    const { first, addresses, siteAddresses, mailAddress, overlay } = layout;
    const claims = [
      ...assignAddresses(facts, first.id, addresses).flatMap(({ address, isNew }) => (isNew ? (address ?? []) : [])),
      ...siteAddresses.filter((address) => !facts.virtualIps.includes(address)),
      ...(mailAddress === null || mailAddress === facts.mail?.service.spec.address ? [] : [mailAddress]),
    ]
      .filter((address) => !isInOverlay(address, overlay) && findProvider(address, facts) === undefined)
      .map((address) => ({ address, machineId: first.id, machineName: first.name }));
    try {
      await this.segment.checkAddresses(actor, claims);
      return [];
    } catch (error) {
      if (error instanceof DomainError && error.code === 'address-in-use') return [error.message];
      throw error;
    }
  }

  /** Has the two servers exchange test packets over the replication network. */
  private async probeLink(facts: Facts, layout: Layout, second: ExaminedHost): Promise<string[]> {
    const { first, replicationNetwork: network } = layout;
    if (network === null || !addsReplica(facts, layout)) return [];
    const ends = findLinkEnds(network, first, second);
    if ('fault' in ends) return [ends.fault];
    const link = `between ${ends.first.address} of ${first.name} and ${ends.second.address} of ${second.name}`;
    try {
      return (await this.networkTest.testLink(second.client ?? second.id, first.id, ends.first.address))
        ? []
        : [`No test packets pass ${link}. Check that the cable connects the two interfaces with these addresses.`];
    } catch (error) {
      return [`The replication network ${link} could not be tested (${messageOf(error)}). Try again.`];
    }
  }
}

/** The key of a member only names that node, so a request can be repeated after the key has expired. */
const readNodeId = (joinKey: string): string => parseJoinKey(joinKey, new Date(0)).nodeId;

function readAddresses(
  facts: Facts,
  input: StartHaRun,
  overlay: OverlayNetworks | null,
): Pick<Layout, 'addresses' | 'siteAddresses' | 'mailAddress'> {
  const { addresses = [], siteAddresses = [], mailAddress } = input;
  return {
    addresses: [
      ...addresses.map(canonicalAddress),
      ...(overlay === null ? [] : listFreeOverlayAddresses(facts, overlay)),
    ],
    siteAddresses: siteAddresses
      .map(canonicalAddress)
      .toSorted((one, other) => familyOf(one).localeCompare(familyOf(other))),
    mailAddress: mailAddress === undefined ? null : canonicalAddress(mailAddress),
  };
}

const readRouterAddress = ({ tieBreaker }: StartHaRun): string | null =>
  tieBreaker === undefined ? null : canonicalAddress(tieBreaker.routerAddress);

function findLostNode(facts: Facts, { replacesNodeId, ...input }: StartHaRun): NodeFacts | null {
  if (replacesNodeId === undefined) return null;
  const field = (['witnessKey', 'siteAddresses', 'mailAddress', 'overlay'] as const).find(
    (one) => input[one] !== undefined,
  );
  if (field !== undefined) throw invalidInput([{ pointer: `/${field}`, message: 'cannot be given in a replacement' }]);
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
