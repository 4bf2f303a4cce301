import { Injectable } from '@nestjs/common';
import { type Voter, VOTERS_NEEDED } from '#libs/contracts';
import { DomainError } from '#libs/errors';
import type { EntityManager } from 'typeorm';
import { MachineRepository } from '../../fleet/machines/machine.repository.js';
import { readArbiter } from './arbiter-record.js';

/** The machines whose majority says who holds a writer role. */
@Injectable()
export class Voters {
  constructor(private readonly machines: MachineRepository) {}

  /** None while there is no writer role. */
  async read(tx: EntityManager): Promise<readonly Voter[]> {
    return (await readArbiter(tx))?.voters ?? [];
  }

  /** Why the cluster cannot have three; null: it can. */
  async obstacle(tx: EntityManager): Promise<string | null> {
    const members = (await this.machines.list(tx)).filter(({ state }) => state === 'member' || state === 'quarantined');
    const old = members.filter(({ facts }) => facts?.sections?.includes('arbiter') !== true);
    const able = members.filter((one) => !old.includes(one) && one.addresses.length > 0).length;
    if (able >= VOTERS_NEEDED) return null;
    const names = old
      .slice(0, 5)
      .map(({ name }) => name)
      .join(', ');
    return (
      `Writer roles need three voters, and the cluster has ${able}: two machines alone cannot tell a dead partner from a cut cable.` +
      (old.length === 0 ? '' : ` The agent is too old to vote on ${names}.`)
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
