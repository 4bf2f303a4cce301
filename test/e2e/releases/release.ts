import { execFile } from 'node:child_process';
import { existsSync, readdirSync } from 'node:fs';
import { cp, readFile, rm, symlink, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { fileURLToPath, pathToFileURL } from 'node:url';
import { promisify } from 'node:util';
import { brotliDecompressSync } from 'node:zlib';
import type { CaFiles } from '#libs/pki';
import { OLDEST_PEER_RELEASE } from '#libs/contracts';
import { oldAgentsPermissionFile } from '../../../apps/manager/src/init/upgrade.js';
import { queueTls } from '../harness/queue-tls.js';
import { Stores } from '../harness/stores.js';
import { type NodeCertificate, reissueCertificate } from './rejuvenation.js';

export const RELEASES = fileURLToPath(new URL('../../releases', import.meta.url));
const MODULES = fileURLToPath(new URL('../../../node_modules', import.meta.url));
const run = promisify(execFile);

/**
 * The manager's settings for these specs. Agents must not learn any address of the manager other than loopback. Nothing
 * listens on the API port.
 */
export const ENVIRONMENT = { DIRECTORATE_MANAGER_ADDRESSES: '127.0.0.1', DIRECTORATE_API_PORT: '1' };

/** The releases whose fixture has this file. Release 0.1 had no backups and no SMS, for example. */
export const releasesWith = (file: string): string[] =>
  readdirSync(RELEASES).filter((name) => existsSync(join(RELEASES, name, file)));

/** Only the fixture of the last release has programs, and descriptions of its interfaces. */
export const LAST_RELEASE = OLDEST_PEER_RELEASE;

/** Reads a compressed description of an interface of the last release. */
export const readLastInterface = async (file: 'openapi.json' | 'cli.json'): Promise<unknown> =>
  JSON.parse(brotliDecompressSync(await readFile(join(RELEASES, LAST_RELEASE, `${file}.br`))).toString()) as unknown;

/** Returns the path of a program in the current build. */
export const programPath = (name: string): string =>
  fileURLToPath(new URL(`../../../dist/bundle/${name}.mjs`, import.meta.url));

/** What `release.json` says. */
interface Facts {
  readonly version: string;
  /** A token and a user that both have all permissions. */
  readonly token: string;
  readonly user: string;
  readonly password: string;
}

interface Identity {
  readonly member: NodeCertificate & { readonly endpoints: object };
}

interface Parser {
  safeParse(value: unknown): { readonly success: boolean; readonly error?: unknown };
}

/**
 * The fixture that `scripts/release-fixture.mjs` has recorded for a release, loaded into its own PostgreSQL and Redis.
 */
export class Release {
  private constructor(
    readonly stores: Stores,
    private readonly dir: string,
    readonly facts: Facts,
  ) {}

  /** Opens a release's fixture like `openUntouched`, and allows its upgrade however old its agents are. */
  static async open(name: string): Promise<Release> {
    const release = await Release.openUntouched(name);
    await writeFile(oldAgentsPermissionFile(join(release.stores.dir, 'state')), '');
    return release;
  }

  /** Opens a release's fixture, with the database and the manager's directory as that release left them. */
  static async openUntouched(name: string): Promise<Release> {
    const dir = join(RELEASES, name);
    const stores = await Stores.start({
      redisTls: async (folder) => {
        await cp(join(dir, 'manager'), join(folder, 'state'), { recursive: true });
        return queueTls(folder);
      },
    });
    const sql = ['-c', 'DROP SCHEMA public, sms CASCADE', '-f', join(dir, 'database.sql')];
    await run('psql', ['-v', 'ON_ERROR_STOP=1', '-q', ...sql, stores.postgres.url]);
    return Release.on(stores, dir);
  }

  /**
   * Opens only the files of a release's fixture. The database and the manager's directory are those of a new
   * installation of the current version.
   */
  static async besideNewInstallation(name: string): Promise<Release> {
    return Release.on(await Stores.start(), join(RELEASES, name));
  }

  private static async on(stores: Stores, dir: string): Promise<Release> {
    // Link node_modules, so that the released agent finds the packages that are not in its bundle.
    await symlink(MODULES, join(stores.dir, 'node_modules'));
    const facts = JSON.parse(await readFile(join(dir, 'release.json'), 'utf8')) as Facts;
    return new Release(stores, dir, facts);
  }

  /** Returns the path of the release's agent bundle. */
  agentBundle(): Promise<string> {
    return this.unpack('agent.mjs');
  }

  /** Copies the directory of an agent that had joined. */
  async agentFolder(name: string): Promise<void> {
    const folder = join(this.stores.dir, name);
    await cp(join(this.dir, 'agent'), folder, { recursive: true });
    await this.adoptAgent(folder);
  }

  /** Gives the agent in `directory` a valid certificate and the address of this Redis, and lets it run on this host. */
  async adoptAgent(directory: string): Promise<void> {
    const file = join(directory, 'identity.json');
    const identity = JSON.parse(await readFile(file, 'utf8')) as Identity;
    const endpoints = { ...identity.member.endpoints, addresses: ['127.0.0.1'], redisPort: this.stores.redisTls?.port };
    const member = { ...(await this.withValidCertificate(identity.member)), endpoints };
    await writeFile(file, JSON.stringify({ ...identity, member }));
    await rm(join(directory, 'hardware.json'), { force: true });
  }

  /** The manager renews its own certificates, and also the CA's. A node that was off for years cannot do so. */
  async withValidCertificate<Node extends NodeCertificate>(node: Node): Promise<Node> {
    const readPki = (name: string): Promise<string> => readFile(join(this.stores.dir, 'state/pki', name), 'utf8');
    const ca: CaFiles = { caPem: await readPki('ca.pem'), caKeyPem: await readPki('ca.key') };
    return { ...node, caPem: ca.caPem, certificatePem: await reissueCertificate(node.certificatePem, ca) };
  }

  /** Loads the schemas with which the release's programs parse the messages of their peers. */
  async contracts(): Promise<{ readonly machineState: Parser; readonly report: Parser }> {
    const file = pathToFileURL(await this.unpack('contracts.mjs')).href;
    return (await import(file)) as { machineState: Parser; report: Parser };
  }

  pathOf(file: string): string {
    return join(this.dir, file);
  }

  async readJson(file: string): Promise<unknown> {
    return JSON.parse(await readFile(this.pathOf(file), 'utf8')) as unknown;
  }

  /** Decompresses `NAME.br`, and returns the path of the result. */
  async unpack(name: string): Promise<string> {
    const file = join(this.stores.dir, name);
    await writeFile(file, brotliDecompressSync(await readFile(this.pathOf(`${name}.br`))));
    return file;
  }
}
