import { randomBytes } from 'node:crypto';
import { existsSync } from 'node:fs';
import { copyFile, mkdir, readFile, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import type { Schemas } from '#libs/api-client';
import { DomainError } from '#libs/errors';
import { HEALTH_PATH } from '#libs/sites';
import { until } from '../cluster/until.js';
import { bindFolder, giveOwnFolders } from '../machines/own-folders.js';
import { fetchWordpressArchive } from '../programs/wordpress-archive.js';
import type { SiteSetupOptions } from './site-setup.js';
import { BLOG_DIRECTORIES, BLOG_DOMAIN, CLIENT_NAME, isServer, QUORUM_IP, VIRTUAL_IP } from './topology.js';

const SITE = 'blog';
const DATABASE = 'blog_wp';
const DATABASE_IP = '10.80.0.60';
const ARCHIVE = 'wordpress.tar.gz';
/** Longer than the default, because all machines share the CPUs of one host. */
const TOLERANCE_SECONDS = 10;

const PLUGIN = String.raw`<?php
/* Plugin Name: Directorate demo */
define('WP_HTTP_BLOCK_EXTERNAL', true);
// A browser reaches the blog at the port of the demo.
$with_port = fn($url) => isset($_SERVER['HTTP_HOST']) ? preg_replace('~//[^/]+~', "//$_SERVER[HTTP_HOST]", $url, 1) : $url;
foreach (['option_home', 'option_siteurl', 'content_url', 'plugins_url'] as $hook) add_filter($hook, $with_port);
// The demo's visitor comments faster than WordPress allows, and nobody moderates.
add_filter('comment_flood_filter', '__return_false', 99);
add_filter('pre_comment_approved', fn() => 1);
add_filter('notify_post_author', '__return_false');
add_filter('pre_option_page_comments', '__return_true');
// The browser would fetch avatars from another host.
add_filter('pre_option_show_avatars', '__return_zero');
// The answer to that visitor names the node that has stored its comment.
if (isset($_POST['demo'])) add_action('set_comment_cookies', function () {
  foreach (net_get_interfaces() as $device)
    foreach ($device['unicast'] ?? [] as $own)
      if (preg_match('/^10\.80\.0\.3(\d)$/', $own['address'] ?? '', $found)) echo "node-$found[1]\n";
  exit(get_comments_number(1) . ' comments in the database');
});
`;

export interface BlogSetupOptions extends SiteSetupOptions {
  readonly stateDir: string;
}

/** Runs the demo's service as WordPress on three nodes, with a database pair. */
export class BlogSetup {
  readonly domain = BLOG_DOMAIN;
  /** The Unix socket that leads from this host to the virtual IP. */
  readonly socket: string;
  /** The password of the database and of the admin of WordPress. */
  password = '';

  constructor(private readonly options: BlogSetupOptions) {
    this.socket = join(options.stateDir, 'blog.sock');
  }

  /** Call this before the agents start, because agents from an earlier start apply their configuration immediately. */
  async prepare(machinesDir: string): Promise<void> {
    const { lab, wanted, step, stateDir } = this.options;
    await step('Give each machine its own directories', async () => {
      for (const { name } of wanted.filter(isServer)) {
        const machine = lab.machine(name);
        await giveOwnFolders(machine);
        await bindFolder(machine, join(stateDir, 'store'), BLOG_DIRECTORIES.store);
        await bindFolder(machine, join(stateDir, 'imports'), BLOG_DIRECTORIES.imports);
        await bindFolder(machine, join(machinesDir, name, 'databases'), BLOG_DIRECTORIES.databases);
      }
    });
    const file = join(stateDir, 'blog-password');
    if (!existsSync(file)) await writeFile(file, randomBytes(12).toString('base64url'), { mode: 0o600 });
    this.password = await readFile(file, 'utf8');
  }

  async serve(): Promise<void> {
    const { lab, step, balance } = this.options;
    const store = { kind: 'external', servers: [QUORUM_IP], path: BLOG_DIRECTORIES.store };
    await step("Create a store for the sites' files", () => this.#create('/stores', { name: 'main', spec: store }));
    await step('Create a database pair', () => this.#createPair());
    // Without this round-robin service, the site would create one that pins a visitor to one node.
    await balance([{ kind: 'http', target: HEALTH_PATH, statuses: [{ from: 200, to: 200 }] }]);
    await step('Create a site and its database', () => this.#createSite());
    await this.#untilUp('Wait until the standby of the database is current', '/database-services', 'main');
    await this.#untilUp('Serve the site from every node', '/sites', SITE);
    await step('Install WordPress', () => this.#install());
    await lab
      .machine(CLIENT_NAME)
      .spawn(['socat', `UNIX-LISTEN:${this.socket},fork,unlink-early`, `TCP:${VIRTUAL_IP}:80`]);
  }

  /** Returns the name of the node that writes the database. */
  async findWriter(): Promise<string> {
    const service = await this.options.api.byName<Schemas['DatabaseServiceView']>('/database-services', 'main');
    if (service?.status.state === 'up' && service.status.writer !== null) return service.status.writer;
    throw new DomainError('conflict', `The database could not fail over now. ${service?.status.reason ?? ''}`);
  }

  async #createPair(): Promise<void> {
    const { api } = this.options;
    if ((await api.byName('/database-services', 'main')) !== null) return;
    await api.change('PATCH', '/redundancy', { spec: { outageToleranceSeconds: TOLERANCE_SECONDS } });
    const [first, second] = await Promise.all(
      ['node-1', 'node-2'].map((name) => api.byName<Schemas['NodeView']>('/nodes', name)),
    );
    await this.#create('/database-services', {
      name: 'main',
      spec: { nodeId: first?.id, standbyNodeId: second?.id, address: DATABASE_IP },
    });
  }

  async #createSite(): Promise<void> {
    await this.#create('/sites', { name: SITE, spec: { domains: [BLOG_DOMAIN], automaticHttps: 'disabled' } });
    await this.#create('/databases', { site: SITE, name: DATABASE, spec: {} });
    await this.#create('/database-users', {
      site: SITE,
      name: DATABASE,
      spec: { password: this.password, databases: [DATABASE] },
    });
  }

  async #install(): Promise<void> {
    const { api, stateDir } = this.options;
    const html = join(stateDir, 'store', SITE, 'html');
    if (!existsSync(join(html, 'wp-config.php'))) {
      await copyFile(await fetchWordpressArchive(join(stateDir, '..')), join(stateDir, 'imports', ARCHIVE));
      const site = await api.byName<Schemas['SiteView']>('/sites', SITE);
      const body = {
        source: ARCHIVE,
        database: DATABASE,
        databasePassword: this.password,
        adminEmail: 'owner@blog.example',
        adminPassword: this.password,
      };
      await api.run('POST', `/sites/${site?.id}/wordpress`, { body });
    }
    const plugins = join(html, 'wp-content/mu-plugins');
    if (existsSync(join(plugins, 'demo.php'))) return;
    await mkdir(plugins, { recursive: true });
    await writeFile(join(plugins, 'demo.php'), PLUGIN, { flag: 'wx' });
  }

  /** An object from an earlier start is left as it is. */
  async #create(
    path: string,
    body: { readonly site?: string; readonly name: string; readonly spec: object },
  ): Promise<void> {
    const { api } = this.options;
    if ((await api.byName(path, body.name)) === null) await api.run('POST', path, { body });
  }

  #untilUp(title: string, path: string, name: string): Promise<void> {
    const { api, step, signal } = this.options;
    const obstacle = async (): Promise<string | null> => {
      const object = await api.byName<Schemas['SiteView' | 'DatabaseServiceView']>(path, name);
      return object?.status.state === 'up' ? null : (object?.status.reason ?? `There is no ${name}.`);
    };
    return step(title, (note) => until(obstacle, signal, note));
  }
}
