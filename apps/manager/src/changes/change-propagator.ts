import { Injectable } from '@nestjs/common';
import type { EntityManager } from 'typeorm';
import { type Claim, claimsIn } from '../fleet/segment/claims.js';
import { recordedActor } from '../platform/actor/actor.js';
import { type MachinePreview, MachineStatePublisher } from '../fleet/machine-documents/machine-state-publisher.js';
import { endsOf } from '../fleet/machine-documents/order/foresee.js';
import type { Operation, OperationSubject } from '../records/operations/operation.js';
import { OperationsService } from '../records/operations/operations.service.js';
import type { Change } from './change.js';
import { ChangeControl } from './control/change-control.js';
import type { Impact } from './impact.js';
import { ImpactReader } from './impact-reader.js';
import { LockoutControl } from './control/lockout-control.js';
import { RepeatedChanges } from './repeated-changes.js';

/** A change without its `work` function. */
export type ChangeFrame = Omit<Change<unknown>, 'work'>;

/** The consequences of a change: what the nodes do, or would do in a dry run. */
export interface Propagated {
  /** Null in a dry run, and for changes that affect no node. */
  readonly operation: Operation | null;
  /** What the nodes would do. Null unless this is a dry run. */
  readonly plan: readonly MachinePreview[] | null;
  /** The affected services and servers. Null for changes that affect no node. */
  readonly impact: Impact | null;
  /** The configuration revision that the change created, or null if it created none. */
  readonly revision: number | null;
  /** IP addresses that no node of the cluster had before. */
  readonly claims: readonly Claim[];
  /** Set if the change could lock the admin out. It is rolled back after this time unless it is confirmed. */
  readonly trialSeconds?: number | undefined;
}

/**
 * Sends the changes that a transaction has written to the nodes. The change gets one operation, and each affected node
 * gets one new configuration document.
 */
@Injectable()
export class ChangePropagator {
  constructor(
    private readonly operations: OperationsService,
    private readonly publisher: MachineStatePublisher,
    private readonly impacts: ImpactReader,
    private readonly control: ChangeControl,
    private readonly lockout: LockoutControl,
    private readonly repeated: RepeatedChanges,
  ) {}

  async propagate(
    tx: EntityManager,
    asked: ChangeFrame,
    subject: OperationSubject,
    isChanged: boolean,
  ): Promise<Propagated> {
    const trialSeconds = await this.lockout.findDeadline(tx, asked, subject);
    const frame = trialSeconds === undefined ? asked : { ...asked, confirmWithinSeconds: trialSeconds };
    if (frame.dryRun) {
      const plan = await this.publisher.preview(tx);
      const ends = endsOf(plan);
      const impact = this.impacts.computeImpact(ends);
      await this.control.guard(tx, frame, impact, null);
      return { operation: null, plan, impact, revision: null, claims: claimsIn(ends) };
    }
    const id = frame.operationId ?? (await this.begin(tx, frame, subject));
    if (trialSeconds !== undefined) await this.lockout.startTrial(tx, id, trialSeconds);
    const published = await this.publisher.publish(tx, id);
    const announced = (await frame.announce?.(tx, id)) ?? 0;
    const isRepeated = !isChanged && published.length + announced === 0 && frame.operationId === undefined;
    const resent = isRepeated ? await this.repeated.resend(tx, id, subject) : 0;
    const impact = this.impacts.computeImpact(published);
    await this.control.guard(tx, frame, impact, id);
    const revision = await this.control.begin(tx, frame, id, impact);
    if (frame.operationId === undefined) await this.startApplyStep(tx, id, published.length + announced + resent);
    const operation = await this.operations.get(id, tx);
    return { operation, plan: null, impact, revision, claims: claimsIn(published), trialSeconds };
  }

  private async begin(tx: EntityManager, frame: ChangeFrame, subject: OperationSubject): Promise<string> {
    const { id } = await this.operations.create(tx, {
      kind: frame.action,
      title: frame.title,
      subject,
      actor: recordedActor(frame.actor),
      steps: [
        { name: 'store', title: 'Save the configuration' },
        { name: 'apply', title: 'Apply the change on the nodes' },
      ],
    });
    await this.operations.complete(id, 'store', undefined, tx);
    return id;
  }

  private async startApplyStep(tx: EntityManager, id: string, machines: number): Promise<void> {
    if (machines === 0 && !(await this.publisher.holdsBack(tx, id))) {
      await this.operations.skip(id, 'apply', 'No node is affected.', tx);
      await this.operations.succeed(id, null, tx);
    } else {
      await this.operations.begin(id, 'apply', tx);
      const line = `Sending the change to ${machines} ${machines === 1 ? 'node' : 'nodes'}.`;
      await this.operations.log(id, { line, isRoutine: true }, tx);
    }
  }
}
