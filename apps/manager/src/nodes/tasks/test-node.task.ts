import { Injectable } from '@nestjs/common';
import type { CheckResult } from '#libs/contracts';
import { messageOf } from '#libs/errors';
import type { JoinKey } from '#libs/join-key';
import { Clock } from '../../platform/config/clock.js';
import { Transactor } from '../../platform/database/transactor.js';
import { OperationsService } from '../../records/operations/operations.service.js';
import { CheckSteps } from '../joining/check-steps.js';
import { readTaskKey } from './task-key.js';
import { worstResult } from '../joining/manager-checks.js';
import { NodeExaminer, type ReachedNode } from '../joining/node-examiner.js';
import { NodeTestRepository } from '../joining/node-test.repository.js';
import type { NodeTask, TestInput } from './node-task.js';
import { TaskHandler } from './task-handler.js';

/** The step during which the node runs its own checks. Each result then becomes a separate step. */
export const MEASURE_STEP = { name: 'measure', title: 'The node runs its checks' } as const;

/** Tests a node without changing anything, and stores the report. */
@Injectable()
export class TestNodeTask extends TaskHandler {
  readonly kind = 'test';

  constructor(
    private readonly examiner: NodeExaminer,
    private readonly steps: CheckSteps,
    private readonly tests: NodeTestRepository,
    private readonly operations: OperationsService,
    private readonly transactor: Transactor,
    private readonly clock: Clock,
  ) {
    super();
  }

  async run(task: NodeTask<TestInput>): Promise<void> {
    const { operationId, input } = task;
    const key = readTaskKey(task, this.clock.now());
    const checks = await this.examine(operationId, key, input);
    const { nodeId, hostname } = key;
    const verdict = worstResult(checks);
    await this.transactor.run(async (tx) => {
      const report = { operationId, nodeId, hostname, roles: [...input.roles], verdict, checks };
      const nodeTestId = await this.tests.insert(tx, report);
      await this.operations.succeed(operationId, { nodeTestId, verdict, checks }, tx);
    });
  }

  private async examine(operationId: string, key: JoinKey, input: TestInput): Promise<CheckResult[]> {
    const { check, node, refusal } = await this.examiner.reach(key, input.addresses);
    if (refusal !== null) throw refusal;
    const checks = [check];
    await this.steps.show(operationId, check);
    if (node !== null) {
      for (const own of await this.examiner.ownChecks(node)) {
        checks.push(own);
        await this.steps.show(operationId, own);
      }
      checks.push(...(await this.measure(operationId, node, input)));
    }
    return checks;
  }

  private async measure(operationId: string, node: ReachedNode, { roles }: TestInput): Promise<CheckResult[]> {
    await this.transactor.run((tx) => this.operations.addStep(tx, operationId, MEASURE_STEP));
    await this.operations.begin(operationId, MEASURE_STEP.name);
    try {
      const { checks } = await this.examiner.nodeChecks(node, roles);
      await this.operations.complete(operationId, MEASURE_STEP.name, `${checks.length} checks.`);
      for (const check of checks) await this.steps.show(operationId, check);
      return checks;
    } catch (error) {
      await this.operations.failStep(operationId, MEASURE_STEP.name, messageOf(error));
      throw error;
    }
  }
}
