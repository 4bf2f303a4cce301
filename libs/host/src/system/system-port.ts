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
  /**
   * Starts upgrading the installed Directorate packages to `version`, or to the newest one if it is null. The upgrade
   * continues when this process ends.
   */
  startUpgrade(attemptId: string, version: string | null): Promise<void>;
  /** Installs Debian packages, and keeps these of their units from starting. apt continues when this process ends. */
  installPackages(
    packages: readonly string[],
    unwantedUnits: readonly string[],
  ): Promise<{ readonly hasSucceeded: boolean; readonly output: string }>;
  readUpgrade(): Promise<PackageUpgrade | null>;
  /** Returns what apt printed in the latest upgrade. */
  readUpgradeOutput(): Promise<string>;
  /** Returns the version of the installed package of the agent. */
  readAgentPackageVersion(): Promise<string | null>;
}

export const UPGRADE_LOG = '/var/log/directorate-upgrade.log';
export const INSTALL_LOG = '/var/log/directorate-install.log';
