import { DomainError } from '#libs/errors';
import type { PackageUpgrade, SystemPort } from '#libs/host';

/** Counts reboots, and keeps an upgrade running until the spec ends it. */
export class FakeSystem implements SystemPort {
  able: readonly ('reboot' | 'upgrade')[] = ['reboot', 'upgrade'];
  reboots = 0;
  /** The version that each started upgrade asked for. */
  readonly upgradesStarted: (string | null)[] = [];
  /** If set, updating the package lists fails with this message. */
  listFault: string | null = null;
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

  startUpgrade(attemptId: string, version: string | null): Promise<void> {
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

  readAgentPackageVersion(): Promise<string | null> {
    return Promise.resolve(this.agentPackageVersion);
  }
}
