import type { CommandPayload, NodeAbility, PackageRepository } from '#libs/contracts';
import { messageOf } from '#libs/errors';
import { type PackageFiles, type SystemPort, UPGRADE_LOG } from '#libs/host';
import type { Membership } from '../identity/identity.js';
import type { Clock } from '../shared/clock.js';
import { CommandFailed, CommandRefused } from '../shared/command-errors.js';
import { Mutex } from '../shared/mutex.js';

const POLL_MS = 1000;
/** How long the agent waits to be restarted after a newer package was installed. */
const RESTART_PATIENCE_MS = 120_000;
/** How long the agent waits for a manager that restarts or fails over during a download. */
const DOWNLOAD_PATIENCE_MS = 180_000;
const DOWNLOAD_PAUSE_MS = 5000;
const SHOWN_OUTPUT_CHARACTERS = 1200;

const INABILITIES: Readonly<Record<NodeAbility, string>> = {
  reboot: 'The agent does not run as the systemd unit directorate-agent, so it cannot reboot this node.',
  upgrade: 'The agent does not run from its Debian package under systemd, so it cannot upgrade this node.',
};

export interface SystemCommandsOptions {
  readonly system: SystemPort;
  readonly bootId: string;
  /** The version of this process, which may be older than the installed package. */
  readonly agentVersion: string;
  readonly member: () => Pick<Membership, 'caPem' | 'endpoints'> | null;
  readonly clock: Clock;
}

/**
 * Reboots and upgrades the node. Both end this process, so the manager sends the command again to the next one, which
 * recognises that the work was already done.
 */
export class SystemCommands {
  private readonly starting = new Mutex();

  constructor(private readonly options: SystemCommandsOptions) {}

  async reboot({ bootId, until }: CommandPayload<'node.reboot'>): Promise<{ readonly hasRebooted: boolean }> {
    if (bootId !== this.options.bootId) return { hasRebooted: true };
    await this.assertAllowed('reboot', until);
    await this.options.system.reboot();
    return { hasRebooted: false };
  }

  /** Resolves when apt has finished and the running agent is the installed one. */
  async upgrade(order: CommandPayload<'node.upgrade'>): Promise<{ readonly version: string }> {
    const { system, agentVersion, clock } = this.options;
    const listFault = await this.starting.run(() => this.startOnce(order));
    if ((await this.awaitApt(order.attemptId)) === 'failed') {
      const output = lastLinesOf(await system.readUpgradeOutput());
      const message = `apt failed: ${output} (The full output is in ${UPGRADE_LOG}.) ${listFault ?? ''}`;
      throw new CommandFailed('upgrade-failed', message, null);
    }
    await system.removeDownloads();
    const installed = await system.readAgentPackageVersion();
    if (installed !== null && /\d+\.\d+\.\d+/.exec(installed)?.[0] !== agentVersion) {
      await clock.sleep(RESTART_PATIENCE_MS);
      const message = `The package ${installed} is installed, but the agent ${agentVersion} is still running. Run "systemctl restart directorate-agent".`;
      throw new CommandFailed('upgrade-failed', message, null);
    }
    return { version: agentVersion };
  }

  /** Starts apt, unless this attempt has already done so. Returns why the package lists may be outdated, or null. */
  private async startOnce(order: CommandPayload<'node.upgrade'>): Promise<string | null> {
    const { attemptId, version, until, repository } = order;
    const { system } = this.options;
    if ((await system.abilities()).includes('upgrade')) {
      const latest = await system.readUpgrade();
      if (latest?.attemptId === attemptId) return null;
      if (latest?.state === 'running') {
        throw new CommandRefused('node-busy', `An earlier upgrade is still running. Its output is in ${UPGRADE_LOG}.`);
      }
    }
    await this.assertAllowed('upgrade', until);
    const files = repository && (await this.download(repository, version));
    const listFault =
      files?.needsSources === false ? null : await system.updatePackageLists().then(() => null, messageOf);
    // With a given version, a broken source of other software is harmless: apt either finds the version or fails.
    if (listFault !== null && version === null) throw new CommandFailed('upgrade-failed', listFault, null);
    await system.startUpgrade(attemptId, version, files);
    return listFault;
  }

  /** The packages are complete on the node before apt starts, because their installation may stop the manager. */
  private async download(repository: PackageRepository, version: string | null): Promise<PackageFiles> {
    const { system, clock } = this.options;
    const { id: repositoryId, publicKey, spareAddresses } = repository;
    const deadlineMs = clock.monotonicMs() + DOWNLOAD_PATIENCE_MS;
    for (;;) {
      const member = this.options.member();
      if (member === null) throw new CommandRefused('leaving', 'The node has left the cluster');
      const { caPem, endpoints } = member;
      const faults: string[] = [];
      for (const address of new Set([...endpoints.addresses, ...spareAddresses])) {
        try {
          return await system.downloadUpgrade(
            { address, port: endpoints.apiPort, repositoryId, caPem, publicKey },
            version,
          );
        } catch (error) {
          faults.push(messageOf(error));
        }
      }
      if (clock.monotonicMs() >= deadlineMs) {
        const message = `The packages could not be downloaded from the manager's port ${endpoints.apiPort}, so nothing was installed: ${lastLinesOf(faults[0] ?? '')}`;
        throw new CommandFailed('upgrade-failed', message, null);
      }
      await clock.sleep(DOWNLOAD_PAUSE_MS);
    }
  }

  private async awaitApt(attemptId: string): Promise<'succeeded' | 'failed'> {
    const { system, clock } = this.options;
    for (;;) {
      // The packages make systemd reload, and it may not answer meanwhile.
      const latest = await system.readUpgrade().catch(() => ({ attemptId, state: 'running' as const }));
      if (latest?.attemptId !== attemptId) return 'failed';
      if (latest.state !== 'running') return latest.state;
      await clock.sleep(POLL_MS);
    }
  }

  private async assertAllowed(ability: NodeAbility, until: string): Promise<void> {
    const { system, clock } = this.options;
    if (!(await system.abilities()).includes(ability)) throw new CommandRefused('unable', INABILITIES[ability]);
    const now = clock.now();
    if (Date.parse(until) < now.getTime()) {
      const message = `The order to ${ability} expired at ${until}, and the node's clock shows ${now.toISOString()}.`;
      throw new CommandRefused('superseded', message);
    }
  }
}

/** apt prints its errors last. A report has no line breaks, so the lines are separated by bars. */
export function lastLinesOf(output: string): string {
  const lines = output.split(/[\r\n]+/).filter((line) => line.trim() !== '');
  return lines.slice(-12).join(' | ').slice(-SHOWN_OUTPUT_CHARACTERS);
}
