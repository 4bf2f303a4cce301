import { type ChildProcess, spawn } from 'node:child_process';
import { once } from 'node:events';
import { chmod, mkdtemp, readFile, rm } from 'node:fs/promises';
import { tmpdir, userInfo } from 'node:os';
import { join } from 'node:path';
import { createInterface } from 'node:readline';
import { fileURLToPath } from 'node:url';
import pg from 'pg';
import { findUser } from '#libs/host';
import { EmbeddedPostgres } from '#libs/testing';
import { type Load, type Measured, sendLoad } from './sender.js';

const READY = /by HTTP on port (\d+), by SMPP on (\d+)/;
const DRAIN_MS = 120_000;
/** PostgreSQL's shared_buffers, as Debian configures it. */
const SHARED_BUFFERS_MB = 128;
/** The size of the WAL, which is more than a round of `sms-in` writes. */
const WAL_MB = 384;
const FILL_WAL = `SELECT pg_logical_emit_message(true, '', repeat('x', 1 << 20)) FROM generate_series(1, $1)`;
const UNSENT = `SELECT sum(CASE kind WHEN 'accepted' THEN messages WHEN 'sent' THEN -messages END)::int AS count FROM sms.count`;
const programOf = (name: string): string => fileURLToPath(new URL(`${name}.js`, import.meta.url));

/** Returns the first matching line, and discards the others. */
async function lineOf(child: ChildProcess, pattern: RegExp): Promise<RegExpExecArray> {
  if (child.stdout === null) throw new Error('The program has no output');
  for await (const line of createInterface(child.stdout)) {
    const found = pattern.exec(line);
    if (found === null) continue;
    child.stdout.resume();
    return found;
  }
  throw new Error('The program ended before it was ready');
}

/**
 * Writes the whole WAL once, so that its files exist. A PostgreSQL server under lasting load reuses its WAL files, but
 * a new server has to create each file first, and commits wait for that. The checkpoint at shutdown marks the used
 * files for reuse.
 */
async function useWalOnce(postgres: EmbeddedPostgres): Promise<void> {
  const client = new pg.Client({ connectionString: postgres.url });
  await client.connect();
  await client.query(FILL_WAL, [WAL_MB]).finally(() => client.end());
  await postgres.stop();
  await postgres.start();
}

/** Runs `work` while an SMPP provider is running that answers immediately. */
export async function withProvider<Result>(work: (port: number) => Promise<Result>): Promise<Result> {
  const provider = spawn(process.execPath, [programOf('../smpp/peer'), 'server', 'ours'], {
    stdio: ['ignore', 'pipe', 'inherit'],
  });
  try {
    return await work(Number((await lineOf(provider, /^\d+$/))[0]));
  } finally {
    provider.kill();
  }
}

/** A gateway and its journal as in production: separate processes, with a PostgreSQL that syncs to disk. */
export class SmsPlace {
  private constructor(
    private readonly dir: string,
    private readonly postgres: EmbeddedPostgres,
    private readonly pool: pg.Pool,
    private readonly programs: readonly ChildProcess[],
    readonly http: number,
    private readonly smpp: number,
  ) {}

  /** `provider` is the port of an SMPP provider. */
  static async start(projectDir: string, provider: number): Promise<SmsPlace> {
    const dir = await mkdtemp(join(tmpdir(), 'dbench-sms-'));
    await chmod(dir, 0o711);
    const user = userInfo().uid === 0 ? { user: await findUser('postgres') } : {};
    const postgres = new EmbeddedPostgres({ dir: join(dir, 'pg'), sharedBuffersMb: SHARED_BUFFERS_MB, ...user });
    await postgres.start();
    await useWalOnce(postgres);
    const run = (program: string, ...args: string[]): ChildProcess =>
      spawn(process.execPath, [program, ...args], { stdio: ['ignore', 'pipe', 'inherit'] });
    const journal = run(programOf('journal'), postgres.url, dir, String(provider));
    await lineOf(journal, /^\d+$/);
    // Start the gateway with the same options as the agent does.
    const gateway = run(
      '--max-semi-space-size=32',
      join(projectDir, 'dist/bundle/sms-gateway.mjs'),
      join(dir, 'gateway.json'),
    );
    const [, http, smpp] = await lineOf(gateway, READY);
    const place = new SmsPlace(
      dir,
      postgres,
      // Ignore errors, because the pool's connections may still be closing when PostgreSQL is stopped.
      new pg.Pool({ connectionString: postgres.url }).on('error', () => undefined),
      [gateway, journal],
      Number(http),
      Number(smpp),
    );
    while (!(await fetch(`http://127.0.0.1:${place.http}/health`)).ok)
      await new Promise((resolve) => setTimeout(resolve, 50));
    return place;
  }

  send(load: Load): Promise<Measured> {
    return sendLoad(this.smpp, load);
  }

  /** Waits until the provider has received all accepted messages, and returns the elapsed milliseconds. */
  async drain(): Promise<number> {
    const beganMs = performance.now();
    while ((await this.pool.query<{ count: number }>(UNSENT)).rows[0]?.count !== 0) {
      if (performance.now() - beganMs > DRAIN_MS) throw new Error('Accepted messages do not reach the provider');
      await new Promise((resolve) => setTimeout(resolve, 50));
    }
    return Math.round(performance.now() - beganMs);
  }

  /** Returns the resident memory of both processes in megabytes. */
  async memory(): Promise<{ gateway: number; journal: number }> {
    const [gateway = Number.NaN, journal = Number.NaN] = await Promise.all(
      this.programs.map(
        async ({ pid }) =>
          Number(/VmRSS:\s+(\d+)/.exec(await readFile(`/proc/${String(pid)}/status`, 'utf8'))?.[1]) / 1024,
      ),
    );
    return { gateway, journal };
  }

  async stop(): Promise<void> {
    for (const program of this.programs) {
      if (program.exitCode !== null || program.signalCode !== null) continue;
      const ended = once(program, 'exit');
      program.kill('SIGKILL');
      await ended;
    }
    await this.pool.end();
    await this.postgres.stop();
    await rm(this.dir, { recursive: true, force: true });
  }
}
