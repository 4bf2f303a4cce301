import type { Schemas } from '#libs/api-client';
import { eventually, expect, PATIENCE_MS, waitUnless } from '../../../../lab/src/checks/expect.js';
import { Blog } from '../../../shared/clients/blog.js';
import { SiteClient } from '../../../shared/clients/site-client.js';
import type { ScenarioMember } from '../../support/machines.js';
import { APP_SERVERS, type HostingCluster } from '../hosting-cluster.js';

export interface Visit {
  /** 0 if no server answered. */
  readonly status: number;
  /** The value of the header `X-Page-Cache`. */
  readonly cache: string;
  readonly text: string;
}

/** A new WordPress with its default settings, its logged-in owner, and visitors who have no cookies. */
export class CachedBlog {
  private constructor(
    private readonly cluster: HostingCluster,
    readonly domain: string,
    readonly site: Schemas['SiteView'],
    /** Stays on the first app server. */
    readonly owner: SiteClient,
  ) {}

  static async create(cluster: HostingCluster, name: string): Promise<CachedBlog> {
    const domain = `${name}.example`;
    const login = await cluster.addWordpress(domain, '--user', name);
    const site = await cluster.findSite(name);
    await cluster.untilServedByHttps(site.id);
    const blog = new CachedBlog(cluster, domain, site, new SiteClient(cluster, domain, APP_SERVERS[0].ipv4));
    await blog.untilCached('/hello-world/', 'Welcome to WordPress');
    await new Blog(blog.owner).logIn(login);
    return blog;
  }

  /** Without a node, the visitor uses the virtual IP. `options` are those of curl. */
  async visit(path: string, node?: ScenarioMember, ...options: string[]): Promise<Visit> {
    const { client, ca, sitesAddress } = this.cluster;
    const route = ['--resolve', `${this.domain}:443:${node?.ipv4 ?? sitesAddress}`, '--cacert', ca.rootFile];
    const output = ['--silent', '--connect-timeout', '2', '--write-out', '\n%{http_code} %header{x-page-cache}'];
    const { stdout } = await client.exec(['curl', ...route, ...output, ...options, `https://${this.domain}${path}`]);
    const end = stdout.lastIndexOf('\n');
    const [status, cache = ''] = stdout.slice(end + 1).split(' ');
    return { status: Number(status), cache, text: stdout.slice(0, end) };
  }

  /** Waits until each of these nodes answers from its cache, with a page that has the text. */
  async untilCached(path: string, text: string, nodes: readonly ScenarioMember[] = APP_SERVERS): Promise<void> {
    await eventually(`${path} to be cached with "${text}"`, PATIENCE_MS, async () => {
      const visits = await Promise.all(nodes.map((node) => this.visit(path, node)));
      const seen = visits.map((one) => `${one.status} ${one.cache} ${one.text.includes(text)}`);
      waitUnless(new Set([...seen, '200 HIT true']).size === 1, seen.join(', '));
      return true;
    });
  }

  /** Creates or changes a post as the block editor does, and returns its id. */
  async savePost(fields: Readonly<Record<string, string>>, id?: number): Promise<number> {
    const nonce = (await this.owner.request('/wp-admin/admin-ajax.php?action=rest-nonce')).text;
    const { status, text } = await this.owner.submit(`/wp-json/wp/v2/posts/${id ?? ''}`, {
      ...fields,
      _wpnonce: nonce,
    });
    expect(status === 200 || status === 201, `saving a post: status ${status}: ${text.slice(-500)}`);
    return (JSON.parse(text) as { id: number }).id;
  }
}
