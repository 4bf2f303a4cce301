import { isDeepStrictEqual } from 'node:util';
import { Injectable } from '@nestjs/common';
import { MachineStatePublisher } from '../../fleet/machine-documents/machine-state-publisher.js';
import { MachineStateRepository } from '../../fleet/machine-documents/machine-state.repository.js';
import { ReportNews } from '../../fleet/observations/report-news.js';
import { SYSTEM } from '../../platform/actor/system-actor.js';
import { BackgroundLoop } from '../../platform/common/background-loop.js';
import { Transactor } from '../../platform/database/transactor.js';
import { OperationsService } from '../../records/operations/operations.service.js';
import { readArbiter } from './arbiter-record.js';

const EVERY_MS = 60_000;

/**
 * Sends the nodes a new arbiter configuration when it changes without any action by an admin. That happens after the
 * arbiter has first started or has lost its data, when a witness can become a voter, and when a certificate is due for
 * renewal.
 */
@Injectable()
export class ArbiterWatch extends BackgroundLoop {
  private readonly reported = new Map<string, string>();

  constructor(
    private readonly news: ReportNews,
    private readonly states: MachineStateRepository,
    private readonly publisher: MachineStatePublisher,
    private readonly operations: OperationsService,
    private readonly transactor: Transactor,
  ) {
    super(EVERY_MS, EVERY_MS, 'Updating the voters is delayed');
  }

  override onApplicationBootstrap(): void {
    this.news.listen((machineId, { arbiter, etcdVersion }) => {
      const voting = arbiter?.hasQuorum === true ? JSON.stringify([arbiter.id, arbiter.voter]) : '';
      // An upgrade of etcd can enable a witness to become a voter.
      const text = voting + (etcdVersion ?? '') + (arbiter?.isEmpty === true ? ' empty' : '');
      if (text !== '' && text !== this.reported.get(machineId)) this.runSoon();
      this.reported.set(machineId, text);
    });
    super.onApplicationBootstrap();
  }

  protected async work(): Promise<void> {
    if ((await readArbiter(this.transactor.reader)) === null) return;
    await this.transactor.run(async (tx) => {
      await this.states.takeTurn(tx);
      const changed = await this.publisher.preview(tx);
      if (changed.every(({ before, after }) => isDeepStrictEqual(before?.sections?.arbiter, after.sections?.arbiter)))
        return;
      const title = 'Bring the voters and their certificates up to date';
      const { id } = await this.operations.create(tx, { kind: 'node.follow', title, actor: SYSTEM, steps: [] });
      await this.publisher.publish(tx, id, 'later');
    });
  }
}
