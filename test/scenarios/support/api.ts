import { ClusterApi } from '../../../lab/src/cluster/api.js';
import type { ManagerStack } from '../../../lab/src/cluster/manager-stack.js';
import { ScenarioFailure } from '../../../lab/src/checks/failures.js';

export type { ApiAnswer, OperationView } from '../../../lab/src/cluster/api.js';

/**
 * Creates the error for a change that was refused or failed. That counts as a wrong result, so the scenario is not
 * repeated.
 */
export const createFailure = (message: string): Error => new ScenarioFailure(message);

/** A further client of one manager, without a token. */
export const connectTo = ({ httpSocket }: ManagerStack): ClusterApi =>
  new ClusterApi(`unix:${httpSocket}`, { createFailure });
