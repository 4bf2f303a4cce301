import { Injectable } from '@nestjs/common';
import type { PackageSet } from '#libs/contracts';
import { DomainError } from '#libs/errors';
import { ChangesService } from '../../changes/changes.service.js';
import { CommandOutbox } from '../../fleet/commands/command-outbox.js';
import { type Actor, recordedActor } from '../../platform/actor/actor.js';
import { OperationsService } from '../../records/operations/operations.service.js';
import { NodeViews } from './node-views.js';

/** Has a node install the Debian packages that it reports as missing. */
@Injectable()
export class PackageInstallations {
  constructor(
    private readonly views: NodeViews,
    private readonly changes: ChangesService,
    private readonly operations: OperationsService,
    private readonly outbox: CommandOutbox,
  ) {}

  /** `sets` names work for which the node is not configured yet. Returns the id of the operation. */
  async begin(actor: Actor, id: string, sets: readonly PackageSet[], dryRun: boolean): Promise<string> {
    const node = await this.views.find(id);
    if (node === null) throw new DomainError('not-found', `There is no node ${id}.`);
    const { name, status } = node;
    if (!status.fresh) throw new DomainError('node-unreachable', status.reason);
    const payload = { packages: status.missingPackages, ...(sets.length === 0 ? {} : { sets: [...sets] }) };
    if (payload.packages.length + sets.length === 0)
      throw new DomainError('conflict', `${name} reports no missing package.`);
    const what = sets.length === 0 ? payload.packages.join(', ') : 'missing packages';
    const [action, title] = ['node.install-packages', `Install ${what} on ${name}`];
    const subject = { type: 'node', id, name };
    const { object } = await this.changes.store({
      actor,
      action,
      title,
      dryRun,
      work: async (tx) => {
        const operation = await this.operations.create(tx, {
          kind: action,
          title,
          steps: [],
          subject,
          actor: recordedActor(actor),
        });
        const step = { name: `install:${name}`, title: `Run apt on ${name}` };
        await this.outbox.add(tx, {
          machineId: id,
          machineName: name,
          type: 'packages.install',
          operationId: operation.id,
          payload,
          step,
        });
        return { subject, before: null, after: payload, object: operation };
      },
    });
    return object.id;
  }
}
