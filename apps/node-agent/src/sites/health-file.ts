import type { SitePort } from '#libs/host';
import { Mutex } from '../shared/mutex.js';

export const ALL_STORES_WORK = 'all stores work';

/** The file that nginx serves to the directors' health checks. nginx keeps serving it while the agent is down. */
export class HealthFile {
  private written: string | undefined;
  private lastingTrouble: string | null = null;
  private readonly mutex = new Mutex();

  constructor(
    private readonly port: SitePort,
    private readonly folder: string,
  ) {}

  /** `trouble` is the reason why this node should get no visitors, or null. A healthy page has `goodText`. */
  write(trouble: string | null, goodText = ALL_STORES_WORK): Promise<void> {
    return this.mutex.run(() => this.replace(this.lastingTrouble ?? trouble, goodText));
  }

  /** Fails the health check from now on, whatever is written later. */
  failPermanently(trouble: string): Promise<void> {
    this.lastingTrouble = trouble;
    return this.write(trouble);
  }

  forget(): void {
    this.written = undefined;
  }

  private async replace(trouble: string | null, goodText: string): Promise<void> {
    const [present, former] = trouble === null ? ['well', 'trouble'] : ['trouble', 'well'];
    const text = `${trouble ?? goodText}\n`;
    if (this.written === present + text) return;
    await this.port.share(`${this.folder}/${present}`, text);
    await this.port.remove(`${this.folder}/${former}`);
    this.written = present + text;
  }
}
