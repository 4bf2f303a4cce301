import { Controller, HttpCode, Post } from '@nestjs/common';
import { ApiTags } from '@nestjs/swagger';
import { DomainError } from '#libs/errors';
import type { Actor } from '../../../platform/actor/actor.js';
import { CurrentActor, RequireScope } from '../../../platform/actor/auth.decorators.js';
import { ChangesService } from '../../changes.service.js';
import { NumberParam } from '../../../platform/http/bodies/id-param.js';
import { Creates, Shows } from '../../../platform/http/openapi.js';
import { RevisionView } from '../revision.dto.js';
import { RevisionRepository } from '../../model/revision.repository.js';
import { toRevisionView } from '../revision.view.js';
import type { Change } from '../../change.js';
import { LockoutControl } from '../../control/lockout-control.js';
import type { Revision } from '../../model/revision.js';

@ApiTags('revisions')
@RequireScope('services:write')
@Controller('api/v1/revisions')
export class ConfirmationsController {
  constructor(
    private readonly revisions: RevisionRepository,
    private readonly changes: ChangesService,
    private readonly lockout: LockoutControl,
  ) {}

  /** Confirms a revision, so that it is not rolled back automatically. Confirming it again has no effect. */
  @Post(':number/confirm')
  @HttpCode(200)
  @Creates('not-found')
  @Shows(RevisionView)
  async confirm(@CurrentActor() actor: Actor, @NumberParam() number: number): Promise<RevisionView> {
    const { guard } = this.lockout;
    const change: Change<Revision> = {
      actor,
      action: 'revision.confirm',
      title: `Confirm revision ${number}`,
      dryRun: false,
      work: async (tx) => {
        const before = await this.revisions.lock(tx, number);
        if (before.state !== 'confirmed') {
          if (before.state !== 'unconfirmed' || before.isOverdue) throw notWaiting(number, before.reason);
          await guard?.assertInEffect(tx);
          await this.revisions.end(tx, number, 'confirmed', null);
        }
        const after = await this.revisions.get(number, tx);
        const subject = { type: 'revision', id: String(number), name: `revision ${number}` };
        return { subject, before: { state: before.state }, after: { state: after.state }, object: after };
      },
    };
    const isOnTrial = (await guard?.isOnTrial()) === true;
    const { object } = await (isOnTrial ? this.changes.apply(change) : this.changes.store(change));
    return toRevisionView(object);
  }
}

const notWaiting = (number: number, reason: string | null): DomainError =>
  new DomainError(
    'conflict',
    `Revision ${number} is not waiting for confirmation${reason === null ? '.' : `: ${reason}`}`,
  );
