import { execFileSync } from 'node:child_process';
import { chownSync, mkdirSync } from 'node:fs';
import { chmod, mkdir, mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import {
  type CommandEnvelope,
  type CommandOutcome,
  type CommandType,
  KNOWN_SECTIONS,
  type MachineState,
} from '#libs/contracts';
import { messageOf } from '#libs/errors';
import { DirectoryMirror, SpawnRunner } from '#libs/host';
import { systemClock } from '../../../apps/node-agent/src/shared/clock.js';
import { ImportDirectory } from '../../../apps/node-agent/src/shared/import-directory.js';
import { AccountImports } from '../../../apps/node-agent/src/site-imports/accounts/account-imports.js';
import { ImportParts } from '../../../apps/node-agent/src/site-imports/accounts/import-parts.js';
import { CpanelBackups } from '../../../apps/node-agent/src/site-imports/databases/cpanel-backups.js';
import { SiteImports } from '../../../apps/node-agent/src/site-imports/files/site-imports.js';
import { CommandRefused } from '../../../apps/node-agent/src/shared/command-errors.js';
import { FormerAccount, writeFiles } from '../../shared/former-account.js';
import { TestCluster } from '../harness/cluster.js';
import { HandMachine } from '../harness/hand-machine.js';
import { queueTls } from '../harness/queue-tls.js';

const REPORT_EVERY_MS = 1000;
const FACTS = { agentVersion: '0.4.0', sections: [...KNOWN_SECTIONS] };

/** A manager and one node, which reads backups and copies files with the agent's code. It serves no pages and no databases. */
export class ImportingCluster {
  document: MachineState | null = null;
  readonly received: CommandEnvelope[] = [];
  /** Runs before each command. If it throws, the command fails. */
  before: (type: CommandType) => Promise<unknown> | undefined = () => undefined;
  private reporter: NodeJS.Timeout | undefined;
  private readonly imports: ImportDirectory;
  private readonly agent: AccountImports;

  private constructor(
    readonly cluster: TestCluster,
    private readonly machine: HandMachine,
    readonly directory: string,
  ) {
    this.imports = new ImportDirectory(join(directory, 'imports'));
    const parts = new ImportParts(this.imports, new DirectoryMirror(new SpawnRunner()), () => null);
    this.agent = new AccountImports(
      this.imports,
      { findSiteDirectory: ({ site }) => this.provideHome(site) },
      parts,
      systemClock,
    );
  }

  static async start({ hasDatabaseService = true, agentVersion = FACTS.agentVersion } = {}): Promise<ImportingCluster> {
    const cluster = await TestCluster.start({ redisTls: queueTls });
    const directory = await mkdtemp(join(tmpdir(), 'dtest-imports-'));
    await chmod(directory, 0o755);
    await mkdir(join(directory, 'imports'));
    const machine = await HandMachine.join(cluster.manager, cluster.stores, 'web-a');
    const addresses = JSON.stringify([{ address: '10.77.0.11', prefixLength: 24 }]);
    await cluster.manager.query(`UPDATE machine SET facts = '${JSON.stringify(FACTS)}', addresses = '${addresses}'`);
    const started = new ImportingCluster(cluster, machine, directory);
    await started.play(agentVersion);
    await cluster.setUp();
    await cluster.admin.post('/addresses', { spec: { address: '192.0.2.80' } });
    await cluster.ended(
      await cluster.admin.post('/stores', {
        name: 'main',
        spec: { kind: 'external', servers: ['10.77.0.40'], path: '/www' },
      }),
    );
    if (hasDatabaseService)
      await cluster.ended(
        await cluster.admin.post('/database-services', { name: 'main', spec: { nodeId: machine.id } }),
      );
    return started;
  }

  /** Puts the backup `cpmove-USER.tar.gz` into the import directory. */
  async pack(user: string, more: Readonly<Record<string, string>> = {}): Promise<string> {
    const [account, top] = [new FormerAccount(user), join(this.directory, `cpmove-${user}`)];
    await account.write(top);
    await writeFiles(top, {
      ...Object.fromEntries(account.blogs.map(({ database }) => [`mysql/${database}.sql`, 'SELECT 1;'])),
      ...more,
    });
    execFileSync('tar', ['-czf', `imports/cpmove-${user}.tar.gz`, '--remove-files', `cpmove-${user}`], {
      cwd: this.directory,
    });
    return `cpmove-${user}.tar.gz`;
  }

  async stop(): Promise<void> {
    clearInterval(this.reporter);
    await this.machine.leave();
    await this.cluster.stop();
    await rm(this.directory, { recursive: true, force: true });
  }

  private async play(agentVersion: string): Promise<void> {
    const { machine } = this;
    const redis = await machine.connect();
    const report = (): Promise<void> =>
      machine.report(redis, machine.machineReport({ ...FACTS, agentVersion, ...this.observe() }));
    await machine.work(async (envelope) => {
      const outcome = await this.execute(envelope).then(
        (result): Partial<CommandOutcome> => ({ result: result ?? null }),
        (error: unknown): Partial<CommandOutcome> => ({
          outcome: 'failed',
          error: { code: error instanceof CommandRefused ? error.code : 'command-failed', message: messageOf(error) },
        }),
      );
      await report();
      await machine.answer(redis, envelope.commandId, outcome);
    });
    await report();
    this.reporter = setInterval(() => void report().catch(() => undefined), REPORT_EVERY_MS);
  }

  private async execute(envelope: CommandEnvelope): Promise<unknown> {
    const { agent, imports } = this;
    const [{ type }, payload] = [envelope, envelope.payload as never];
    this.received.push(envelope);
    await this.before(type);
    const handlers: Partial<Record<CommandType, () => unknown>> = {
      'machine-state.apply': () => void (this.document = (payload as { state: MachineState }).state),
      'addresses.ask': () => ({ answers: [] }),
      'import.examine': () =>
        new SiteImports({ folder: imports, sections: () => undefined, clock: systemClock }).examine(payload),
      'cpanel.examine': () => new CpanelBackups(imports, undefined as never, this.directory).examine(payload),
      'account.unpack': () => agent.unpack(payload),
      'account.read-site': () => agent.readSite(payload),
      'account.copy-files': () => agent.copyFiles(payload),
      'account.publish': () => agent.publish(payload),
      'account.discard': () => agent.discard(payload),
    };
    return handlers[type]?.();
  }

  private provideHome(site: string): { www: string; uid: number } {
    const [www, uid] = [join(this.directory, 'www'), 30_084];
    mkdirSync(join(www, site, 'html'), { recursive: true });
    for (const path of ['', 'html']) chownSync(join(www, site, path), uid, uid);
    return { www, uid };
  }

  private observe(): Parameters<HandMachine['machineReport']>[0] {
    const { mounts = [], sites, databaseServers = [] } = this.document?.sections ?? {};
    const fine = { detail: '', since: new Date().toISOString() };
    const healthy = {
      state: 'serving',
      detail: '',
      version: '10.11-MariaDB',
      isProtected: false,
      freeBytes: 2 ** 40,
    } as const;
    return {
      roles: ['app-server'],
      php: { versions: ['8.2'], unenforcedBecause: null, hits: [] },
      mounts: mounts.map(({ id }) => ({ id, state: 'mounted', ...fine })),
      sites: (sites?.served ?? []).map(({ id }) => ({ id, state: 'serving', ...fine })),
      databaseServers: databaseServers.map(({ id }) => ({ id, ...healthy, sizes: [], troubles: [] })),
    };
  }
}
