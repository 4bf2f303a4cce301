import { get, type IncomingMessage } from 'node:http';
import type { SitesSection } from '#libs/contracts';
import { HEALTH_PATH } from '#libs/sites';
import { ALL_STORES_WORK } from './health-file.js';

const ANSWER_MS = 3000;
const PAGE_MAX_LENGTH = 65_536;

/**
 * Compares this node's failed stores with those on the health pages of other app servers. If all nodes failed their
 * health checks because of one store, the sites of the other stores would go down, too.
 */
export class PeerHealth {
  /** The number of failed stores of each peer that gave one in the last round of questions. */
  private failedCounts: readonly number[] = [];
  private isAsking = false;

  constructor(private readonly port: number) {}

  /** Whether this node should keep its visitors despite failed stores. It asks the peers again in the background. */
  isAsGoodAsPeers({ served, peerAddresses }: SitesSection, failedCount: number): boolean {
    if (failedCount === 0 || peerAddresses === undefined) {
      this.failedCounts = [];
      return false;
    }
    const stores = new Set(served.map(({ store }) => store));
    if (failedCount === stores.size) return false;
    if (peerAddresses.length === 0) return true;
    if (!this.isAsking) void this.ask(peerAddresses, stores);
    // If no peer answers, this node is probably the one that is cut off.
    return this.failedCounts.length > 0 && this.failedCounts.every((count) => count >= failedCount);
  }

  private async ask(addresses: readonly string[], stores: ReadonlySet<string>): Promise<void> {
    this.isAsking = true;
    const pages = await Promise.all(addresses.map((address) => fetchHealthPage(address, this.port).catch(() => '')));
    this.failedCounts = pages.flatMap((page) => countFailedStores(page, stores) ?? []);
    this.isAsking = false;
  }
}

/** Returns null for a page that says nothing about stores, such as that of a node that shuts down. */
function countFailedStores(page: string, stores: ReadonlySet<string>): number | null {
  if (page.trim() === ALL_STORES_WORK) return 0;
  return [...page.matchAll(/^(\S+): /gm)].filter(([, store = '']) => stores.has(store)).length || null;
}

async function fetchHealthPage(host: string, port: number): Promise<string> {
  const response = await new Promise<IncomingMessage>((resolve, reject) => {
    get({ host, port, path: HEALTH_PATH, agent: false, signal: AbortSignal.timeout(ANSWER_MS) }, resolve).on(
      'error',
      reject,
    );
  });
  let page = '';
  for await (const chunk of response.setEncoding('utf8') as AsyncIterable<string>) {
    page += chunk;
    if (page.length > PAGE_MAX_LENGTH) break;
  }
  return page;
}
