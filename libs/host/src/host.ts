import type { IpvsDriver } from '#libs/domain';
import { SpawnRunner } from './command/spawn-runner.js';
import type { CommandRunner } from './command/command-runner.js';
import { LinuxFiles, type FilePort } from './files/file-port.js';
import { ChosenIpvs } from './chosen-ipvs.js';
import type { IpvsPort } from './ipvs/ipvs-port.js';
import { LinuxMarking } from './marking/linux-marking.js';
import type { MarkingPort } from './marking/marking-port.js';
import { LinuxModules } from './network/linux-modules.js';
import { LinuxNetwork } from './network/linux-network.js';
import type { ModulePort, NetworkPort } from './network/network-port.js';
import { LinuxSites } from './sites/linux-sites.js';
import type { SitePort } from './sites/site-port.js';
import { DirectoryCopier } from './storage/directory-copier.js';
import { LinuxStoreServer } from './storage/linux-store-server.js';
import { LinuxMounts } from './storage/linux-mounts.js';
import type { CopyPort, StoreServerPort, MountPort } from './storage/storage-ports.js';
import { LinuxSystem } from './system/linux-system.js';
import type { SystemPort } from './system/system-port.js';

/** The host as the agent sees it, with one port for each subsystem that it reads and changes. */
export interface Host {
  readonly commands: CommandRunner;
  readonly ipvs: IpvsPort;
  readonly network: NetworkPort;
  readonly marking: MarkingPort;
  readonly modules: ModulePort;
  readonly files: FilePort;
  readonly sites: SitePort;
  readonly storeServer: StoreServerPort;
  readonly mounts: MountPort;
  readonly copier: CopyPort;
  readonly system: SystemPort;
}

/** Creates the real host. `warn` receives a message when a slower or less safe fallback has to be used. */
export function createLinuxHost(
  ipvsDriver: IpvsDriver = 'netlink',
  warn: (line: string) => void = toStandardError,
): Host {
  const commands = new SpawnRunner();
  const modules = new LinuxModules(commands);
  const files = new LinuxFiles();
  return {
    commands,
    ipvs: new ChosenIpvs(commands, ipvsDriver, warn),
    network: new LinuxNetwork(commands),
    marking: new LinuxMarking(commands),
    sites: new LinuxSites(commands),
    modules,
    files,
    storeServer: new LinuxStoreServer(commands, modules, files),
    mounts: new LinuxMounts(commands),
    copier: new DirectoryCopier(commands),
    system: new LinuxSystem(commands, files),
  };
}

const toStandardError = (line: string): void => void process.stderr.write(`${line}\n`);
