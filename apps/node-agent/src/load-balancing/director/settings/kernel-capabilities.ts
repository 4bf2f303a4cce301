import { syncDaemon, type MachineReport } from '#libs/contracts';
import type { IpvsCapabilities, IpvsInfo, IpvsPort } from '#libs/host';
import type { KernelAbilities } from '#libs/pool';
import type { SettingsPart } from './settings.part.js';

const NOTHING_KNOWN: KernelAbilities = { schedulers: null, tunnelTypes: null, persistenceEngines: null };

/**
 * Detects the IPVS version and features of the running kernel. It does so only once, because detection loads modules.
 */
export class KernelCapabilities {
  private schedulers: readonly string[] = [];
  private capabilities: IpvsCapabilities | null = null;
  private known: KernelAbilities = NOTHING_KNOWN;
  private info: IpvsInfo | null = null;
  private detection: Promise<void> | null = null;

  constructor(
    private readonly ipvs: Pick<IpvsPort, 'schedulers' | 'capabilities' | 'info'>,
    private readonly settings: SettingsPart,
  ) {}

  /** All features are unknown until detection has run, so no service is quarantined before then. */
  abilities(): KernelAbilities {
    return this.known;
  }

  async schedulerNames(): Promise<readonly string[]> {
    await this.detectOnce();
    return this.schedulers;
  }

  /** Returns null until the settings have been read. */
  async report(): Promise<MachineReport['ipvs']> {
    const seen = this.settings.seen();
    if (seen === null) return null;
    await this.detectOnce();
    if (this.info === null) return null;
    const { driver, version, connectionTableSize } = this.info;
    return {
      driver,
      version,
      connectionTableSize,
      tunnelTypes: [...(this.capabilities?.tunnelTypes ?? [])],
      persistenceEngines: [...(this.capabilities?.persistenceEngines ?? [])],
      timeouts: seen.timeouts,
      // Leave out daemons that the report schema rejects. Another program may have started them with such values.
      sync: seen.sync.filter((daemon) => syncDaemon.safeParse(daemon).success),
      settings: seen.kernel,
    };
  }

  private detectOnce(): Promise<void> {
    this.detection ??= this.detect().catch((error: unknown) => {
      this.detection = null;
      throw error;
    });
    return this.detection;
  }

  private async detect(): Promise<void> {
    const schedulers = await this.ipvs.schedulers();
    this.capabilities = await this.ipvs.capabilities();
    this.info = await this.ipvs.info();
    this.schedulers = schedulers;
    const { tunnelTypes, persistenceEngines } = this.capabilities;
    this.known = { schedulers, tunnelTypes, persistenceEngines };
  }
}
