import { Injectable } from '@nestjs/common';
import type { CheckResult } from '#libs/contracts';
import { actions, advise, DomainError } from '#libs/errors';
import { OperationsService } from '../../records/operations/operations.service.js';
import type { Machine } from '../../fleet/machines/machine.js';
import { worstResult } from './manager-checks.js';
import { NetworkTest } from './network-test.js';
import { NodeExaminer, type ReachedNode } from './node-examiner.js';

/** The test that runs before every join, even if the node was already tested. */
@Injectable()
export class JoinTest {
  constructor(
    private readonly examiner: NodeExaminer,
    private readonly network: NetworkTest,
    private readonly operations: OperationsService,
  ) {}

  /** Returns the accepted warnings, or throws `node-test-failed`. The operation's log gets each warning or failure. */
  async pass(operationId: string, node: ReachedNode, machine: Machine, acceptWarnings: boolean): Promise<string[]> {
    const isOurs = node.facts.memberOf !== null;
    const checks = await this.checksOf(node, machine);
    // The membership check is ignored for a node that already belongs to this cluster, so that the node can join again
    // even though the manager has no record of it.
    const bad = checks.filter(({ check, result }) => result !== 'pass' && !(check === 'membership' && isOurs));
    for (const { result, title, measured } of bad) {
      await this.operations.log(operationId, `${result}: ${title}: ${measured}`);
    }
    const verdict = worstResult(bad);
    if (verdict === 'pass' || (verdict === 'warn' && acceptWarnings))
      return bad.map(({ title, measured }) => `${title}: ${measured}`);
    throw refusal(bad, verdict);
  }

  /**
   * Runs the checks for a node. A node that was already enrolled with this join key has passed the test before, so the
   * result for such a node is an empty list.
   */
  private async checksOf(node: ReachedNode, machine: Machine): Promise<CheckResult[]> {
    try {
      const { checks, paths } = await this.examiner.nodeChecks(node, machine.roles);
      await this.network.record(machine.id, paths);
      return [...(await this.examiner.ownChecks(node)), ...checks];
    } catch (error) {
      if (error instanceof DomainError && error.code === 'join-key-used' && node.facts.memberOf !== null) return [];
      throw error;
    }
  }
}

function refusal(bad: readonly CheckResult[], verdict: 'warn' | 'fail'): DomainError {
  const fix = bad.find(({ result }) => result === verdict)?.fix ?? '';
  const advice =
    verdict === 'warn'
      ? advise`${fix && `${fix} `}To add the node as it is, ${actions.repeatWith('acceptWarnings')}.`
      : { hint: fix };
  const message = bad.map(({ title, measured }) => `${title}: ${measured}`).join(' · ');
  return new DomainError('node-test-failed', message.slice(0, 1500), advice);
}
