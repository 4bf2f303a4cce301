import { Injectable } from '@nestjs/common';
import type { EntityManager } from 'typeorm';
import type { MachineSections, SectionContext } from '../../fleet/machine-documents/cluster-view.js';
import { ClusterViewReader } from '../../fleet/machine-documents/cluster-view.reader.js';
import { MachineStatePublisher } from '../../fleet/machine-documents/machine-state-publisher.js';
import { MachineStateRepository } from '../../fleet/machine-documents/machine-state.repository.js';
import { readRemovedNodeIds } from '../../fleet/machines/removed-nodes.js';
import { SYSTEM } from '../../platform/actor/system-actor.js';
import { Transactor } from '../../platform/database/transactor.js';
import { OperationsService } from '../../records/operations/operations.service.js';

/** Makes the members refuse the certificates of removed nodes (ADR 0066). */
@Injectable()
export class RevokedNodes {
  constructor(
    view: ClusterViewReader,
    private readonly states: MachineStateRepository,
    private readonly publisher: MachineStatePublisher,
    private readonly operations: OperationsService,
    private readonly transactor: Transactor,
  ) {
    view.contributeSections(readSections);
  }

  /** Call this after a node was deleted. It has an operation of its own, so that no removal waits for a node that is down. */
  announce(name: string): Promise<void> {
    return this.transactor.run(async (tx) => {
      await this.states.takeTurn(tx);
      if ((await this.publisher.preview(tx)).length === 0) return;
      const title = `Revoke the certificates of ${name}`;
      const { id } = await this.operations.create(tx, { kind: 'node.follow', title, actor: SYSTEM, steps: [] });
      await this.publisher.publish(tx, id, 'later');
    });
  }
}

async function readSections(tx: EntityManager, { machines }: SectionContext): Promise<Map<string, MachineSections>> {
  const removedNodes = await readRemovedNodeIds(tx);
  const able = removedNodes.length === 0 ? [] : machines.filter(({ sections }) => sections?.includes('removedNodes'));
  return new Map(able.map(({ id }) => [id, { removedNodes }]));
}
