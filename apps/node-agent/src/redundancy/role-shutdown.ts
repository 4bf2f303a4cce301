import type { ShutdownSteps } from '../shutdown/shutdown-stages.js';
import type { Storage } from '../storage/compose-storage.js';
import type { Redundancy } from './compose-redundancy.js';

export interface RoleShutdownParts {
  readonly redundancy: Pick<Redundancy, 'handOverRoles' | 'stop' | 'passLead'>;
  readonly storage: Pick<Storage, 'unmountOwnExport' | 'waitForFailovers'>;
  readonly sites: { stopServersOnce(): Promise<void> };
}

/** How a node gives up its writer roles before it shuts down, without taking a store from under its own sites. */
export function roleShutdownSteps({ redundancy, storage, sites }: RoleShutdownParts): ShutdownSteps {
  const handOverServices = async (): Promise<void> => {
    await redundancy.handOverRoles(({ kind }) => kind !== 'manager');
    await storage.waitForFailovers();
  };
  return {
    handOverRoles: [{ name: 'hand over the writer roles', run: handOverServices }],
    handOverManager: [{ name: 'hand over the manager', run: () => redundancy.handOverRoles(() => true) }],
    stopServers: [
      // One of only two voters passes the casting vote on here, while its etcd is still running.
      {
        name: 'release the remaining writer roles',
        run: () => storage.unmountOwnExport(() => sites.stopServersOnce()).finally(() => redundancy.stop()),
      },
    ],
    passLeadership: [{ name: 'pass on the etcd leadership', run: () => redundancy.passLead() }],
  };
}
