import { Injectable } from '@nestjs/common';
import { actions, advise, DomainError } from '#libs/errors';
import type { EntityManager } from 'typeorm';
import { isSiteOwner } from '../../platform/actor/customers.js';
import { ConfigurationHistory } from '../model/configuration-history.js';
import type { ObjectPair } from '../model/revision.js';
import { RevisionRepository, type WaitingRevision } from '../model/revision.repository.js';
import type { Change, ChangeTerms } from '../change.js';
import type { Impact } from '../impact.js';
import { assertWithin } from './blast-radius.js';
import { ChangeControlRepository } from './change-control.repository.js';
import { HealthBefore } from './health-before.js';
import { findOwnersExcess } from './owner-allowance.js';
import { disturbs, onlyTakesOut } from './unconfirmed-lock.js';

/** Decides whether a load-balancing change may be made now, and starts its confirmation timer. */
@Injectable()
export class ChangeControl {
  constructor(
    private readonly settings: ChangeControlRepository,
    private readonly revisions: RevisionRepository,
    private readonly history: ConfigurationHistory,
    private readonly health: HealthBefore,
  ) {}

  /** Throws if the change conflicts with an unconfirmed revision or exceeds the blast radius. */
  async guard(
    tx: EntityManager,
    terms: Omit<Change<unknown>, 'work'>,
    impact: Impact,
    operationId: string | null,
  ): Promise<void> {
    // The cluster has only one waiting revision, so a customer could keep the operators from using it.
    if (terms.actor.role === 'customer' && terms.confirmWithinSeconds !== undefined)
      throw new DomainError('forbidden', 'A customer cannot make a change that waits for confirmation.');
    if (isSiteOwner(terms.actor)) await this.assertWithinAllowance(tx, terms.actor.userId, operationId);
    if (terms.confirmBlastRadius === undefined) return;
    const waiting = await this.revisions.unconfirmed(tx);
    if (waiting !== null && waiting.operationId !== operationId)
      await this.assertUndisturbed(tx, waiting, terms, impact, operationId);
    if (terms.confirmBlastRadius) return;
    const losing = impact.servers.filter(({ losesTraffic }) => losesTraffic).length;
    const enabled = (await this.settings.enabledServers(tx)) + losing;
    assertWithin(await this.settings.get(tx), impact, enabled);
  }

  /** What creates no revision, such as a backup or the run of a cron job, is never refused. */
  private async assertWithinAllowance(tx: EntityManager, userId: string, operationId: string | null): Promise<void> {
    const excess = await findOwnersExcess(tx, userId, operationId, (await this.settings.get(tx)).ownerChangesPerDay);
    if (excess !== null && (await this.changedBy(tx, operationId)).length > 0) throw excess;
  }

  private async assertUndisturbed(
    tx: EntityManager,
    waiting: WaitingRevision,
    terms: ChangeTerms,
    impact: Impact,
    operationId: string | null,
  ): Promise<void> {
    if (terms.confirmWithinSeconds !== undefined)
      throw waits(waiting, 'Only one revision can wait for confirmation at a time.');
    const change = {
      objects: await this.changedBy(tx, operationId),
      serviceIds: impact.services.map(({ id }) => id),
    };
    if (onlyTakesOut(change)) return;
    const held = {
      objects: await this.history.between(tx, waiting.number - 1, waiting.number),
      serviceIds: waiting.healthBefore.map(({ id }) => id),
    };
    if (disturbs(change, held)) throw waits(waiting, 'This change affects the same objects.');
  }

  /** Returns the objects that this transaction changed. A dry run has no revision, so its pending changes are used. */
  private async changedBy(tx: EntityManager, operationId: string | null): Promise<ObjectPair[]> {
    if (operationId === null) return this.history.pending(tx);
    const number = await this.revisions.ofOperation(tx, operationId);
    return number === null ? [] : this.history.between(tx, number - 1, number);
  }

  /** Returns the revision that an operation created, or null. Starts the confirmation timer if one was requested. */
  async begin(
    tx: EntityManager,
    terms: Omit<Change<unknown>, 'work'>,
    operationId: string,
    impact: Impact,
  ): Promise<number | null> {
    const number = await this.revisions.ofOperation(tx, operationId);
    if (number !== null && terms.continuesOperationId !== undefined)
      await this.revisions.continueAction(tx, number, terms.continuesOperationId);
    if (number !== null && terms.confirmWithinSeconds !== undefined) {
      await this.revisions.awaitConfirmation(
        tx,
        number,
        terms.confirmWithinSeconds,
        await this.health.captureHealth(impact),
      );
    }
    return number;
  }
}

function waits({ number, title, confirmBy, createdAt, ageSeconds }: WaitingRevision, why: string): DomainError {
  const given = ((confirmBy ?? createdAt).getTime() - createdAt.getTime()) / 1000;
  const id = String(number);
  return new DomainError(
    'revision-unconfirmed',
    `Revision ${number} (${title}) is waiting for confirmation until ${confirmBy?.toISOString() ?? ''}. ${why}`,
    {
      ...advise`Confirm it ${actions.call('confirmations.confirm', { id })}, or undo it at once ${actions.call('revisions.undo', { id })}.`,
      retryAfterSeconds: Math.max(1, Math.ceil(given - ageSeconds)),
    },
  );
}
