import type { HostingCluster } from '../../../test/scenarios/sites/hosting-cluster.js';
import { CLIENT, type ScenarioMember } from '../../../test/scenarios/support/machines.js';

/**
 * Fetches pages from one node, past the director, whose emulated kernel would dominate the time. Its cookie makes each
 * request bypass the page cache.
 */
export class PageTimer {
  constructor(
    private readonly cluster: HostingCluster,
    private readonly node: ScenarioMember,
  ) {}

  /** The command that fetches these URLs. */
  curl(urls: readonly string[], atOnce: number): string[] {
    const route = ['--connect-to', `::${this.node.ipv4}:`, '--header', 'Connection: close', '--cookie', 'visitor=1'];
    return [
      'curl',
      '--silent',
      ...route,
      '--parallel',
      '--parallel-immediate',
      '--parallel-max',
      String(atOnce),
      ...urls,
    ];
  }

  /** Returns the milliseconds per page. It fails unless each page has the text. */
  async measure(urls: readonly string[], { atOnce = 1, text = 'Welcome to WordPress' } = {}): Promise<number> {
    const beganMs = performance.now();
    const pages = await this.cluster.nodes.run(CLIENT, ...this.curl(urls, atOnce));
    const tookMs = performance.now() - beganMs;
    const good = pages.split(text).length - 1;
    if (good !== urls.length)
      throw new Error(`${good} of ${urls.length} pages like ${urls[0]} are good: ${pages.slice(-300)}`);
    return tookMs / urls.length;
  }
}
