import { Injectable } from '@nestjs/common';
import { MEMBER_PATHS, type NodeFacts, pathProbeAnswer } from '#libs/contracts';
import { canonicalAddress, familyOf } from '#libs/domain';
import { DomainError, messageOf } from '#libs/errors';
import type { EntityManager } from 'typeorm';
import { type CallNode, NodeCalls } from '../../fleet/certificates/node-calls.js';
import type { Machine } from '../../fleet/machines/machine.js';
import { MachineRepository } from '../../fleet/machines/machine.repository.js';
import type { NetworkPath } from '../../fleet/machines/network-paths.js';
import { Transactor } from '../../platform/database/transactor.js';
import type { JoinClient } from './join-client.js';
import type { NetworkFindings } from './network-checks.js';
import { probeLink, probePaths, type RunProbeStep } from './probe-paths.js';

const MOST_DIRECTORS = 8;
const CALL = { path: MEMBER_PATHS.probe, limitMs: 15_000, longestAnswer: 10_000 } as const;

const runOnMember =
  (call: CallNode, machine: Machine): RunProbeStep =>
  async (body) =>
    pathProbeAnswer.parse(await call(machine, { ...CALL, body })).ends;

/** Finds out with test packets which kind of network lies between a host and the directors. */
@Injectable()
export class NetworkTest {
  constructor(
    private readonly machines: MachineRepository,
    private readonly calls: NodeCalls,
    private readonly transactor: Transactor,
  ) {}

  async testHost(client: JoinClient, facts: NodeFacts, replacedId?: string): Promise<NetworkFindings> {
    const reached = canonicalAddress(client.address);
    const isOnDevice = facts.links.some(({ addresses }) => addresses.some(({ address }) => address === reached));
    const natAddress = isOnDevice || familyOf(reached) === 'ipv6' ? undefined : reached;
    return this.test((step) => client.probe(step), [facts.nodeId, replacedId], natAddress);
  }

  /** Tests a member again, and stores the result. */
  async testMember(id: string): Promise<void> {
    const machine = await this.machines.get(id);
    const { paths, gaps } = await this.test(runOnMember(await this.calls.prepare(), machine), [id]);
    if (paths.length === 0)
      throw new DomainError('conflict', `The network of ${machine.name} cannot be tested. ${gaps.join(' ')}`);
    await this.record(id, paths);
  }

  /** Whether a host, or the member with that id, exchanges packets with one address of another member. */
  async testLink(host: JoinClient | string, peerId: string, peerAddress: string): Promise<boolean> {
    const call = await this.calls.prepare();
    const onHost: RunProbeStep =
      typeof host === 'string' ? runOnMember(call, await this.machines.get(host)) : (step) => host.probe(step);
    return probeLink(onHost, runOnMember(call, await this.machines.get(peerId)), peerAddress);
  }

  /** Stores a result in place of all earlier ones between the same nodes. */
  async record(id: string, paths: readonly NetworkPath[]): Promise<void> {
    const directorIds = [...new Set(paths.map(({ directorId }) => directorId))];
    // Each node has a transaction of its own, so that two tests cannot deadlock.
    await this.transactor.run((tx) => this.replacePaths(tx, id, directorIds, paths));
    for (const directorId of directorIds)
      await this.transactor.run((tx) => this.replacePaths(tx, directorId, [id], []));
  }

  private async replacePaths(
    tx: EntityManager,
    id: string,
    peerIds: readonly string[],
    paths: readonly NetworkPath[],
  ): Promise<void> {
    const facts = (await this.machines.lock(tx, id))?.facts ?? null;
    const stored = facts?.networkPaths ?? [];
    const kept = stored.filter(({ directorId }) => !peerIds.includes(directorId));
    if (facts === null || (paths.length === 0 && kept.length === stored.length)) return;
    await this.machines.change(tx, id, { facts: { ...facts, networkPaths: [...kept, ...paths] } });
  }

  private async test(
    onHost: RunProbeStep,
    exceptIds: readonly (string | undefined)[],
    natAddress?: string,
  ): Promise<NetworkFindings> {
    const directors = (await this.machines.list())
      .filter(({ id, roles, state }) => roles.includes('director') && state === 'member' && !exceptIds.includes(id))
      .slice(0, MOST_DIRECTORS);
    if (directors.length === 0) return { paths: [], gaps: ['No other node is a director.'] };
    const call = await this.calls.prepare();
    const results = await Promise.all(
      directors.map(async (director): Promise<NetworkFindings> => {
        const { id, name } = director;
        const addresses = director.addresses.map(({ address }) => address);
        try {
          const paths = await probePaths(onHost, { id, addresses, run: runOnMember(call, director) }, natAddress);
          return { paths, gaps: paths.length > 0 ? [] : [`No Ethernet device leads to ${name}.`] };
        } catch (error) {
          return { paths: [], gaps: [`The test with ${name} failed (${messageOf(error)}).`] };
        }
      }),
    );
    return { paths: results.flatMap(({ paths }) => paths), gaps: results.flatMap(({ gaps }) => gaps) };
  }
}
