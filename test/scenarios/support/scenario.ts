import type { Measure } from '../../../lab/src/checks/expect.js';
import type { ClusterPlace, ScenarioCluster } from './cluster.js';

export interface Scenario<Cluster = ScenarioCluster> {
  readonly name: string;
  readonly about: string;
  /** The source directories that the scenario covers. If set, they replace those of its suite. */
  readonly covers?: readonly string[];
  /** If true, the scenario must be the first on its cluster. */
  readonly needsFreshCluster?: boolean;
  /** If true, the scenario must be the last on its cluster. */
  readonly spoilsCluster?: boolean;
  /** If true, the scenario runs at the same time as adjacent scenarios in the suite that also set this property. */
  readonly isConcurrent?: boolean;
  run(cluster: Cluster, measure: Measure): Promise<void>;
}

/** Scenarios that run on one kind of cluster, in this order. */
export interface Suite<Cluster> {
  readonly name: string;
  /**
   * The file that defines the suite, relative to the checkout. A scenario is defined in that file or in an imported
   * `NAME.ts`.
   */
  readonly file: string;
  /** The source directories that its scenarios cover, relative to the checkout. */
  readonly covers: readonly string[];
  readonly scenarios: readonly Scenario<Cluster>[];
  up(place: ClusterPlace): Promise<Cluster>;
  /** Diagnostics of a failed scenario, for reading after the machines are gone. */
  traces(cluster: Cluster): Promise<string>;
  down(cluster: Cluster): Promise<void>;
}
