import { Injectable } from '@nestjs/common';
import { type DestinationTest, type DestinationTestResult, destinationTestResult } from '#libs/contracts';
import { DomainError, messageOf } from '#libs/errors';
import { MachineQuestions } from '../../fleet/commands/machine-questions.js';
import { type ReportingNode, Reports } from '../../fleet/node-reports/reports.js';
import type { Actor } from '../../platform/actor/actor.js';
import { Transactor } from '../../platform/database/transactor.js';
import { canChangeCredentials, mayHostData, readRepositories } from './repositories.js';

/** Longer than the node's own limit, so that the node's reason arrives. */
const PATIENCE_MS = 200_000;
const UNTESTED =
  'The destination is untested, because the cluster had no node for stores or databases. Save it again once there is one.';

type Candidate = Omit<DestinationTest, 'repositories'>;

interface Tested extends Pick<Candidate, 'location' | 'markerId'> {
  readonly testers: readonly ReportingNode[];
  readonly warnings: readonly string[];
  /** Why other nodes did not take part. */
  readonly skipped: readonly string[];
}

/** Has the nodes try a destination. */
@Injectable()
export class DestinationTests {
  private isRunning = false;

  constructor(
    private readonly reports: Reports,
    private readonly questions: MachineQuestions,
    private readonly transactor: Transactor,
  ) {}

  /** Throws if a node fails. The returned location has the host key that the nodes saw. */
  async run(actor: Actor, candidate: Candidate): Promise<Tested> {
    // Two runs of `restic init` at the same time leave a repository that cannot be opened.
    if (this.isRunning)
      throw new DomainError('conflict', 'A destination is being tested. Try again when that has ended.');
    this.isRunning = true;
    try {
      return await this.testOnNodes(actor, candidate);
    } finally {
      this.isRunning = false;
    }
  }

  /** The nodes take turns, and each must find the marker and the host key that the first one found. */
  private async testOnNodes(actor: Actor, { formerPasswords, ...candidate }: Candidate): Promise<Tested> {
    const all = await readRepositories(this.transactor.reader);
    const nodes = (await this.reports.readAll()).filter((node) => isManager(node) || mayHostData(node, all));
    const testers = selectTesters(nodes);
    const warnings = nodes.length === 0 ? [UNTESTED] : [];
    const skipped = nodes.filter((node) => node.report === null).map(explainSkip);
    if (nodes.length > 0 && testers.length === 0) throw new DomainError('conflict', skipped.join(' '));
    let { location, markerId } = candidate;
    for (const node of testers) {
      const repositories = all.filter(({ nodeIds }) => nodeIds.includes(node.id)).map(({ name }) => name);
      const formers = canChangeCredentials(node) ? { formerPasswords } : {};
      const result = await this.testOnNode(actor, node, { ...candidate, ...formers, location, markerId, repositories });
      markerId ??= result.markerId;
      if (location.kind === 'sftp' && result.knownHosts !== undefined)
        location = { knownHosts: result.knownHosts, ...location };
      warnings.push(...result.warnings.map((warning) => `${node.name}: ${warning}`));
    }
    return { location, markerId, testers, warnings, skipped };
  }

  private async testOnNode(
    actor: Actor,
    node: ReportingNode,
    payload: DestinationTest,
  ): Promise<DestinationTestResult> {
    try {
      const answer = await this.questions.queryNode(actor, {
        machineId: node.id,
        machineName: node.name,
        type: 'backup.test',
        kind: 'backup-destination.test',
        patienceMs: PATIENCE_MS,
        payload,
        title: `Test a backup destination on ${node.name}`,
        step: 'Write, read and delete a file',
      });
      return destinationTestResult.parse(answer);
    } catch (cause) {
      throw new DomainError('conflict', `The destination failed its test. ${messageOf(cause)}`, { cause });
    }
  }
}

const isManager = ({ roles }: ReportingNode): boolean => roles.includes('manager');

/** A node with a destination of its own need not reach the cluster's, so it tests only if no other node can. */
function selectTesters(nodes: readonly ReportingNode[]): ReportingNode[] {
  const able = nodes.filter(({ report }) => report !== null);
  const users = able.filter((node) => isManager(node) || node.report?.ownBackupPlace === undefined);
  return users.length > 0 ? users : able.slice(0, 1);
}

const explainSkip = ({ name, silence }: ReportingNode): string => `${name} could not test the destination. ${silence}`;
