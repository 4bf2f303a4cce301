import type { InstalledPackage } from '#libs/contracts';
import { DomainError } from '#libs/errors';
import type { PackageFiles, PackageSource, PackageUpgrade, SystemPort } from '#libs/host';

/** Counts reboots, and keeps an upgrade running until the spec ends it. */
export class FakeSystem implements SystemPort {
  able: readonly ('reboot' | 'upgrade')[] = ['reboot', 'upgrade'];
  reboots = 0;
  /** The version that each started upgrade asked for. */
  readonly upgradesStarted: (string | null)[] = [];
  /** If set, updating the package lists fails with this message. */
  listFault: string | null = null;
  /** The addresses at which a manager serves its repository. */
  repositoryAddresses: readonly string[] = [];
  /** Whether downloaded packages depend on others that the host lacks. */
  needsSources = false;
  /** The files that the latest upgrade installs. */
  upgradeFiles: PackageFiles | undefined;
  hasDownloads = false;
  readonly installed: string[] = [];
  /** If set, installing packages fails with this output. */
  installFault: string | null = null;
  agentPackageVersion = '0.3.0';
  private upgrade: PackageUpgrade | null = null;
  private output = '';

  abilities(): Promise<readonly ('reboot' | 'upgrade')[]> {
    return Promise.resolve(this.able);
  }

  reboot(): Promise<void> {
    this.reboots += 1;
    return Promise.resolve();
  }

  updatePackageLists(): Promise<void> {
    return this.listFault === null
      ? Promise.resolve()
      : Promise.reject(new DomainError('command-failed', this.listFault));
  }

  downloadUpgrade({ address }: PackageSource): Promise<PackageFiles> {
    this.hasDownloads = this.repositoryAddresses.includes(address);
    return this.hasDownloads
      ? Promise.resolve({ paths: [`from-${address}.deb`], needsSources: this.needsSources })
      : Promise.reject(new DomainError('command-failed', `Could not connect to ${address}`));
  }

  removeDownloads(): Promise<void> {
    this.hasDownloads = false;
    return Promise.resolve();
  }

  startUpgrade(attemptId: string, version: string | null, files?: PackageFiles): Promise<void> {
    this.upgradeFiles = files;
    this.upgrade = { attemptId, state: 'running' };
    this.upgradesStarted.push(version);
    return Promise.resolve();
  }

  installPackages(packages: readonly string[]): ReturnType<SystemPort['installPackages']> {
    if (this.installFault === null) this.installed.push(...packages);
    return Promise.resolve({ hasSucceeded: this.installFault === null, output: this.installFault ?? '' });
  }

  endUpgrade(state: 'succeeded' | 'failed', output = ''): void {
    if (this.upgrade === null) throw new Error('No upgrade was started');
    this.upgrade = { ...this.upgrade, state };
    this.output = output;
  }

  readUpgrade(): Promise<PackageUpgrade | null> {
    return Promise.resolve(this.upgrade);
  }

  readUpgradeOutput(): Promise<string> {
    return Promise.resolve(this.output);
  }

  listInstalledPackages(): Promise<readonly InstalledPackage[]> {
    return Promise.resolve([{ name: 'directorate-agent', version: this.agentPackageVersion, architecture: 'amd64' }]);
  }

  readAgentPackageVersion(): Promise<string | null> {
    return Promise.resolve(this.agentPackageVersion);
  }
}
