import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { Readable } from 'node:stream';
import { buffer } from 'node:stream/consumers';
import { vi } from 'vitest';
import { pipeProgram } from '#libs/host';
import { DataDirectory } from '../server/data-directory.js';
import { quoteName, rootAccess, type SqlAccess, withSql } from '../server/sql.js';
import { addressOptions, CLIENT_OPTIONS } from '../transfers/dump-database.js';

const SETTINGS = [
  '--skip-networking',
  '--collation-server=utf8mb4_general_ci',
  '--character-set-server=utf8mb4',
  '--loose-character-set-collations=',
];

/** A MariaDB with the settings of Debian 12 and without an agent, to compare with. */
export class PlainMariadb {
  readonly access: SqlAccess;

  private constructor(
    private readonly parent: string,
    private readonly exit: Promise<unknown>,
  ) {
    this.access = rootAccess(parent, 'plain');
  }

  static async start(): Promise<PlainMariadb> {
    const parent = await mkdtemp(join(tmpdir(), 'plain-mariadb-'));
    const directory = new DataDirectory(join(parent, 'plain'));
    await directory.create();
    const paths = [
      `--tmpdir=${directory.pathOf('run')}`,
      `--datadir=${directory.pathOf('data')}`,
      `--socket=${directory.pathOf('run/mysqld.sock')}`,
    ];
    const server = { program: '/usr/sbin/mariadbd', args: ['--no-defaults', '--user=mysql', ...paths, ...SETTINGS] };
    const plain = new PlainMariadb(parent, pipeProgram(server));
    await vi.waitFor(() => plain.run(), { timeout: 120_000, interval: 200 });
    return plain;
  }

  run(...statements: string[]): Promise<void> {
    return withSql(
      this.access,
      async (sql) => {
        for (const statement of statements) await sql(statement);
      },
      120_000,
    );
  }

  /** With the checks on, foreign keys between its own tables can keep a database from being dropped. */
  drop(database: string): Promise<void> {
    return this.run('SET foreign_key_checks = 0', `DROP DATABASE IF EXISTS ${quoteName(database)}`);
  }

  async dump(...options: string[]): Promise<Buffer> {
    let dump = Buffer.alloc(0);
    const output = async (sql: Readable): Promise<void> => void (dump = await buffer(sql));
    await pipeProgram({
      program: 'mariadb-dump',
      args: [...CLIENT_OPTIONS, ...addressOptions(this.access), ...options],
      output,
    });
    return dump;
  }

  load(database: string, dump: Buffer): Promise<void> {
    const args = [...CLIENT_OPTIONS, ...addressOptions(this.access), '--comments', '--binary-mode', database];
    return pipeProgram({ program: 'mariadb', args, input: Readable.from([dump]) });
  }

  async close(): Promise<void> {
    await this.run('SHUTDOWN');
    await this.exit;
    await rm(this.parent, { recursive: true });
  }
}
