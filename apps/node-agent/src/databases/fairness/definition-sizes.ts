import { readdir, stat } from 'node:fs/promises';
import { join } from 'node:path';
import type { DataDirectory } from '../server/data-directory.js';
import type { Sql } from '../server/sql.js';

/** The definitions of an ordinary application stay below this, and do not count against its quota. */
const FREE_BYTES = 16 * 2 ** 20;
/** What a file or a row takes at least. */
const ENTRY_BYTES = 4096;
const PROGRAMS = `SELECT BINARY db AS name, sum(bytes + ${ENTRY_BYTES}) AS bytes FROM (
    SELECT db, length(body) + length(body_utf8) + length(param_list) + length(returns) + length(comment) AS bytes FROM mysql.proc
    UNION ALL SELECT db, length(body) + length(body_utf8) FROM mysql.event) programs GROUP BY 1`;

/** Measures views, triggers, routines and events, which can be of any size and number, and are in no table's file. */
export class DefinitionSizes {
  private files = new Map<string, { readonly changedAtMs: number; readonly bytes: number }>();

  constructor(private readonly directory: DataDirectory) {}

  /** Returns the bytes that count against the quota, by the name of the database. */
  async measure(sql: Sql, names: readonly string[]): Promise<Map<string, number>> {
    const programs = new Map((await sql(PROGRAMS)).map(({ name, bytes }) => [name, Number(bytes)]));
    const [known, sizes] = [this.files, new Map<string, number>()];
    this.files = new Map();
    for (const name of names) {
      const path = this.directory.pathOf(`data/${name.replaceAll('-', '@002d')}`);
      // The server replaces such a file by renaming, which changes the time of the directory.
      const changedAtMs = (await stat(path).catch(() => null))?.mtimeMs ?? 0;
      const last = known.get(name);
      const bytes = last?.changedAtMs === changedAtMs ? last.bytes : await sumDefinitionFiles(path);
      this.files.set(name, { changedAtMs, bytes });
      sizes.set(name, Math.max(0, bytes + (programs.get(name) ?? 0) - FREE_BYTES));
    }
    return sizes;
  }
}

async function sumDefinitionFiles(directory: string): Promise<number> {
  const names = (await readdir(directory).catch(() => [])).filter((name) => /\.(frm|TRG|TRN)$/.test(name));
  const files = await Promise.all(names.map((name) => stat(join(directory, name)).catch(() => null)));
  return files.reduce((sum, file) => sum + Math.max(ENTRY_BYTES, file?.size ?? 0), 0);
}
