import { Injectable } from '@nestjs/common';
import type { EntityManager } from 'typeorm';
import { Clock } from '../../../platform/config/clock.js';
import { rowsOf } from '../../../platform/database/rows-of.js';
import type { OperationFailure } from '../../../records/operations/operation.js';
import { MachineRepository } from '../../machines/machine.repository.js';
import { isFresh, silenceSince } from '../freshness.js';
import { ObservationStore } from '../observation-store.js';
import { mayServe } from './may-serve.js';

/** An operation fails after it has waited this long for a silent node that may serve clients. */
const PATIENCE_MINUTES = 15;
const UNANSWERED = `SELECT machine_id AS id, min(created_at) AS since FROM command
  WHERE type = 'machine-state.apply' AND finished_at IS NULL`;

/** A node that has not confirmed a change, and at which clients may still get the former state. */
export interface LaggingNode {
  readonly id: string;
  readonly name: string;
  /** Since when it has not reported, as a sentence. Null if it reports. */
  readonly silence: string | null;
  readonly isOverdue: boolean;
}

export const describeLag = ({ silence }: LaggingNode): string =>
  `${silence} Clients may still get the former state there; it will get this change when it reconnects. If it is off, put it into maintenance.`;

export function describeUnconfirmed(nodes: readonly LaggingNode[]): OperationFailure {
  const names = nodes.map(({ name }) => name).join(', ');
  const describe = (who: string): string =>
    `The change is saved, but ${who} has not confirmed it within ${PATIENCE_MINUTES} minutes, so clients may still get the former state.`;
  return {
    code: 'node-unreachable',
    message: describe(names),
    hint: 'A node applies the change when its agent is back. If it is off, put it into maintenance.',
    forOwner: `${describe('one server')} Ask your provider.`,
  };
}

/** Finds the nodes that keep a change from being in force. */
@Injectable()
export class LaggingNodes {
  constructor(
    private readonly machines: MachineRepository,
    private readonly store: ObservationStore,
    private readonly clock: Clock,
  ) {}

  /** Lists the nodes that have not answered a document of this operation. */
  list(tx: EntityManager, operationId: string): Promise<LaggingNode[]> {
    return this.select(tx, `${UNANSWERED} AND operation_id = $1 GROUP BY 1`, operationId);
  }

  /** Lists the nodes that have not answered a document which another operation has sent since this one began. */
  listOfOthers(tx: EntityManager, operationId: string): Promise<LaggingNode[]> {
    const sql = `${UNANSWERED} AND id > $1 GROUP BY 1 HAVING bool_and(operation_id <> $1)`;
    return this.select(tx, sql, operationId);
  }

  private async select(tx: EntityManager, sql: string, operationId: string): Promise<LaggingNode[]> {
    const unanswered = await rowsOf<{ id: string; since: Date }>(tx, sql, [operationId]);
    if (unanswered.length === 0) return [];
    const now = this.clock.now();
    const latest = this.store.machineIds().flatMap((id) => this.store.getLatest(id) ?? []);
    const fresh = latest.filter((observation) => isFresh(observation, now)).map(({ report }) => report);
    return (await this.machines.list(tx)).flatMap((machine): LaggingNode[] => {
      const { id, name, isInMaintenance } = machine;
      const since = unanswered.find((one) => one.id === id)?.since;
      if (since === undefined || isInMaintenance) return [];
      const last = this.store.getLatest(id);
      if (isFresh(this.store.getLatest(id), now)) return [{ id, name, silence: null, isOverdue: false }];
      const isOverdue = now.getTime() - since.getTime() > PATIENCE_MINUTES * 60_000;
      const stale = latest.filter((one) => one !== last && !fresh.includes(one.report)).map(({ report }) => report);
      return mayServe(machine, last?.report ?? null, fresh, stale)
        ? [{ id, name, silence: silenceSince(name, last), isOverdue }]
        : [];
    });
  }
}
