import { ulid } from 'ulid';
import { z } from 'zod';
import { OWN_SQL_PREFIX } from '#libs/contracts';
import { OWNERS_TABLE } from '../accounts/observe-accounts.js';
import {
  type CheckpointPhase,
  type CheckpointRecord,
  CHECKPOINTS_TABLE,
  CREATE_CHECKPOINTS_TABLE,
  readCheckpoints,
} from '../server/checkpoint-records.js';
import type { Sql } from '../server/sql.js';
import { redirectForeignKeys } from './foreign-keys.js';
import { prepareReceipts, writeReceipt } from './receipts.js';
import {
  createMissingPrograms,
  type DatabaseDefaults,
  type DatabasePrograms,
  describePrograms,
  dropPrograms,
  type PlacedProgram,
  readDefaults,
  readPrograms,
  type Sessions,
  storedProgram,
} from './stored-programs.js';
import { copyTables, listTableNames, moveTables } from './tables.js';

export interface CheckpointTerms {
  /** Whether the new contents begin as a copy of the former ones, rather than empty. */
  readonly startsWithCopy: boolean;
  /** Whether a table that is too damaged to be moved may be lost. */
  readonly discardsDamaged: boolean;
  /** The name under which the server records that the new contents were accepted. */
  readonly receiptId?: string | undefined;
}

export interface RunOutcome {
  readonly wasAccepted: boolean;
  /** The programs that could not be created again. */
  readonly invalid: readonly string[];
  /** The checkpoints whose former tables were neither put back nor deleted. */
  readonly leftAside: readonly CheckpointRecord[];
}

export const readRun = async (sql: Sql, runId: string): Promise<CheckpointRecord[]> =>
  (await readCheckpoints(sql)).filter((record) => record.runId === runId);

const setPhase = (sql: Sql, runId: string, phase: CheckpointPhase): ReturnType<Sql> =>
  sql(`UPDATE ${CHECKPOINTS_TABLE} SET phase = ? WHERE run_id = ?`, [phase, runId]);

/** The users of the database keep their privileges. */
export const emptyDatabase = (sql: Sql, name: string, { collation, comment }: DatabaseDefaults): ReturnType<Sql> =>
  sql('CREATE OR REPLACE DATABASE ?? COLLATE ? COMMENT ?', [name, collation, comment]);

/**
 * While these records exist, the users of the databases are locked out. Records can be left from a time when an agent
 * of release 0.3 had the database and unlocked its users. That agent also deleted unknown users from the owners table,
 * so the entry there proves that the site has not written since. Without that proof, a rollback deletes no table.
 */
export async function recordCheckpoints(sql: Sql, runId: string, names: readonly string[]): Promise<void> {
  await sql(CREATE_CHECKPOINTS_TABLE);
  for (const name of names) {
    const keptIn = `${OWN_SQL_PREFIX}_former_${ulid().toLowerCase()}`;
    const values = [name, runId, keptIn, (await readDefaults(sql, name)).collation];
    await sql(`INSERT INTO ${CHECKPOINTS_TABLE} VALUES (?, ?, ?, 'moving', ?, '[]')`, values);
    await sql(`INSERT INTO ${OWNERS_TABLE} VALUES ('user', ?, ?, '')`, [keptIn, runId]);
  }
}

async function hasStayedLocked(sql: Sql, runId: string, databaseCount: number): Promise<boolean> {
  return (await sql(`SELECT 1 FROM ${OWNERS_TABLE} WHERE kind = 'user' AND id = ?`, [runId])).length === databaseCount;
}

/**
 * Moves the tables aside. Views, triggers, routines and events cannot be moved, so their definitions are recorded.
 * `invalid` has the triggers that could not be created on the copies of their tables.
 */
export async function setContentsAside(
  sessions: Sessions,
  runId: string,
  terms: CheckpointTerms,
): Promise<{ readonly former: DatabasePrograms[]; readonly invalid: PlacedProgram[] }> {
  const { sql } = sessions;
  const records = await readRun(sql, runId);
  const former: DatabasePrograms[] = [];
  // The server shows a view in its usual form only while the view's tables are in place.
  for (const { name } of records) {
    const programs = await readPrograms(sessions, name);
    await sql(`UPDATE ${CHECKPOINTS_TABLE} SET programs = ? WHERE name = ?`, [JSON.stringify(programs), name]);
    former.push({ name, programs });
  }
  for (const [index, { name, keptIn }] of records.entries()) {
    await sql('CREATE DATABASE ?? COMMENT ?', [keptIn, (await readDefaults(sql, name)).comment]);
    await dropPrograms(sql, name, former[index]?.programs.filter(({ kind }) => kind === 'TRIGGER') ?? []);
    await moveTables(sql, name, keptIn, { skipsFailures: terms.discardsDamaged });
  }
  await setPhase(sql, runId, 'loading');
  for (const { name, keptIn } of records)
    await (terms.startsWithCopy
      ? copyTables(sql, keptIn, name)
      : emptyDatabase(sql, name, await readDefaults(sql, name)));
  return { former, invalid: terms.startsWithCopy ? await createMissingPrograms(sessions, former) : [] };
}

async function redirectToNewTables(sql: Sql, records: readonly CheckpointRecord[]): Promise<void> {
  const obsolete = records.map(({ keptIn }) => keptIn);
  for (const { name, keptIn } of records) await redirectForeignKeys(sql, keptIn, name, obsolete);
}

/** One transaction accepts the new contents of all databases, so that a crash never leaves only some of them. */
export async function acceptNewContents(sql: Sql, runId: string, receiptId?: string): Promise<void> {
  await redirectToNewTables(sql, await readRun(sql, runId));
  if (receiptId !== undefined) await prepareReceipts(sql);
  await sql('START TRANSACTION');
  if (receiptId !== undefined) await writeReceipt(sql, receiptId);
  await setPhase(sql, runId, 'done');
  await sql('COMMIT');
}

/**
 * Puts the former contents back unless the new ones were accepted, and removes the checkpoints. It can be interrupted
 * and repeated at any point. If the site could write meanwhile, neither its present nor its former tables are deleted.
 */
export async function removeCheckpoints(sessions: Sessions, runId: string): Promise<RunOutcome> {
  const { sql } = sessions;
  const records = await readRun(sql, runId);
  let invalid: string[] = [];
  const isUndone = records.some(({ phase }) => phase !== 'done');
  const wasUnlocked = isUndone && !(await hasStayedLocked(sql, runId, records.length));
  if (wasUnlocked && records.some(({ phase }) => phase === 'loading')) {
    await redirectToNewTables(sql, records);
  } else if (isUndone) {
    for (const { name, keptIn, phase, collation } of records)
      if (phase === 'loading') await emptyDatabase(sql, name, { ...(await readDefaults(sql, keptIn)), collation });
    await setPhase(sql, runId, 'moving');
    const former: DatabasePrograms[] = [];
    for (const { name, keptIn } of records) {
      // The site may have created a table of the same name.
      await moveTables(sql, keptIn, name, { skipsFailures: wasUnlocked });
      const [row] = await sql(`SELECT programs FROM ${CHECKPOINTS_TABLE} WHERE name = ?`, [name]);
      former.push({ name, programs: z.array(storedProgram).parse(JSON.parse(row?.['programs'] ?? '')) });
    }
    invalid = describePrograms(await createMissingPrograms(sessions, former));
  }
  const leftAside: CheckpointRecord[] = [];
  for (const record of records) {
    if (wasUnlocked && (await listTableNames(sql, record.keptIn)).length > 0) leftAside.push(record);
    else await sql('DROP DATABASE IF EXISTS ??', [record.keptIn]);
  }
  await sql(`DELETE FROM ${CHECKPOINTS_TABLE} WHERE run_id = ?`, [runId]);
  await sql(`DELETE FROM ${OWNERS_TABLE} WHERE kind = 'user' AND id = ?`, [runId]);
  return { wasAccepted: records.some(({ phase }) => phase === 'done'), invalid, leftAside };
}
