import type { SitePort } from '#libs/host';
import { Mutex } from '../shared/mutex.js';

/** The file that nginx serves to the directors' health checks. nginx keeps serving it while the agent is down. */
export class HealthFile {
  private written: string | null | undefined;
  private lastingTrouble: string | null = null;
  private readonly mutex = new Mutex();

  constructor(
    private readonly port: SitePort,
    private readonly folder: string,
  ) {}

  /** `trouble` is the reason why this node should get no visitors, or null if it is healthy. */
  write(trouble: string | null): Promise<void> {
    return this.mutex.run(() => this.replace(this.lastingTrouble ?? trouble));
  }

  /** Fails the health check from now on, whatever is written later. */
  failPermanently(trouble: string): Promise<void> {
    this.lastingTrouble = trouble;
    return this.write(trouble);
  }

  forget(): void {
    this.written = undefined;
  }

  private async replace(trouble: string | null): Promise<void> {
    if (this.written === trouble) return;
    const [present, former] = trouble === null ? ['well', 'trouble'] : ['trouble', 'well'];
    await this.port.share(`${this.folder}/${present}`, `${trouble ?? 'all stores work'}\n`);
    await this.port.remove(`${this.folder}/${former}`);
    this.written = trouble;
  }
}
