import type { DnsPart } from '../dns/dns.part.js';
import type { FailoverWatch } from '../load-balancing/failover/failover-watch.js';
import type { Reconciler } from '../machine-state/reconciler.js';
import type { ProgramUpdates } from '../daemons/program-updates.js';
import type { Redundancy } from '../redundancy/compose-redundancy.js';
import type { SitesPart } from '../sites/sites.part.js';
import type { SmsPart } from '../sms/sms.part.js';
import type { Storage } from '../storage/compose-storage.js';
import type { ShutdownStage } from './node-shutdown.js';

export interface ShutdownParts {
  readonly sites: Pick<SitesPart, 'drain' | 'drainAfterStoreMove' | 'stopServers'>;
  readonly sms: Pick<SmsPart, 'drain' | 'stopGateway'>;
  readonly dns: Pick<DnsPart, 'drain'>;
  readonly failover: Pick<FailoverWatch, 'withdraw'>;
  readonly redundancy: Pick<Redundancy, 'holdsRole' | 'handOverRoles' | 'stop' | 'passLead'>;
  readonly storage: Pick<Storage, 'disconnectReplica' | 'unmountOwnExport' | 'waitForFailovers'>;
  readonly reconciler: Pick<Reconciler, 'stop'>;
  readonly programUpdates: Pick<ProgramUpdates, 'stop'>;
}

/**
 * The order in which a node gives up its work before it shuts down. No step needs the manager. The limits must add up
 * to less than `TimeoutStopSec` of directorate-shutdown.service.
 */
export function shutdownStages(parts: ShutdownParts): ShutdownStage[] {
  const { sites, sms, dns, failover, redundancy, storage, reconciler, programUpdates } = parts;
  let stoppingSites: Promise<void> | undefined;
  const stopSites = (): Promise<void> => (stoppingSites ??= sites.stopServers());
  const holdsStore = (): boolean => redundancy.holdsRole(({ kind }) => kind === 'store');
  let hasHeldStore = false;
  const handOverServices = async (): Promise<void> => {
    hasHeldStore = holdsStore();
    await redundancy.handOverRoles(({ kind }) => kind !== 'manager');
    await storage.waitForFailovers();
  };
  const drainAgain = async (): Promise<void> => {
    if (hasHeldStore && !holdsStore()) await sites.drainAfterStoreMove();
  };
  return [
    {
      limitSeconds: 45,
      steps: [
        { name: 'stop restarting updated programs', run: () => programUpdates.stop() },
        { name: 'drain the sites', run: () => sites.drain() },
        { name: 'drain the SMS gateway', run: () => sms.drain() },
        { name: 'drain the name server', run: () => dns.drain() },
      ],
    },
    // The next director may not know the newest connections yet. After the drain, it picks the same server for them.
    // The reconciler still runs, because a director that also serves needs the virtual IPs on its loopback device next.
    { limitSeconds: 30, steps: [{ name: 'hand over the virtual IPs', run: () => failover.withdraw() }] },
    // Requests wait while a store or database moves, so that happens after this node's own visitors have left.
    { limitSeconds: 70, steps: [{ name: 'hand over the writer roles', run: handOverServices }] },
    // The start of a manager takes much CPU, which would prolong that wait if the same node gets all the roles.
    {
      limitSeconds: 45,
      steps: [
        { name: 'hand over the manager', run: () => redundancy.handOverRoles(() => true) },
        { name: 'drain the sites again', run: drainAgain },
      ],
    },
    // From here on, the reconciler would start again what the steps stop.
    { limitSeconds: 30, steps: [{ name: 'stop applying the configuration', run: () => reconciler.stop() }] },
    {
      limitSeconds: 70,
      steps: [
        { name: 'stop nginx and PHP-FPM', run: stopSites },
        { name: 'stop the SMS gateway', run: () => sms.stopGateway() },
        // One of only two voters passes the casting vote on here, while its etcd is still running.
        {
          name: 'release the remaining writer roles',
          run: () => storage.unmountOwnExport(stopSites).finally(() => redundancy.stop()),
        },
      ],
    },
    {
      limitSeconds: 30,
      steps: [{ name: 'disconnect the replica of the store', run: () => storage.disconnectReplica() }],
    },
    // This comes last, because a new holder passes the leadership to a voter that holds no role.
    { limitSeconds: 10, steps: [{ name: 'pass on the etcd leadership', run: () => redundancy.passLead() }] },
  ];
}
