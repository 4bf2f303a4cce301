import { readFile, stat } from 'node:fs/promises';
import { pipeProgram, wrapCommand, writeWhole } from '#libs/host';
import type { DataDirectory } from './data-directory.js';

const ZONES = '/usr/share/zoneinfo';
const LIMIT_MS = 600_000;

/**
 * Keeps the server's time zone tables as current as the node's `tzdata`. Without them, CONVERT_TZ returns NULL for a
 * name such as Europe/Berlin. The tables have no transactions, so each node of a pair fills its own, without replication.
 */
export class TimeZones {
  private loading: Promise<void> | null = null;

  constructor(private readonly directory: DataDirectory) {}

  /** Takes seconds if the tables have to be filled. The server must be running. */
  update(): Promise<void> {
    this.loading ??= this.loadIfChanged().finally(() => (this.loading = null));
    return this.loading;
  }

  /** Does not wait, and reports the failure of each attempt only once. */
  updateInBackground(onError: (error: unknown) => void): void {
    if (this.loading === null) this.update().catch(onError);
  }

  private async loadIfChanged(): Promise<void> {
    // The file lies among the data, so that it is gone when a standby has replaced its data with a new copy.
    const marker = this.directory.pathOf('data/time-zones-loaded');
    const version = (await stat(`${ZONES}/UTC`).catch(() => null))?.mtime.toISOString();
    if (version === undefined || version === (await readFile(marker, 'utf8').catch(() => null))) return;
    const signal = AbortSignal.timeout(LIMIT_MS);
    const login = [`--socket=${this.directory.pathOf('run/mysqld.sock')}`, '--user=root', '--database=mysql'];
    const args = ['--no-defaults', ...login, '--init-command=SET sql_log_bin = 0, enforce_storage_engine = NULL'];
    const client = wrapCommand({ program: 'mariadb', args }, { deathSignal: 'KILL' });
    await pipeProgram({
      program: 'mariadb-tzinfo-to-sql',
      args: [ZONES],
      output: (input) => pipeProgram({ ...client, input, signal }),
      signal,
    });
    await writeWhole(marker, version, { mode: 0o644 });
  }
}
