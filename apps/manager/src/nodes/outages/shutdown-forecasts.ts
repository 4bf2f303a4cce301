import { Injectable } from '@nestjs/common';
import type { EntityManager } from 'typeorm';
import type { ConsequenceView } from './consequence.dto.js';

/** What would happen if a node handed over what it can and was then switched off, like all nodes in maintenance. */
export interface ShutdownForecast {
  /** Worst first. Virtual services are left out, because a drain reports its own impact on them. */
  readonly consequences: readonly ConsequenceView[];
  /**
   * Sentences about redundancy that the cluster was set up with, and that now depends on this node alone: the majority
   * of the voters, and the last current copy of a replicated store or of the manager's database.
   */
  readonly hazards: readonly string[];
  /** The lost roles and virtual IPs that no other node would take. Others can move, and be lost if no client follows. */
  readonly stranded: readonly ConsequenceView[];
  /** The names of the writer roles that the node holds. */
  readonly heldRoles: readonly string[];
  /** The names of the node's writer roles that another node is about to serve, but does not serve yet. */
  readonly movingRoles: readonly string[];
  /** Sentences about successors that must catch up before they can serve the node's writer roles. */
  readonly delays: readonly string[];
}

type Forecaster = (tx: EntityManager, nodeId: string) => Promise<ShutdownForecast>;

/** Gives maintenance and removal access to the what-if, which belongs to a later layer and registers itself here. */
@Injectable()
export class ShutdownForecasts {
  private forecaster: Forecaster | null = null;

  register(forecaster: Forecaster): void {
    this.forecaster = forecaster;
  }

  predict(tx: EntityManager, nodeId: string): Promise<ShutdownForecast> {
    if (this.forecaster === null) throw new Error('No module has registered the what-if');
    return this.forecaster(tx, nodeId);
  }
}
