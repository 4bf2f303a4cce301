import { type ChildProcess, spawn } from 'node:child_process';
import { once } from 'node:events';
import { existsSync } from 'node:fs';
import { mkdir, mkdtemp, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setTimeout } from 'node:timers/promises';
import { Client } from 'ldapts';
import { freePort } from '#libs/testing';
import { createCa, issueServerCertificate } from '#libs/pki';

export const BASE_DN = 'dc=example,dc=org';
export const PEOPLE = `ou=people,${BASE_DN}`;
export const GROUPS = `ou=groups,${BASE_DN}`;
export const TEAMS = `ou=teams,${BASE_DN}`;
export const SERVICE = { dn: `cn=directorate,${BASE_DN}`, password: 'may read users' };
const ROOT = { dn: `cn=root,${BASE_DN}`, password: 'only for filling it' };

interface Person {
  readonly name: string;
  readonly password: string;
  readonly displayName?: string;
}

/** A private OpenLDAP server on loopback, with a certificate from a private CA. */
export class TestDirectory {
  private constructor(
    private readonly dir: string,
    private readonly process: ChildProcess,
    /** The URL for connections that use TLS from the first byte. */
    readonly url: string,
    /** The URL for connections that switch to TLS with StartTLS. */
    readonly startTlsUrl: string,
    readonly ca: string,
  ) {}

  static async start(): Promise<TestDirectory> {
    const dir = await mkdtemp(join(tmpdir(), 'dtest-ldap-'));
    const now = new Date();
    const { caPem, caKeyPem } = await createCa({ clusterId: 'directory', now, years: 1 });
    const names = { dnsNames: ['directory.test'] as const, ipAddresses: ['127.0.0.1'] };
    const { certificatePem, keyPem } = await issueServerCertificate({ ...names, caPem, caKeyPem, now, days: 2 });
    await mkdir(join(dir, 'data'));
    await writeFile(join(dir, 'server.pem'), certificatePem);
    await writeFile(join(dir, 'server.key'), keyPem, { mode: 0o600 });
    await writeFile(join(dir, 'ca.pem'), caPem);
    await writeFile(join(dir, 'slapd.conf'), configuration(dir));
    const [url, startTlsUrl] = [`ldaps://127.0.0.1:${await freePort()}`, `ldap://127.0.0.1:${await freePort()}`];
    const args = ['-d', '0', '-h', `${url}/ ${startTlsUrl}/`, '-f', join(dir, 'slapd.conf')];
    const server = spawn('/usr/sbin/slapd', args, { stdio: 'ignore' });
    const directory = new TestDirectory(dir, server, url, startTlsUrl, caPem);
    try {
      await directory.started();
      await directory.fill();
      return directory;
    } catch (error) {
      await directory.stop();
      throw error;
    }
  }

  async addPerson({ name, password, displayName = name }: Person): Promise<void> {
    const entry = { objectClass: 'inetOrgPerson', cn: name, sn: name, displayName, userPassword: password };
    await this.asRoot((client) => client.add(`uid=${name},${PEOPLE}`, entry));
  }

  async removePerson(name: string): Promise<void> {
    await this.asRoot((client) => client.del(`uid=${name},${PEOPLE}`));
  }

  /** Creates the group with these members, or replaces it. */
  async setGroup(name: string, members: readonly string[], parent = GROUPS): Promise<void> {
    const dn = `cn=${name},${parent}`;
    await this.asRoot(async (client) => {
      await client.del(dn).catch(() => undefined);
      const member = members.map((one) => `uid=${one},${PEOPLE}`);
      if (member.length > 0) await client.add(dn, { objectClass: 'groupOfNames', member });
    });
  }

  async stop(): Promise<void> {
    if (this.process.exitCode === null && this.process.signalCode === null) {
      const exited = once(this.process, 'exit');
      this.process.kill('SIGKILL');
      await exited;
    }
    await rm(this.dir, { recursive: true, force: true });
  }

  /**
   * Waits until slapd has started. slapd writes its pid file once it has bound its ports, and listens shortly after.
   * Waiting for that file first avoids probing another server on the same port.
   */
  private async started(): Promise<void> {
    for (let tries = 0; tries < 200; tries += 1) {
      if (this.process.exitCode !== null) throw new Error(`slapd ended with ${this.process.exitCode}`);
      const hasPorts = existsSync(join(this.dir, 'pid'));
      const answers = hasPorts && (await this.asRoot(() => Promise.resolve()).then(() => true, isClosed));
      if (answers) return;
      await setTimeout(50);
    }
    throw new Error('slapd did not start');
  }

  private async fill(): Promise<void> {
    await this.asRoot(async (client) => {
      await client.add(BASE_DN, { objectClass: ['dcObject', 'organization'], dc: 'example', o: 'Example' });
      for (const ou of ['people', 'groups', 'teams']) {
        await client.add(`ou=${ou},${BASE_DN}`, { objectClass: 'organizationalUnit', ou });
      }
      const service = { objectClass: ['organizationalRole', 'simpleSecurityObject'], cn: 'directorate' };
      await client.add(SERVICE.dn, { ...service, userPassword: SERVICE.password });
    });
  }

  private async asRoot(work: (client: Client) => Promise<unknown>): Promise<void> {
    const client = new Client({ url: this.url, tlsOptions: { ca: this.ca, host: '127.0.0.1' }, strictDN: false });
    try {
      await client.bind(ROOT.dn, ROOT.password);
      await work(client);
    } finally {
      await client.unbind().catch(() => undefined);
    }
  }
}

/** Returns false if the error means that nothing listens on the port yet. Throws any other error. */
function isClosed(error: unknown): false {
  if (error instanceof Error && 'code' in error && error.code === 'ECONNREFUSED') return false;
  throw error;
}

const configuration = (dir: string): string => `include /etc/ldap/schema/core.schema
include /etc/ldap/schema/cosine.schema
include /etc/ldap/schema/inetorgperson.schema
modulepath /usr/lib/ldap
moduleload back_mdb
moduleload memberof
pidfile ${dir}/pid
TLSCACertificateFile ${dir}/ca.pem
TLSCertificateFile ${dir}/server.pem
TLSCertificateKeyFile ${dir}/server.key
security simple_bind=128
database mdb
directory ${dir}/data
suffix "${BASE_DN}"
rootdn "${ROOT.dn}"
rootpw "${ROOT.password}"
overlay memberof
access to attrs=userPassword by anonymous auth by * none
access to * by users read by anonymous auth by * none
`;
