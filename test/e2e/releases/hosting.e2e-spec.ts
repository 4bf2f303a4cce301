import { createPublicKey, X509Certificate } from 'node:crypto';
import { afterAll, beforeAll, beforeEach, describe, expect, it } from 'vitest';
import { VERSION } from '#libs/config';
import type { Schemas } from '#libs/api-client';
import { type MachineState, machineState, SFTP_PORT } from '#libs/contracts';
import type { ApiClient } from '../harness/api-client.js';
import { TestDatabase } from '../harness/database.js';
import { TestManager } from '../harness/manager.js';
import { runCli } from './command-line.js';
import { AGENT_DIRECTORY, HostingNode, NODE_ADDRESS } from './hosting-node.js';
import { ENVIRONMENT, Release, releasesWith } from './release.js';

interface Backup {
  readonly name: string;
  /** The start page of the site, which shows the contents of its database. */
  readonly page: string;
  /** The messages in its mailbox, as sha256sum(1) lists them. */
  readonly mailSums: readonly string[];
}

/** `hosting.json` of a release. */
interface Recorded {
  /** The login of the account, and a token that the login has created. Absent before release 0.4. */
  readonly customer?: { readonly login: string; readonly token: string };
  readonly backups: { readonly requested: Backup; readonly nightly: Backup };
  /** The SHA-256 fingerprint for each domain. */
  readonly certificates: Readonly<Record<string, string>>;
  readonly hostKeys: readonly string[];
  readonly signingKey: { readonly ds: string; readonly dnskey: string };
  readonly mailRecords: readonly { readonly name: string; readonly value: string }[];
}

const PATIENT = { timeout: 150_000, interval: 500 };
const HOME = '/srv/exported-stores/main/blog';
const CASES = process.getuid?.() === 0 ? releasesWith('hosting.json') : [];

/** Lists the private keys, passwords and hashes in a node's document, except the keys that the manager renews. */
function listSecrets({ sections = {} }: MachineState): string[] {
  const search = (value: unknown, field: string): string[] => {
    if (typeof value === 'string') return /keyPem|password|secret/i.test(field) ? [`${field}: ${value}`] : [];
    return Object.entries(value ?? {}).flatMap(([inner, part]) => search(part, inner));
  };
  const { databaseServers, sites, uploads, dns, mail } = sections;
  return search([databaseServers, sites, uploads?.hostKeys, dns, { ...mail, certificate: null }], '');
}

describe.each(CASES)('the sites of release %s, with today’s manager and agent', { timeout: 400_000 }, (name) => {
  let release: Release;
  let recorded: Recorded;
  let manager: TestManager;
  let client: ApiClient;
  let node: HostingNode;
  const cleanups: (() => Promise<void>)[] = [];

  async function findNamed<View extends { readonly name: string }>(list: string, wanted: string): Promise<View> {
    const { items } = (await client.get(list)).body as { readonly items: readonly View[] };
    const found = items.find((item) => item.name === wanted);
    if (found === undefined) throw new Error(`${list} has no ${wanted}`);
    return found;
  }

  async function directorate(...args: string[]): Promise<string> {
    const { status, out, err } = await runCli(manager, release, args);
    expect(status, out + err).toBe(0);
    return out;
  }

  const readDocument = async (): Promise<MachineState> =>
    machineState.parse(JSON.parse(await node.run('cat', `${AGENT_DIRECTORY}/machine-state.json`)));

  const visit = (domain: string, ...options: string[]): Promise<string> =>
    node.run('curl', '-sSk', '--resolve', `${domain}:443:${NODE_ADDRESS}`, ...options, `https://${domain}/`);

  /** Validates an answer with the DS record that the owner has given to the registrar. */
  async function resolveSecurely(domain: string): Promise<string> {
    const [keyTag, algorithm, digestType, digest] = recorded.signingKey.ds.split(' ').slice(-4);
    const anchor = `blog.example static-ds ${keyTag} ${algorithm} ${digestType} "${digest}";`;
    await node.write('/run/anchor', `trust-anchors { ${anchor} };`);
    return node.run('delv', `@${NODE_ADDRESS}`, '-a', '/run/anchor', '+root=blog.example', domain);
  }

  async function expectRestored({ page, mailSums }: Backup): Promise<void> {
    await expect.poll(() => visit('blog.example'), PATIENT).toBe(page);
    const sums = await node.run('sh', '-c', 'cd "$0"; sha256sum mail/*/*/Maildir/new/*', HOME);
    expect(sums.trim().split('\n')).toEqual(mailSums);
  }

  beforeAll(async () => {
    release = await Release.open(name);
    cleanups.push(() => release.stores.stop());
    recorded = (await release.readJson('hosting.json')) as Recorded;
    node = await HostingNode.start(release);
    cleanups.push(() => node.stop());
  });
  beforeEach(({ onTestFailed }) => onTestFailed(() => void process.stderr.write(node.log)));
  afterAll(async () => {
    for (const cleanUp of cleanups.toReversed()) await cleanUp();
  });

  it('serves the signed zone from the node’s own files, before the manager is back', async () => {
    await expect
      .poll(() => resolveSecurely('shop.blog.example'), PATIENT)
      .toMatch(/fully validated.*198\.51\.100\.80/s);
  });

  it('decrypts the secrets for the node’s next document, and signs a new record with the same key', async () => {
    const before = await readDocument();
    // The manager must not know which lists the node has, or it would send only their changes.
    const database = await TestDatabase.connect(release.stores.postgres.url);
    await database.rows(`UPDATE command SET outcome = outcome #- '{result,listHashes}'`);
    await database.close();
    manager = await TestManager.start(release.stores, ENVIRONMENT);
    cleanups.push(() => manager.stop());
    client = manager.stranger().with(release.facts.token);
    const readStatus = async () => (await findNamed<Schemas['NodeView']>('/nodes', 'web-1')).status;
    await expect.poll(readStatus, PATIENT).toMatchObject({ agentVersion: VERSION });
    await directorate('dns', 'add-record', 'blog', 'blog.example', 'new', 'A', '198.51.100.82');
    await expect.poll(() => resolveSecurely('new.blog.example'), PATIENT).toMatch(/fully validated.*198\.51\.100\.82/s);
    const zone = await findNamed<Schemas['DnsZoneView']>('/dns-zones', 'blog.example');
    expect(zone.status.signingKey).toMatchObject(recorded.signingKey);
    expect(listSecrets(before)).toContain(`password: ${release.facts.password}`);
    expect(listSecrets(await readDocument())).toEqual(expect.arrayContaining(listSecrets(before)));
  });

  it('serves the uploaded certificate and the one from the CA', async () => {
    for (const [domain, fingerprint] of Object.entries(recorded.certificates)) {
      const readServed = async (): Promise<string> =>
        new X509Certificate(await visit(domain, '-o', '/dev/null', '-w', '%{certs}')).fingerprint256;
      await expect.poll(readServed, PATIENT).toBe(fingerprint);
    }
  });

  it('restores the files, the database and the mail from a requested backup and from a nightly one', async () => {
    const { requested, nightly } = recorded.backups;
    await expect.poll(() => directorate('backups', 'list', 'blog'), PATIENT).toContain('blog_wp');
    for (const backup of [requested, nightly]) {
      await directorate('backups', 'restore', 'blog', backup.name, '--mail', '--zones', '--wait');
      await expectRestored(backup);
    }
  });

  describe.runIf(releasesWith('recovery-kit.json').includes(name))('with accounts and a firewall', () => {
    it('lets the customer log in and use the token, and shows only the account’s site', async () => {
      const { login = '', token = '' } = recorded.customer ?? {};
      for (const customer of [await manager.logIn(login, release.facts.password), manager.stranger().with(token)])
        expect((await customer.get('/sites')).body).toMatchObject({ items: [{ name: 'blog' }] });
    });

    it('still enforces the plan', async () => {
      const spec = { domains: ['large.example'], account: 'acme', store: 'main', quotaBytes: 4 * 1024 ** 3 };
      const refused = await client.post('/sites', { name: 'large', spec: { ...spec, virtualIp: '198.51.100.81' } });
      expect(refused.status, refused.text).toBeGreaterThanOrEqual(400);
      expect(refused.text).toContain('small');
    });

    it('keeps the firewall on, with the admin’s rule', async () => {
      const listRules = (): Promise<string> => node.run('nft', 'list', 'table', 'inet', 'directorate_firewall');
      await expect.poll(listRules, PATIENT).toMatch(/198\.51\.100\.7\b.*9100/);
    });

    it('keeps the redirect and the password of the directory', async () => {
      await node.run(
        'sh',
        '-ec',
        'mkdir -m 755 "$0"; touch "$0/index.html"; chmod 644 "$0/index.html"',
        `${HOME}/html/staff`,
      );
      const readStatus = (path: string, ...options: string[]): Promise<string> =>
        visit('blog.example', '--request-target', path, '-o', '/dev/null', '-w', '%{http_code}', ...options);
      expect(await readStatus('/old')).toBe('308');
      expect(await readStatus('/staff/')).toBe('401');
      expect(await readStatus('/staff/', '--user', `staff:${release.facts.password}`)).toBe('200');
    });
  });

  it('runs the cron job, which logs in to the database', async () => {
    const { id } = await findNamed<Schemas['CronJobView']>('/cron-jobs', 'new-year');
    const started = await client.post(`/cron-jobs/${id}/runs`, {});
    expect(started.status, started.text).toBeLessThan(300);
    await expect
      .poll(async () => ((await client.get(`/cron-jobs/${id}/runs`)).body as { items: unknown[] }).items, PATIENT)
      .toContainEqual(expect.objectContaining({ exitStatus: 0, output: recorded.backups.nightly.page }));
  });

  it('lets the upload account log in with its password, at a server with the known host keys', async () => {
    await node.run('mkdir', '/run/.ssh');
    const knownHosts = recorded.hostKeys.map((key) => `[${NODE_ADDRESS}]:${SFTP_PORT} ${key}\n`);
    await node.write('/run/.ssh/known_hosts', knownHosts.join(''));
    const url = `sftp://${NODE_ADDRESS}:${SFTP_PORT}/~/html/`;
    const list = (): Promise<string> =>
      node.run('env', 'CURL_HOME=/run', 'curl', '-sS', '--user', `blog.deploy:${release.facts.password}`, url);
    await expect.poll(list, PATIENT).toContain('index.php');
  });

  // The mail service needs the voters, which do not run here.
  it('gives the mail servers the password of the mailbox, and the key of the published DKIM record', async () => {
    const { domains = [], relay } = (await readDocument()).sections?.mail ?? {};
    expect(domains).toMatchObject([{ forwarders: [{ address: 'sales@blog.example' }] }]);
    const { dkimKeyPem = '', mailboxes = [] } = domains[0] ?? {};
    const hash = mailboxes.find(({ address }) => address === 'info@blog.example')?.passwordHash ?? '';
    expect(await node.run('perl', '-e', 'print crypt($ARGV[0], $ARGV[1])', release.facts.password, hash)).toBe(hash);
    expect(relay?.login?.password).toBe(release.facts.password);

    const publicKey = createPublicKey(dkimKeyPem).export({ type: 'spki', format: 'der' }).toString('base64');
    const published = recorded.mailRecords.find((record) => record.name.includes('_domainkey'));
    expect(published?.value.replaceAll('" "', '')).toContain(`p=${publicKey}`);
  });
});
