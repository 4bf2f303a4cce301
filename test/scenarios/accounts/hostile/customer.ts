import type { Schemas } from '#libs/api-client';
import { eventually, expect, PATIENCE_MS } from '../../../../lab/src/checks/expect.js';
import { SiteClient } from '../../../shared/clients/site-client.js';
import { askImap, MAIL } from '../../mail/mail-setup.js';
import { APP_SERVERS, DATABASE_PASSWORD, type HostingCluster } from '../../sites/hosting-cluster.js';
import { PASSWORD, User } from './user.js';

/** An account with a login, and the site `NAME.example` with a database and the mailbox `info`. */
export class Customer {
  readonly name: string;
  readonly mailbox: string;
  /** Stays on the first app server, so that it meets what its earlier requests have left there. */
  readonly visitor: SiteClient;
  private scripts = 0;

  private constructor(
    private readonly cluster: HostingCluster,
    readonly accountId: string,
    readonly site: Schemas['SiteView'],
    readonly user: User,
  ) {
    this.name = site.name;
    this.mailbox = `info@${site.name}.example`;
    this.visitor = new SiteClient(cluster, `${site.name}.example`, APP_SERVERS[0].ipv4);
  }

  static async create(cluster: HostingCluster, name: string): Promise<Customer> {
    const { id } = await cluster.create<Schemas['AccountView']>('/accounts', { name, spec: {} });
    await cluster.nodes.api.send('POST', `/accounts/${id}/logins`, { name, password: PASSWORD });
    const site = await cluster.createSiteWithDatabase(name, { account: name });
    const customer = new Customer(cluster, id, site, await User.logIn(cluster, name));
    await cluster.create('/mail-domains', { site: name, name: `${name}.example`, spec: {} });
    await customer.addMailbox(customer.mailbox);
    await cluster.untilServedByHttps(site.id);
    return customer;
  }

  async addMailbox(address: string): Promise<void> {
    await this.cluster.create('/mailboxes', { site: this.name, name: address, spec: { password: MAIL.password } });
    await eventually(`${address} to log in`, PATIENCE_MS, async () =>
      (await askImap(this.cluster, address, '')).includes('INBOX'),
    );
  }

  /** Runs PHP as a page of the site, and returns its output. `$db` is the site's database. */
  async runPhp(code: string): Promise<string> {
    const file = `script-${(this.scripts += 1)}.php`;
    const login = `'localhost', '${this.name}', '${DATABASE_PASSWORD}', '${this.name}'`;
    const connect = code.includes('$db') ? `$db = new mysqli(${login}); $db->set_charset('utf8mb4');` : '';
    await this.cluster.writePage(this.site, file, `<?php ini_set('display_errors', 1); ${connect} ${code}`);
    const { status, text } = await this.visitor.request(`/${file}`);
    expect(status === 200 && !text.includes('Fatal error'), `the script of ${this.name}: status ${status}: ${text}`);
    return text;
  }

  /** Runs a shell script in the site's sandbox, in the site's directory. */
  runShell(script: string): Promise<string> {
    return this.cluster.cli('sites', 'run', this.name, '--', 'sh', '-ec', script);
  }
}

/** Who takes part. `bert` is hostile, and `anna` is his neighbour. */
export interface Stage {
  readonly cluster: HostingCluster;
  readonly anna: Customer;
  readonly bert: Customer;
}

/** What must hold, and the function that tries to break it. */
export type Attempts = Readonly<Record<string, (stage: Stage) => Promise<void>>>;
