import type { InstalledPackage } from '#libs/contracts';

/** A manager's apt repository at one of its addresses. */
export interface PackageSource {
  readonly address: string;
  readonly port: number;
  readonly repositoryId: string;
  readonly caPem: string;
  /** The OpenPGP key that must have signed the repository. */
  readonly publicKey: string;
}

/** Packages that were downloaded for an upgrade. */
export interface PackageFiles {
  readonly paths: readonly string[];
  /** Whether they depend on packages that the host must get from its own apt sources. */
  readonly needsSources: boolean;
}

/** The latest upgrade of Directorate's packages since the host booted. */
export interface PackageUpgrade {
  readonly attemptId: string;
  readonly state: 'running' | 'succeeded' | 'failed';
}

/** Reboots the host, upgrades Directorate's packages on it, and installs those that its roles need. */
export interface SystemPort {
  /** What this process may do to the host. */
  abilities(): Promise<readonly ('reboot' | 'upgrade')[]>;
  /** Resolves when the shutdown has been ordered. */
  reboot(): Promise<void>;
  /** Downloads the package lists. Rejects with apt's message if any source fails. */
  updatePackageLists(): Promise<void>;
  /** Downloads `version` of the installed Directorate packages. Rejects with apt's message. */
  downloadUpgrade(source: PackageSource, version: string | null): Promise<PackageFiles>;
  removeDownloads(): Promise<void>;
  /**
   * Starts upgrading the installed Directorate packages to `version`, or to the newest one if it is null. They come from
   * `files`, or else from the host's apt sources. The upgrade continues when this process ends.
   */
  startUpgrade(attemptId: string, version: string | null, files?: PackageFiles): Promise<void>;
  /** Installs Debian packages, and keeps these of their units from starting. apt continues when this process ends. */
  installPackages(
    packages: readonly string[],
    unwantedUnits: readonly string[],
  ): Promise<{ readonly hasSucceeded: boolean; readonly output: string }>;
  readUpgrade(): Promise<PackageUpgrade | null>;
  /** Returns what apt printed in the latest upgrade. */
  readUpgradeOutput(): Promise<string>;
  /** Lists the installed Directorate packages. */
  listInstalledPackages(): Promise<readonly InstalledPackage[]>;
  /** Returns the version of the installed package of the agent. */
  readAgentPackageVersion(): Promise<string | null>;
}

export const UPGRADE_LOG = '/var/log/directorate-upgrade.log';
export const INSTALL_LOG = '/var/log/directorate-install.log';
