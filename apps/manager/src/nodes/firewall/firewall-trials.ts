import { Injectable } from '@nestjs/common';
import type { EntityManager } from 'typeorm';
import { joinNames } from '#libs/domain';
import { DomainError } from '#libs/errors';
import { LockoutControl, type LockoutGuard } from '../../changes/control/lockout-control.js';
import { ConfigurationHistory } from '../../changes/model/configuration-history.js';
import { RevisionRepository } from '../../changes/model/revision.repository.js';
import { Transactor } from '../../platform/database/transactor.js';
import { type FirewallNode, FirewallNodes } from './firewall-nodes.js';
import { readFirewall } from './firewall.entity.js';
import { mayLockOut } from './may-lock-out.js';

interface Trial {
  readonly id: string;
  readonly revision: number;
  readonly confirmBy: Date;
  readonly seconds: number;
}

/** A trial is a change of the firewall that is in effect, but not confirmed yet. */
@Injectable()
export class FirewallTrials implements LockoutGuard {
  constructor(
    private readonly revisions: RevisionRepository,
    private readonly history: ConfigurationHistory,
    private readonly nodes: FirewallNodes,
    private readonly transactor: Transactor,
    control: LockoutControl,
  ) {
    control.guard = this;
  }

  async find(tx: EntityManager = this.transactor.reader): Promise<Trial | null> {
    const waiting = await this.revisions.unconfirmed(tx);
    if (waiting === null || !(await readFirewall(tx)).enabled) return null;
    const { number, operationId: id, confirmBy, createdAt } = waiting;
    const objects = await this.history.between(tx, number - 1, number);
    if (id === null || confirmBy === null || !objects.some(mayLockOut)) return null;
    return { id, revision: number, confirmBy, seconds: Math.ceil((confirmBy.getTime() - createdAt.getTime()) / 1000) };
  }

  async mayLockOut(tx: EntityManager): Promise<boolean> {
    return (await readFirewall(tx)).enabled && (await this.history.pending(tx)).some(mayLockOut);
  }

  async isOnTrial(): Promise<boolean> {
    return (await this.find()) !== null;
  }

  async assertInEffect(tx: EntityManager): Promise<void> {
    const trial = await this.find(tx);
    if (trial === null) return;
    const nodes = (await this.nodes.list(tx)).filter(({ isSupported }) => isSupported);
    const isManager = ({ roles }: FirewallNode): boolean => roles.includes('manager');
    const isManagerUp = nodes.some((node) => isManager(node) && node.report !== null);
    // A node that is down does not block the confirmation, unless the panel's rules are then untested.
    const lagging = nodes
      .filter((node) => node.report !== null || (isManager(node) && !isManagerUp))
      .filter(({ report }) => report?.firewall?.trialId !== trial.id || report.firewall.state === 'rolled-back');
    if (lagging.length === 0) return;
    const names = joinNames(
      lagging.map(({ name }) => name),
      10,
    );
    throw new DomainError('conflict', `The new firewall rules are not in effect on ${names}, so they are untested.`, {
      hint: 'Try again in a few seconds. "directorate firewall status" shows the state of each node.',
    });
  }
}
