import { syncDaemon, type MachineState } from '#libs/contracts';
import { validateDirectorWide } from '#libs/ipvs';
import type { DirectorDocument } from '../table/ipvs-table.part.js';

/**
 * With these settings, the kernel syncs a connection from its first packet, sends each message twice, and refreshes the
 * connection every 10 seconds. With `sloppy_tcp`, a director also accepts connections that were never synced
 * (ipvs-sysctl.rst).
 */
const KERNEL = { sync_threshold: '0 0', sync_refresh_period: '10', sync_retries: '1', sloppy_tcp: '1' };

/**
 * Returns the director section of a document, and adds default connection sync settings if the director shares virtual
 * IPs with another director. Sync settings that an admin has configured take precedence over these defaults.
 */
export function directorWithSync(document: MachineState | null, device: string): DirectorDocument | null {
  const director = document?.director ?? null;
  const [group] = document?.sections?.failover?.groups ?? [];
  if (director === null || group === undefined) return director;
  const { sync, kernel } = director.settings;
  const both = (['master', 'backup'] as const).map((state) =>
    syncDaemon.parse({ state, interface: device, syncId: group.routerId }),
  );
  // The kernel cannot sync if a server's address family differs from its service's. Connections then survive a failover
  // only if the scheduler picks the same server.
  const isPossible = validateDirectorWide({ sync: both, kernel: {}, services: director.virtualServices }).length === 0;
  const own = isPossible ? both : [];
  return {
    ...director,
    settings: { ...director.settings, sync: sync.length > 0 ? sync : own, kernel: { ...KERNEL, ...kernel } },
  };
}
