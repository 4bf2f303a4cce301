import type { ViewedMachine } from '../../fleet/machine-documents/cluster-view.js';

const NODES_MAX = 8;

/** Lists the nodes that may run the service. They must be app servers, because those mount the stores. */
export const listMailNodes = (machines: readonly ViewedMachine[]): ViewedMachine[] =>
  machines
    .filter(
      ({ roles, sections }) => roles.includes('mail') && roles.includes('app-server') && sections?.includes('mail'),
    )
    .slice(0, NODES_MAX);
