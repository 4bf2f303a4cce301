import { Injectable } from '@nestjs/common';
import type { CheckResult, NodeFacts } from '#libs/contracts';
import type { MachineRole } from '#libs/domain';
import { DomainError, messageOf } from '#libs/errors';
import type { JoinKey } from '#libs/join-key';
import { readCluster } from '../../fleet/cluster/read-cluster.js';
import type { NetworkPath } from '../../fleet/machines/network-paths.js';
import { Transactor } from '../../platform/database/transactor.js';
import { type ClockReading, JoinClient } from './join-client.js';
import { judgedByUse, methodsInUse } from './method-relevance.js';
import { type Attempt, clockCheck, membershipCheck, reachCheck, versionCheck } from './manager-checks.js';
import { judgeByPackets } from './network-checks.js';
import { NetworkTest } from './network-test.js';
import { TestRequests } from './test-requests.js';
import { FirewallNodes } from '../firewall/firewall-nodes.js';

export interface ReachedNode {
  readonly client: JoinClient;
  readonly facts: NodeFacts;
  readonly clock: ClockReading;
}

export interface Reach {
  readonly check: CheckResult;
  /** Null if the node could not be reached at any of its addresses. */
  readonly node: ReachedNode | null;
  /** The error if the node answered but refused the request or was the wrong host. */
  readonly refusal: DomainError | null;
}

/** What is going to change in the cluster when the node joins. */
export interface JoinPlans {
  /** The dead member that the node replaces. */
  readonly replacedId?: string | undefined;
  readonly turnsOverlayOn?: (paths: readonly NetworkPath[]) => boolean;
}

type Trial = Attempt & { readonly node: ReachedNode | null; readonly error: unknown };

/** Checks a node that wants to join, both from the manager and on the node itself. */
@Injectable()
export class NodeExaminer {
  constructor(
    private readonly requests: TestRequests,
    private readonly firewall: FirewallNodes,
    private readonly network: NetworkTest,
    private readonly transactor: Transactor,
  ) {}

  /** Tries all addresses in parallel, and uses the first one, in the key's order, at which the right host answers. */
  async reach(key: JoinKey, addresses: readonly string[] | null): Promise<Reach> {
    const trials = await Promise.all(
      (addresses ?? key.addresses).slice(0, 16).map((address) => tryAddress(key, address)),
    );
    const node = trials.find((trial) => trial.node !== null)?.node ?? null;
    if (node !== null) {
      const own = node.facts.links.flatMap((link) => link.addresses.map(({ address }) => address));
      await this.firewall.admitGuest([...(addresses ?? []), ...key.addresses, ...own]);
    }
    const refusals = trials.flatMap(({ error }) =>
      error instanceof DomainError && error.code !== 'node-unreachable' ? [error] : [],
    );
    return { check: reachCheck(trials, key.port), node, refusal: node === null ? (refusals[0] ?? null) : null };
  }

  /** The checks that the manager evaluates without the node's help. */
  async ownChecks({ facts, clock }: ReachedNode): Promise<CheckResult[]> {
    const { id } = await readCluster(this.transactor.reader);
    return [clockCheck(clock), versionCheck(facts), membershipCheck(facts, id)];
  }

  /** The checks that the node runs, except those that the manager has already made. */
  async nodeChecks(
    { client, facts }: ReachedNode,
    roles: readonly MachineRole[],
    { replacedId, turnsOverlayOn }: JoinPlans = {},
  ): Promise<{ checks: CheckResult[]; paths: readonly NetworkPath[] }> {
    const own = new Set(['reach-node', 'clock-skew', 'agent-version', 'membership']);
    const checks = await client.test(await this.requests.make(roles, replacedId));
    const used = await methodsInUse(this.transactor.reader);
    const findings = await this.network.testHost(client, facts, replacedId);
    const hasOverlay =
      (await readCluster(this.transactor.reader)).overlay !== null || turnsOverlayOn?.(findings.paths) === true;
    const ofNode = checks.filter(({ check }) => !own.has(check));
    return { checks: judgedByUse(judgeByPackets(ofNode, findings, roles, hasOverlay), used), paths: findings.paths };
  }
}

async function tryAddress(key: JoinKey, address: string): Promise<Trial> {
  const { port, fingerprint, secret, nodeId } = key;
  const client = new JoinClient({ host: address, port, fingerprint }, secret);
  const began = performance.now();
  try {
    const { facts, clock } = await client.facts();
    if (facts.nodeId !== nodeId) {
      throw new DomainError(
        'join-key-foreign',
        `The host at ${address} has the node ID ${facts.nodeId}, but the key belongs to ${nodeId}.`,
      );
    }
    return { address, fault: null, latencyMs: performance.now() - began, node: { client, facts, clock }, error: null };
  } catch (error) {
    return { address, fault: messageOf(error), latencyMs: performance.now() - began, node: null, error };
  }
}
