import { Injectable } from '@nestjs/common';
import { type Voter, VOTERS_NEEDED } from '#libs/contracts';
import { DomainError } from '#libs/errors';
import type { EntityManager } from 'typeorm';
import { MachineRepository } from '../../fleet/machines/machine.repository.js';
import { ObservationStore } from '../../fleet/observations/observation-store.js';
import { readArbiter } from './arbiter-record.js';

const namesOf = (machines: readonly { readonly name: string }[]): string =>
  machines
    .slice(0, 5)
    .map(({ name }) => name)
    .join(', ');

/** The machines whose majority says who holds a writer role. */
@Injectable()
export class Voters {
  constructor(
    private readonly machines: MachineRepository,
    private readonly observations: ObservationStore,
  ) {}

  /** None while there is no writer role. */
  async read(tx: EntityManager): Promise<readonly Voter[]> {
    return (await readArbiter(tx))?.voters ?? [];
  }

  /** Why the cluster cannot have three; null: it can. */
  async obstacle(tx: EntityManager): Promise<string | null> {
    const members = (await this.machines.list(tx)).filter(({ state }) => state === 'member' || state === 'quarantined');
    const old = members.filter(({ facts }) => facts?.sections?.includes('arbiter') !== true);
    const able = members.filter((one) => !old.includes(one) && one.addresses.length > 0);
    const bare = able.filter(({ id }) => this.observations.of(id)?.report.hasEtcd === false);
    if (able.length - bare.length >= VOTERS_NEEDED) return null;
    if (able.length >= VOTERS_NEEDED) {
      return `Writer roles need three voters, and etcd is missing on ${namesOf(bare)}: apt install etcd-server`;
    }
    return (
      `Writer roles need three voters, and the cluster has ${able.length}: two machines alone cannot tell a dead partner from a cut cable.` +
      (old.length === 0 ? '' : ` The agent is too old to vote on ${namesOf(old)}.`)
    );
  }

  async assertPossible(tx: EntityManager): Promise<void> {
    const obstacle = await this.obstacle(tx);
    if (obstacle === null) return;
    throw new DomainError('conflict', obstacle, {
      hint: 'Add a node with the role witness: any small machine with the agent and the package etcd-server will do.',
    });
  }
}
