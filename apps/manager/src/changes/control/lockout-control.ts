import { Injectable } from '@nestjs/common';
import type { EntityManager } from 'typeorm';
import type { OperationSubject } from '../../records/operations/operation.js';
import type { Change } from '../change.js';
import { RevisionRecorder } from '../model/revision-recorder.js';
import { RevisionRepository } from '../model/revision.repository.js';
import { lockUntilCommit } from '../../platform/database/advisory-locks.js';

/** Knows the configuration with which admins can lock themselves out. */
export interface LockoutGuard {
  /** Judges what the transaction has written so far. */
  mayLockOut(tx: EntityManager): Promise<boolean>;
  /** Whether the nodes would roll the waiting revision back on their own, and so must learn of its confirmation. */
  isOnTrial(): Promise<boolean>;
  /** Throws unless the waiting revision is in effect. Otherwise its confirmation would prove nothing. */
  assertInEffect(tx: EntityManager): Promise<void>;
}

const DEFAULT_SECONDS = 120;

/** Makes a change wait for confirmation if it could lock the admin out, whichever route it came by. */
@Injectable()
export class LockoutControl {
  guard: LockoutGuard | undefined;

  constructor(
    private readonly revisions: RevisionRepository,
    private readonly recorder: RevisionRecorder,
  ) {}

  /** Returns the seconds within which the change must be confirmed, or undefined if it is harmless. */
  async findDeadline(
    tx: EntityManager,
    change: Omit<Change<unknown>, 'work'>,
    subject: OperationSubject,
  ): Promise<number | undefined> {
    if (change.action === 'revision.roll-back' || (await this.guard?.mayLockOut(tx)) !== true) return undefined;
    if (change.action === 'revision.undo') {
      // This undo only anticipates a rollback. If it were rolled back itself, the unwanted change would return.
      const { confirmBy, isOverdue } = await this.revisions.lock(tx, Number(subject.id));
      if (confirmBy !== null && !isOverdue) return undefined;
    }
    return change.confirmWithinSeconds ?? DEFAULT_SECONDS;
  }

  /** Call this before the documents are published, because they must say that the change is unconfirmed. */
  async startTrial(tx: EntityManager, operationId: string, seconds: number): Promise<void> {
    // The publisher takes this lock before that of the revisions, and another order could deadlock.
    await lockUntilCommit(tx, 'machine-documents');
    const number = await this.recorder.record(tx, operationId);
    // If another revision is waiting, `ChangeControl` refuses this one.
    if (number !== null && (await this.revisions.unconfirmed(tx)) === null)
      await this.revisions.awaitConfirmation(tx, number, seconds, []);
  }
}
