import { Injectable } from '@nestjs/common';
import type { CommandType } from '#libs/contracts';
import { DomainError, messageOf } from '#libs/errors';
import type { ChangeResult } from '../../../changes/changes.service.js';
import { type MachineQuestion, MachineQuestions } from '../../../fleet/commands/machine-questions.js';
import type { Actor } from '../../../platform/actor/actor.js';
import { Transactor } from '../../../platform/database/transactor.js';
import type { Precondition } from '../../../platform/http/headers/etag.js';
import { invalidInput } from '../../../platform/http/problems/validation.pipe.js';
import { SEALED } from '../../../platform/secrets/seal-mark.js';
import { SecretCipher } from '../../../platform/secrets/secret-cipher.js';
import { AuditService } from '../../../records/audit/audit.service.js';
import type { FenceDeviceView, SetFenceDevice } from '../api/partnership.dto.js';
import type { RedundancyView } from '../api/redundancy.dto.js';
import { fenceViews, partnerOf } from '../status/partnership-views.js';
import { RoleStatus } from '../status/role-status.js';
import { nodeIn, reportIn, type RolesSnapshot } from '../status/roles-snapshot.js';
import { hasQuorum } from '../status/voter-views.js';
import { findDeviceFault, sharesTarget } from './fence-faults.js';
import { RedundancySettings } from './redundancy-settings.js';

type Result = Promise<ChangeResult<RedundancyView>>;
type Question<T extends CommandType> = Pick<MachineQuestion<T>, 'machineId' | 'type' | 'payload' | 'title' | 'step'>;

const PATIENCE_MS = 60_000;

function deviceOf(snapshot: RolesSnapshot, nodeId: string): FenceDeviceView {
  const device = fenceViews(snapshot).find((one) => one.nodeId === nodeId);
  if (device === undefined) throw new DomainError('not-found', 'That node has no fence device.');
  return device;
}

/**
 * Manages the two ways in which a voter can be allowed to continue without a majority: a fence device that powers the
 * other voter off, and an admin's confirmation that the other voters are off.
 */
@Injectable()
export class PartnerOrders {
  constructor(
    private readonly status: RoleStatus,
    private readonly settings: RedundancySettings,
    private readonly questions: MachineQuestions,
    private readonly cipher: SecretCipher,
    private readonly audit: AuditService,
    private readonly transactor: Transactor,
  ) {}

  async setFence(
    actor: Actor,
    nodeId: string,
    input: SetFenceDevice,
    precondition: Precondition,
    dryRun: boolean,
  ): Result {
    const snapshot = await this.status.snapshot();
    if (!snapshot.machines.has(nodeId)) throw new DomainError('not-found', `The cluster has no member ${nodeId}.`);
    const { kind, host, port = null, userName = '', target = null, verifiesCertificate = true } = input;
    const fault = findDeviceFault(input);
    if (fault !== null) throw invalidInput([fault]);
    const twin = fenceViews(snapshot).find(
      (one) => one.nodeId !== nodeId && sharesTarget(one, { kind, host, port, target }),
    );
    if (twin !== undefined)
      throw invalidInput([{ pointer: '/host', message: `is already the fence device of ${twin.name}` }]);
    const password = SEALED + (await this.cipher.encrypt(input.password));
    const device = { kind, host, port, userName, password, target, verifiesCertificate };
    return this.settings.setFence(actor, nodeId, device, precondition, dryRun);
  }

  async removeFence(actor: Actor, nodeId: string, precondition: Precondition, dryRun: boolean): Result {
    deviceOf(await this.status.snapshot(), nodeId);
    return this.settings.setFence(actor, nodeId, null, precondition, dryRun);
  }

  async testFence(actor: Actor, nodeId: string): Promise<FenceDeviceView> {
    const snapshot = await this.status.snapshot();
    const [device, machineId] = [deviceOf(snapshot, nodeId), partnerOf(snapshot, nodeId)];
    if (machineId === undefined)
      throw new DomainError(
        'conflict',
        `${device.name} is not one of exactly two voters, so its fence device is not used.`,
      );
    const title = `Test the fence device of ${device.name}`;
    await this.ask(actor, snapshot, {
      machineId,
      type: 'fence.test',
      payload: {},
      title,
      step: 'Ask whether the power is on',
    });
    return Object.assign(device, { trouble: null });
  }

  async voteAlone(actor: Actor, machineId: string): Promise<void> {
    const snapshot = await this.status.snapshot();
    const { name } = nodeIn(snapshot, machineId);
    if (!snapshot.voterIds.includes(machineId))
      throw invalidInput([{ pointer: '/nodeId', message: 'must be a voter' }]);
    if (hasQuorum(snapshot))
      throw new DomainError(
        'conflict',
        'The voters had a quorum at their last report, so there is nothing to confirm.',
      );
    const livingId = snapshot.voterIds.find((id) => id !== machineId && reportIn(snapshot, id) !== null);
    if (livingId !== undefined)
      throw new DomainError('conflict', `${nodeIn(snapshot, livingId).name} still reports, so it is not off.`);
    // Write the audit entry before the command is sent, so that the admin's confirmation is on record even if the
    // command fails.
    await this.transactor.run((tx) =>
      this.audit.append(tx, {
        actor,
        action: 'redundancy.vote-alone',
        subject: { type: 'node', id: machineId, name },
        before: null,
        after: { othersAreOff: true },
        result: 'succeeded',
        operationId: null,
      }),
    );
    const payload = { until: new Date(snapshot.now.getTime() + PATIENCE_MS).toISOString() };
    await this.ask(actor, snapshot, {
      machineId,
      type: 'arbiter.vote-alone',
      payload,
      title: `Let ${name} vote alone`,
      step: 'Continue without the other voters',
    });
  }

  private async ask<T extends CommandType>(
    actor: Actor,
    snapshot: RolesSnapshot,
    question: Question<T>,
  ): Promise<void> {
    const { name } = nodeIn(snapshot, question.machineId);
    if (reportIn(snapshot, question.machineId) === null) {
      throw new DomainError('conflict', `The agent on ${name} is not reporting.`);
    }
    await this.questions
      .queryNode(actor, { ...question, kind: question.type, machineName: name, patienceMs: PATIENCE_MS })
      .catch((cause: unknown) => {
        throw new DomainError('conflict', messageOf(cause), { cause });
      });
  }
}
