import { Injectable } from '@nestjs/common';
import { actions, advise, DomainError, messageOf } from '#libs/errors';
import type { JoinKey } from '#libs/join-key';
import { readCluster } from '../../fleet/cluster/read-cluster.js';
import { Clock } from '../../platform/config/clock.js';
import { Transactor } from '../../platform/database/transactor.js';
import { OperationsService } from '../../records/operations/operations.service.js';
import { NodeAdmission } from '../joining/node-admission.js';
import { Enrolments } from '../joining/enrolments.js';
import { JoinTest } from '../joining/join-test.js';
import { NodeExaminer, type ReachedNode } from '../joining/node-examiner.js';
import { readTaskKey } from './task-key.js';
import type { Machine } from '../../fleet/machines/machine.js';
import { MachineRepository } from '../../fleet/machines/machine.repository.js';
import { MachineWait } from './machine-wait.js';
import type { AddInput, NodeTask } from './node-task.js';
import { TaskHandler } from './task-handler.js';
import { TaskPace } from './task-pace.js';
import { FirewallNodes } from '../firewall/firewall-nodes.js';

/** The steps of adding a node. If the node is already a member, the steps up to and including `enrol` are complete. */
export const ADD_STEPS = [
  { name: 'reach', title: 'Reach the node' },
  { name: 'test', title: 'Test the node' },
  { name: 'certificate', title: 'Issue its certificate' },
  { name: 'queue-access', title: 'Open its queue' },
  { name: 'enrol', title: 'Enrol the node' },
  { name: 'first-contact', title: "Wait for the node's first report" },
  { name: 'configuration', title: 'Apply its configuration' },
] as const;
type StepName = (typeof ADD_STEPS)[number]['name'];

const STEPS_OF_ENROLMENT: readonly StepName[] = ['reach', 'test', 'certificate', 'queue-access', 'enrol'];
const QUEUE_PATIENCE_MS = 60_000;

/** Adds a node step by step. When restarted, it resumes where it stopped. */
@Injectable()
export class AddNodeTask extends TaskHandler {
  readonly kind = 'add';

  constructor(
    private readonly examiner: NodeExaminer,
    private readonly joinTest: JoinTest,
    private readonly enrolments: Enrolments,
    private readonly admission: NodeAdmission,
    private readonly machineWait: MachineWait,
    private readonly machines: MachineRepository,
    private readonly operations: OperationsService,
    private readonly pace: TaskPace,
    private readonly firewall: FirewallNodes,
    private readonly transactor: Transactor,
    private readonly clock: Clock,
  ) {
    super();
  }

  async run(task: NodeTask<AddInput>): Promise<void> {
    const { operationId, machineId } = task;
    const machine = await this.machines.get(machineId);
    let warnings: readonly string[] = [];
    if (machine.state === 'joining') warnings = await this.enrol(task, machine);
    else for (const name of STEPS_OF_ENROLMENT) await this.operations.complete(operationId, name);
    await this.step(operationId, 'first-contact', () => this.machineWait.forReport(operationId, machineId));
    await this.step(operationId, 'configuration', async () => {
      const lateIds = (await this.firewall.listLateNodeIds()).filter((id) => id !== machineId);
      await this.machineWait.forAnswers(operationId, undefined, lateIds);
      await this.machineWait.forSections(operationId, machineId);
    });
    await this.operations.succeed(operationId, { nodeId: machineId, ...(warnings.length > 0 && { warnings }) });
  }

  /** Returns the warnings of the node's test. */
  private async enrol(task: NodeTask<AddInput>, machine: Machine): Promise<string[]> {
    const { operationId, machineId, input } = task;
    const key = readTaskKey(task, this.clock.now());
    const node = await this.step(operationId, 'reach', () => this.reach(key, input.addresses));
    await this.admission.recordFacts(machineId, key, node.facts);
    const warnings = await this.step(operationId, 'test', () =>
      this.joinTest.pass(operationId, node, machine, input.acceptWarnings),
    );
    const certificate = await this.step(operationId, 'certificate', async () =>
      this.enrolments.certify(machineId, await node.client.csr()),
    );
    const password = await this.step(operationId, 'queue-access', () => this.openQueue(operationId, machineId));
    await this.step(operationId, 'enrol', async () => {
      await node.client.enrol(await this.enrolments.make(machine, certificate, password));
      await this.admission.admitNode(operationId, machine);
    });
    return warnings;
  }

  private async step<T>(operationId: string, name: StepName, work: () => Promise<T>): Promise<T> {
    await this.pace.check(operationId);
    await this.operations.begin(operationId, name);
    const result = await work();
    await this.operations.complete(operationId, name);
    return result;
  }

  private async reach(key: JoinKey, addresses: readonly string[] | null): Promise<ReachedNode> {
    const { check, node, refusal } = await this.examiner.reach(key, addresses);
    if (node === null) throw refusal ?? new DomainError('node-unreachable', check.measured, { hint: check.fix });
    const { id } = await readCluster(this.transactor.reader);
    const { memberOf } = node.facts;
    if (memberOf === null || memberOf === id) return node;
    throw new DomainError('node-of-another-cluster', `${key.hostname} is a member of the cluster ${memberOf}.`, {
      hint: 'Remove the node from that cluster, or run "directorate-agent leave" on it. Then create a new key.',
    });
  }

  private async openQueue(operationId: string, machineId: string): Promise<string> {
    let fault = '';
    const password = await this.pace.until(operationId, QUEUE_PATIENCE_MS, 500, async () => {
      try {
        return await this.enrolments.openQueue(machineId);
      } catch (error) {
        fault = messageOf(error);
        return null;
      }
    });
    if (password !== null) return password;
    throw new DomainError(
      'unavailable',
      `Cannot create the node's Redis user: ${fault}`,
      advise`Check that Redis is running, then ${actions.repeat()}.`,
    );
  }
}
