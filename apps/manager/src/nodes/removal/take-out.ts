import { Injectable } from '@nestjs/common';
import { DomainError } from '#libs/errors';
import type { EntityManager } from 'typeorm';
import { ChangesService } from '../../changes/changes.service.js';
import type { MachinePreview } from '../../fleet/machine-documents/machine-state-publisher.js';
import type { Machine } from '../../fleet/machines/machine.js';
import { MachineRepository } from '../../fleet/machines/machine.repository.js';
import type { Actor } from '../../platform/actor/actor.js';
import { rowsOf } from '../../platform/database/rows-of.js';
import { releaseNodeAddresses } from '../../load-balancing/addresses/node-addresses.js';

interface TakenOut {
  readonly actor: Actor;
  readonly machineId: string;
  /** A forced removal waits for nothing, not even for an unconfirmed revision. */
  readonly isForced: boolean;
}

/**
 * Removes a node from all services. This is a normal change with its own revision, made within the removal operation.
 */
@Injectable()
export class TakeOut {
  constructor(
    private readonly changes: ChangesService,
    private readonly machines: MachineRepository,
  ) {}

  /** Dry run that returns what each node would do. `assert` throws if the removal is not allowed. */
  async rehearse(
    what: TakenOut,
    assert: (tx: EntityManager, machine: Machine) => Promise<void>,
  ): Promise<readonly MachinePreview[]> {
    const { plan } = await this.apply(what, { dryRun: true }, assert);
    return plan ?? [];
  }

  /** Safe to repeat: the second run finds nothing left to remove. */
  async carryOut(what: TakenOut, operationId: string): Promise<void> {
    await this.apply(what, { dryRun: false, operationId }, () => Promise.resolve());
  }

  private apply(
    { actor, machineId, isForced }: TakenOut,
    terms: { readonly dryRun: boolean; readonly operationId?: string },
    assert: (tx: EntityManager, machine: Machine) => Promise<void>,
  ): ReturnType<ChangesService['apply']> {
    return this.changes.apply({
      actor,
      ...terms,
      action: 'node.take-out',
      title: 'Remove a node from its services',
      // The admin confirms a removal by giving the node's name, so no separate confirmation of the blast radius is
      // required.
      ...(isForced ? {} : { confirmBlastRadius: true }),
      work: async (tx) => {
        const machine = await this.machines.lock(tx, machineId);
        if (machine === null) throw new DomainError('not-found', `There is no node ${machineId}.`);
        await assert(tx, machine);
        const subject = { type: 'node', id: machineId, name: machine.name };
        const gone = await rowsOf<{ address: string; port: number }>(
          tx,
          'DELETE FROM real_server WHERE node_id = $1 RETURNING address, port',
          [machineId],
        );
        await releaseNodeAddresses(tx, machineId);
        await this.machines.change(tx, machineId, { state: 'leaving' });
        return {
          subject,
          before: { state: machine.state, realServers: gone },
          after: { state: 'leaving', realServers: [] },
          object: null,
        };
      },
    });
  }
}
