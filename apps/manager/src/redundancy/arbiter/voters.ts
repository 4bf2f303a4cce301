import { Injectable } from '@nestjs/common';
import type { Voter } from '#libs/contracts';
import { DomainError } from '#libs/errors';
import type { EntityManager } from 'typeorm';
import { MachineRepository } from '../../fleet/machines/machine.repository.js';
import { isFresh } from '../../fleet/observations/freshness.js';
import { ObservationStore } from '../../fleet/observations/observation-store.js';
import { Clock } from '../../platform/config/clock.js';
import { readArbiter } from './arbiter-record.js';
import { areEnough } from './partnerships.js';

const namesOf = (machines: readonly { readonly name: string }[]): string =>
  machines
    .slice(0, 5)
    .map(({ name }) => name)
    .join(', ');

/** The nodes whose majority decides who holds a writer role. */
@Injectable()
export class Voters {
  constructor(
    private readonly machines: MachineRepository,
    private readonly observations: ObservationStore,
    private readonly clock: Clock,
  ) {}

  /** Returns an empty list while there is no writer role. */
  async read(tx: EntityManager): Promise<readonly Voter[]> {
    return (await readArbiter(tx))?.voters ?? [];
  }

  /** Returns why the cluster cannot have enough voters, or null if it can. */
  async obstacle(tx: EntityManager): Promise<string | null> {
    const members = (await this.machines.list(tx)).filter(({ state }) => state === 'member' || state === 'quarantined');
    const able = members.filter(
      ({ facts, addresses }) => facts?.sections?.includes('arbiter') === true && addresses.length > 0,
    );
    const bare = able.filter(({ id }) => this.observations.getLatest(id)?.report.hasEtcd === false);
    if (areEnough(able.filter((one) => !bare.includes(one)).map(({ facts }) => ({ sections: facts?.sections }))))
      return null;
    const needed = 'Writer roles need at least two voters';
    if (bare.length > 0) return `${needed}, and etcd is missing on ${namesOf(bare)}: apt install etcd-server`;
    const joining = members.filter(({ facts }) => facts?.sections?.includes('partnership') !== true);
    return `${needed}, and ${joining.length > 0 ? `these nodes have not finished joining: ${namesOf(joining)}` : `the cluster has ${able.length}`}.`;
  }

  /** Whether the voters have ever had a majority. Until then, no role can have been held. */
  async haveStarted(tx: EntityManager): Promise<boolean> {
    return (await readArbiter(tx))?.founders.length === 0;
  }

  /** A running service that gets a writer role stops until it holds that role, so the voters must be able to grant it. */
  async assertWorking(tx: EntityManager): Promise<void> {
    const [arbiter, now] = [await readArbiter(tx), this.clock.now()];
    const reports = (await this.machines.list(tx)).flatMap(({ id }) => {
      const seen = this.observations.getLatest(id);
      return isFresh(seen, now) ? [seen.report] : [];
    });
    const hasMajority =
      arbiter === null
        ? reports.filter(({ hasEtcd }) => hasEtcd !== false).length >= 2
        : reports.some(({ arbiter: seen }) => seen?.hasQuorum === true && (seen.id ?? arbiter.id) === arbiter.id);
    if (hasMajority) return;
    throw new DomainError(
      'conflict',
      'The voters have no majority at the moment, so this change would stop the service.',
      {
        hint: 'Check the nodes and "directorate redundancy status", and try again when a majority votes.',
      },
    );
  }

  async assertPossible(tx: EntityManager): Promise<void> {
    const obstacle = await this.obstacle(tx);
    if (obstacle === null) return;
    throw new DomainError('conflict', obstacle, {
      hint: 'Add a node with the role witness: any small host with the agent and the package etcd-server will do.',
    });
  }
}
