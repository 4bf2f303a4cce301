import { Injectable } from '@nestjs/common';
import type { EntityManager } from 'typeorm';
import { ClusterViewReader } from '../../fleet/machine-documents/cluster-view.reader.js';
import { MachineStatePublisher } from '../../fleet/machine-documents/machine-state-publisher.js';
import { MachineStateRepository } from '../../fleet/machine-documents/machine-state.repository.js';
import { SYSTEM } from '../../platform/actor/system-actor.js';
import { BackgroundLoop } from '../../platform/common/background-loop.js';
import { Transactor } from '../../platform/database/transactor.js';
import { OperationsService } from '../../records/operations/operations.service.js';
import { writeMailPlacement } from '../model/mail-placement.js';
import { MailPlacements } from './mail-placements.js';

const EVERY_MS = 2000;

/** Takes the next step of a change of the mail nodes when the nodes have confirmed the previous step. */
@Injectable()
export class MailPlacementWatch extends BackgroundLoop {
  constructor(
    private readonly placements: MailPlacements,
    private readonly views: ClusterViewReader,
    private readonly states: MachineStateRepository,
    private readonly publisher: MachineStatePublisher,
    private readonly operations: OperationsService,
    private readonly transactor: Transactor,
  ) {
    super(EVERY_MS, EVERY_MS, 'Changing the nodes of the mail service is delayed');
  }

  async work(): Promise<void> {
    const { reader } = this.transactor;
    const { isChanged, awaitsReports } = await this.placements.decide(reader, await this.views.context(reader));
    if (isChanged) await this.transactor.run((tx) => this.advance(tx));
    else if (!awaitsReports) this.sleepUntilChanged(['mail_service', 'machine', 'machine_state']);
  }

  private async advance(tx: EntityManager): Promise<void> {
    await this.states.takeTurn(tx);
    const { placement, changesDocuments } = await this.placements.decide(tx, await this.views.context(tx));
    if (!changesDocuments) return writeMailPlacement(tx, placement);
    const title = 'Update the nodes of the mail service';
    const { id } = await this.operations.create(tx, { kind: 'node.follow', title, actor: SYSTEM, steps: [] });
    await this.publisher.publish(tx, id, 'later');
  }
}
