import { expect, sleep } from '../../../lab/src/checks/expect.js';
import { expectPage, visitAnonymously } from '../clients/visitor.js';
import { until, type WholeCluster } from '../cluster/cluster.js';
import { SITE, VISITOR_ADDRESSES } from '../cluster/layout.js';

/** A purge by PHP returns before the app servers have applied it. */
const SPREAD_MS = 5000;

/** Changes a cached page and purges it, as a blog does. Afterwards, no server may have the former page. */
export class PurgeCheck {
  count = 0;
  private edition = '';
  private purgedAtMs = 0;

  constructor(private readonly cluster: WholeCluster) {}

  /** Fills the caches. Throws if a server does not keep the page, because a missed purge would then go unseen. */
  async warmUp(): Promise<void> {
    await until('every server to cache the page', async () =>
      (await this.readFromEachServer()).every(({ isHit }) => isHit) ? true : Promise.reject(new Error('not cached')),
    );
  }

  /** Changes what the page shows, and tries again until the site confirms that. */
  async edit(): Promise<void> {
    await until('the edit of the cached page', () => {
      this.edition = `edition-${Date.now()}`;
      return expectPage(`/row.php?key=${this.edition}`, 'done');
    });
  }

  async purge(way: 'PHP' | 'the API'): Promise<void> {
    await until(`the purge by ${way}`, async () =>
      way === 'PHP' ? expectPage('/purge.php', 'done') : this.cluster.cli(`sites purge-cache ${SITE.name} --wait`),
    );
    this.purgedAtMs = Date.now();
    this.count += 1;
  }

  /** Call this when the cluster has recovered. */
  async findViolations(): Promise<string[]> {
    await sleep(Math.max(0, this.purgedAtMs + SPREAD_MS - Date.now()));
    return (await until('the cached page', () => this.readFromEachServer()))
      .filter(({ edition }) => edition !== this.edition)
      .map(({ server, edition }) => `${server} serves the outdated page "${edition}" instead of "${this.edition}".`);
  }

  private async readFromEachServer(): Promise<{ server: string; edition: string; isHit: boolean }[]> {
    const pages = new Map<string, { server: string; edition: string; isHit: boolean }>();
    for (const visitor of VISITOR_ADDRESSES) {
      const { text, headers } = await visitAnonymously('/edition.php', visitor);
      const [server = '', edition = ''] = text.split(' ');
      pages.set(server, { server, edition, isHit: headers['x-page-cache'] === 'HIT' });
      if (pages.size === this.cluster.servers.length) break;
    }
    expect(pages.size === this.cluster.servers.length, `All visitors are sent to ${[...pages.keys()].join()}.`);
    return [...pages.values()];
  }
}
