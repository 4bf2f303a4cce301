import type { Host } from '#libs/host';
import { BackgroundProcesses } from '#libs/host';
import { createSelfSigned } from '#libs/pki';
import { poolsDirectoryOf, SITES_FOLDER, WEB_RUN_DIRECTORY, type WebPlaces } from '#libs/sites';
import type { ServiceStatus } from '../daemons/service-supervisor.js';
import type { Clock } from '../shared/clock.js';
import type { Log } from '../shared/log.js';
import type { StateDirectory } from '../shared/state-directory.js';
import type { StoreStates } from '../storage/store-states.js';
import { SiteRecords } from './site-records.js';
import { SitesPart } from './sites.part.js';
import { WaitingRoom } from './waiting-room.js';
import { WebServers } from './web-servers.js';

export interface SitesContext {
  readonly host: Host;
  readonly folder: StateDirectory;
  readonly machine: { readonly bootId: string; readonly hostname: string };
  readonly stores: StoreStates;
  readonly clock: Clock;
  readonly log: Log;
  readonly random: () => number;
  readonly onChange: (status: ServiceStatus, former: ServiceStatus['state'] | null) => void;
}

const OWN_CERTIFICATE_DAYS = 3650;

/** Assembles the part of the agent that serves the cluster's sites on this node. */
export async function composeSites(context: SitesContext): Promise<SitesPart> {
  const { host, folder, machine, stores, clock, log, random, onChange } = context;
  const hasIpv6 = (await host.files.read('/proc/net/if_inet6')) !== null;
  const listen = (port: number): string[] => [String(port), ...(hasIpv6 ? [`[::]:${port}`] : [])];
  const places: WebPlaces = {
    state: folder.pathOf('web'),
    run: WEB_RUN_DIRECTORY,
    www: SITES_FOLDER,
    http: listen(80),
    https: listen(443),
  };
  return new SitesPart({
    port: host.sites,
    stores,
    places,
    storesFolder: '/srv/stores',
    clock,
    log,
    waitingRoom: new WaitingRoom(`${places.run}/waiting`, poolsDirectoryOf(places)),
    records: new SiteRecords(folder),
    servers: new WebServers({
      port: host.sites,
      processes: new BackgroundProcesses(),
      clock,
      random,
      bootId: machine.bootId,
      path: places.state,
      onChange,
    }),
    ownCertificate: async () => {
      const own = await createSelfSigned({
        commonName: machine.hostname,
        now: clock.now(),
        days: OWN_CERTIFICATE_DAYS,
      });
      return `${own.certificatePem}\n${own.keyPem}`;
    },
  });
}
