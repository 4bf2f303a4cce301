import { existsSync } from 'node:fs';
import { mkdir, mkdtemp, chmod, chown, readFile, rm, writeFile } from 'node:fs/promises';
import { tmpdir, userInfo } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { DomainError } from '#libs/errors';
import { findUser, type ProcessUser, runToEnd, SpawnRunner, SupervisedProcess } from '#libs/host';
import { type CommandRunner, parseSettings, type Finding } from '#libs/installation';
import { findPostgres, freePort } from '#libs/testing';
import type { Site } from '../../../apps/manager/src/installation/site.js';

type Command = Parameters<CommandRunner['run']>[0];
type Result = Awaited<ReturnType<CommandRunner['run']>>;

const MANAGER = fileURLToPath(new URL('../../../dist/bundle/manager.mjs', import.meta.url));
const AGENT = fileURLToPath(new URL('../../../dist/bundle/agent.mjs', import.meta.url));
/** Stands in for the user `directorate` that the packages create. Any user of this host other than root would do. */
const USER = 'redis';
const TIMES = { stopTimeoutMs: 10_000, startTimeoutMs: 60_000 } as const;
const DONE: Result = { exitCode: 0, stdout: '', stderr: '' };

/**
 * Simulates, in a directory, a host on which the packages have just been installed. It has a PostgreSQL that is
 * configured as in Debian, with peer authentication. It also has a fake systemd that knows the manager's units and
 * starts the real programs. The host's own PostgreSQL and systemd are never used.
 */
export class InstalledMachine {
  private readonly running = new Map<string, SupervisedProcess>();
  private readonly startedAt = new Map<string, number>();
  readonly calls: string[] = [];
  /** If set, this call fails once. */
  failing: string | null = null;
  /** What the agent finds out about this host for `--hosting`. The scenario one-address runs the real checks. */
  hostingFindings: Finding[] = [];

  private constructor(
    readonly dir: string,
    readonly site: Site,
    readonly apiPort: number,
    private readonly user: ProcessUser,
    private readonly postgresPort: number,
    private readonly settings: string,
  ) {}

  static async prepare(): Promise<InstalledMachine> {
    if (userInfo().uid !== 0) throw new Error('These specs stand for an admin: run them as root.');
    const dir = await mkdtemp(join(tmpdir(), 'dtest-setup-'));
    await chmod(dir, 0o711);
    const user = await findUser(USER);
    const [stateDir, runDir] = [join(dir, 'state'), join(dir, 'run')];
    for (const folder of [stateDir, runDir]) {
      await mkdir(folder, { mode: 0o750 });
      await chown(folder, user.uid, user.gid);
    }
    const [apiPort, redisPort, postgresPort] = [await freePort(), await freePort(), await freePort()];
    const settings = [
      'DIRECTORATE_JOURNAL_PORT=0',
      `DIRECTORATE_API_PORT=${apiPort}`,
      `DIRECTORATE_REDIS_TLS_PORT=${redisPort}`,
      'DIRECTORATE_API_ADDRESS=127.0.0.1',
      'DIRECTORATE_MANAGER_ADDRESSES=192.0.2.10,10.77.0.1',
    ].join('\n');
    const commands: CommandRunner = { run: (command) => machine.run(command) };
    const environment = { DIRECTORATE_CLI_CONFIG: join(dir, 'cli.yaml') };
    const site = { settingsDir: join(dir, 'etc'), stateDir, runDir, commands, environment, now: () => new Date() };
    const machine = new InstalledMachine(dir, site, apiPort, user, postgresPort, settings);
    await machine.startPostgres();
    return machine;
  }

  /** The content of the file for `--from`, which selects free ports. */
  get answers(): string {
    return `${this.settings}\n`;
  }

  /** The settings that setup has written, as systemd gives them to the manager. */
  async environment(): Promise<Record<string, string>> {
    const file = join(this.site.settingsDir, 'manager.env');
    return Object.fromEntries(parseSettings(await readFile(file, 'utf8'), file));
  }

  async stop(): Promise<void> {
    // A test that timed out may still be inside `asOwnerOf`. All later spec files of this process would then lack root.
    process.seteuid?.(0);
    for (const name of [...this.running.keys()].reverse()) await this.running.get(name)?.stop();
    await rm(this.dir, { recursive: true, force: true });
  }

  async stopUnit(unit: string): Promise<void> {
    await this.running.get(unit)?.stop();
    this.running.delete(unit);
  }

  private async run(command: Command): Promise<Result> {
    const { program, args } = command;
    const call = [program, ...args].join(' ');
    this.calls.push(call);
    if (this.failing !== null && call.includes(this.failing)) {
      this.failing = null;
      throw new DomainError('command-failed', `${call}: exit 1: a test lets it fail`);
    }
    if (program === 'runuser') {
      const [as = '', name = '', dashes = '', psql = '', ...rest] = args;
      const place = ['-h', join(this.dir, 'sockets'), '-p', String(this.postgresPort)];
      return new SpawnRunner().run({ ...command, args: [as, name, dashes, psql, ...place, ...rest] });
    }
    if (call.startsWith('directorate-agent doctor --hosting'))
      return { exitCode: 0, stdout: JSON.stringify({ findings: this.hostingFindings }), stderr: '' };
    if (program === 'directorate-agent') {
      // The agent is installed, but does not run.
      const settings = [`DIR=${this.dir}/agent`, 'ADDRESSES=127.0.0.1', `PORT=${await freePort()}`].map(
        (one) => `DIRECTORATE_AGENT_${one}`,
      );
      return new SpawnRunner().run({
        ...command,
        program: 'env',
        args: [...settings, process.execPath, AGENT, ...args],
      });
    }
    if (program !== 'systemctl') throw new Error(`${program} is not on this machine`);
    const [verb = '', ...units] = args;
    if (verb === 'is-active') return { ...DONE, stdout: this.running.has(units[0] ?? '') ? 'active\n' : 'inactive\n' };
    if (verb === 'show') return { ...DONE, stdout: `@${this.startedAt.get(units.at(-1) ?? '') ?? 0}\n` };
    if (verb === 'restart') await this.stopUnit(units[0] ?? '');
    if (verb === 'disable') for (const unit of units) await this.stopUnit(unit);
    else if (verb !== 'enable') for (const unit of units) await this.startUnit(unit);
    return DONE;
  }

  private async startUnit(unit: string): Promise<void> {
    if (unit.endsWith('.timer')) return;
    const isRedis = unit === 'directorate-redis.service';
    const command = isRedis
      ? { program: '/usr/bin/redis-server', args: [join(this.site.settingsDir, 'redis.conf')] }
      : { program: '/usr/bin/env', args: [...Object.entries(await this.environment()).map(([name, value]) => `${name}=${value}`), process.execPath, MANAGER, 'serve'] }; // prettier-ignore
    await this.supervise(unit, command, this.user, () => Promise.resolve(true));
  }

  async startPostgres(): Promise<void> {
    const user = await findUser('postgres');
    const bin = await findPostgres();
    const data = join(this.dir, 'pg');
    const sockets = join(this.dir, 'sockets');
    if (!existsSync(data)) {
      for (const folder of [data, sockets]) {
        await mkdir(folder, { mode: folder === data ? 0o700 : 0o755 });
        await chown(folder, user.uid, user.gid);
      }
      const args = [
        '-D',
        data,
        '-U',
        'postgres',
        '--no-sync',
        '--locale=C',
        '--encoding=SQL_ASCII',
        '--auth-local=peer',
      ];
      await runToEnd({ program: join(bin, 'initdb'), args }, { user, prefix: undefined });
    }
    const settings = {
      listen_addresses: '',
      port: this.postgresPort,
      unix_socket_directories: sockets,
      fsync: 'off',
    };
    const flags = Object.entries(settings).flatMap(([name, value]) => ['-c', `${name}=${value}`]);
    const isReady = ['-h', sockets, '-p', String(this.postgresPort)];
    await this.supervise('postgresql', { program: join(bin, 'postgres'), args: ['-D', data, ...flags] }, user, () =>
      runToEnd({ program: join(bin, 'pg_isready'), args: isReady }, { user, prefix: undefined }).then(
        () => true,
        () => false,
      ),
    );
  }

  private async supervise(
    name: string,
    command: { readonly program: string; readonly args: readonly string[] },
    user: ProcessUser,
    isReady: () => Promise<boolean>,
  ): Promise<void> {
    const logFile = join(this.dir, `${name}.log`);
    await writeFile(logFile, '');
    const server = new SupervisedProcess({
      name,
      ...TIMES,
      command,
      user,
      deathSignal: 'KILL',
      stopSignal: 'SIGINT',
      prefix: [],
      cwd: this.dir,
      logFile,
      isReady,
    });
    await server.start();
    this.running.set(name, server);
    this.startedAt.set(name, Math.floor(Date.now() / 1000));
  }
}
