import { Injectable } from '@nestjs/common';
import { ReachRules } from '../../../changes/reach/reach-rules.js';
import { listServerEndpoints } from '../../../changes/reach/reaches.js';
import { AuditService } from '../../../records/audit/audit.service.js';
import { type Actor, recordedActor } from '../../../platform/actor/actor.js';
import { CommandOutbox } from '../../../fleet/commands/command-outbox.js';
import { Transactor } from '../../../platform/database/transactor.js';
import { IdempotencyService } from '../../../platform/idempotency/idempotency.service.js';
import { OperationsService } from '../../../records/operations/operations.service.js';
import type { TryChecks } from './check-trial.dto.js';
import { TrialDirectors } from './trial-director.js';
import { auditedTrial, TrialDrafts } from './trial-draft.js';

export const TRIAL_KIND = 'check-trial.run';

/** Has a director run the checks of a service that need not exist. The desired state does not change. */
@Injectable()
export class CheckTrials {
  constructor(
    private readonly drafts: TrialDrafts,
    private readonly directors: TrialDirectors,
    private readonly reach: ReachRules,
    private readonly operations: OperationsService,
    private readonly outbox: CommandOutbox,
    private readonly audit: AuditService,
    private readonly idempotency: IdempotencyService,
    private readonly transactor: Transactor,
  ) {}

  /** Starts a trial and returns the id of its operation, which is also the id of the trial. */
  begin(actor: Actor, input: TryChecks): Promise<string> {
    return this.transactor.run(async (tx) => {
      const { trial, directorIds } = await this.drafts.build(tx, input);
      const endpoints = trial.servers.flatMap((server) => listServerEndpoints(server, trial.checks, [0]));
      await this.reach.assertMayConnect(tx, actor, endpoints);
      const { id, name } = await this.directors.choose(tx, directorIds, input.directorId);
      const subject = { type: 'node', id, name };
      const count = `${trial.servers.length} ${trial.servers.length === 1 ? 'server' : 'servers'}`;
      const operation = await this.operations.create(tx, {
        kind: TRIAL_KIND,
        title: `Try checks on ${count} from ${name}`,
        steps: [],
        subject,
        actor: recordedActor(actor),
      });
      await this.outbox.add(tx, {
        machineId: id,
        machineName: name,
        type: 'health.trial',
        operationId: operation.id,
        payload: trial,
        step: { name: `trial:${name}`, title: `Probe ${count} from ${name}` },
      });
      await this.audit.append(tx, {
        actor,
        action: TRIAL_KIND,
        subject,
        before: null,
        after: auditedTrial(trial),
        result: 'succeeded',
        operationId: operation.id,
      });
      await this.idempotency.commit(tx, operation.id);
      return operation.id;
    });
  }
}
