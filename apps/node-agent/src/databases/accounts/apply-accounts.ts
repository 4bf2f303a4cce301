import { messageOf } from '#libs/errors';
import type { DefinitionSizes } from '../fairness/definition-sizes.js';
import { type Sql, type SqlAccess, withSql } from '../server/sql.js';
import { observeAccounts, type ObservedAccounts } from './observe-accounts.js';
import {
  type AccountsPlan,
  type AccountStep,
  planAccounts,
  type RunningImport,
  type WantedAccounts,
} from './plan-accounts.js';
import { listRetiredUsers } from './retired-users.js';
import { findErasureSteps } from './webmail-erasures.js';

export interface AppliedAccounts extends Pick<ObservedAccounts, 'checkpoints' | 'ownedUsers'> {
  readonly version: string;
  /** The descriptions of the steps that succeeded. */
  readonly steps: readonly string[];
  readonly troubles: AccountsPlan['troubles'];
  /** The databases that the agent has created. */
  readonly sizes: readonly { readonly name: string; readonly bytes: number }[];
}

const STATEMENT_MS = 60_000;

/** Gives a server its databases and users. A step that fails does not stop the steps of other sites. */
export function applyAccounts(
  access: SqlAccess,
  wanted: WantedAccounts,
  imports: ReadonlyMap<string, RunningImport>,
  definitions: DefinitionSizes | null,
): Promise<AppliedAccounts> {
  const work = async (sql: Sql): Promise<AppliedAccounts> => {
    const version = (await sql('SELECT VERSION() AS version'))[0]?.['version'] ?? '';
    if (!version.includes('MariaDB')) throw new Error(`The server is not MariaDB, but reports the version ${version}.`);
    // A site can hold a lock on its own tables for as long as it likes.
    await sql('SET SESSION lock_wait_timeout = 5');
    const steps: string[] = [];
    const failures = new Map<string, string>();
    const runSteps = async (planned: readonly AccountStep[]): Promise<void> => {
      for (const step of planned) {
        const failure = failures.get(step.id) ?? (await runStep(sql, step));
        if (failure === null) steps.push(step.description);
        else failures.set(step.id, failure);
      }
    };
    let observed = await observeAccounts(sql, definitions);
    let plan = planAccounts(wanted, observed, imports, await listRetiredUsers(sql, wanted, observed));
    // The second round uses the names that the first has freed.
    for (let round = 0; round < 2 && plan.steps.length > 0; round += 1) {
      await runSteps(plan.steps);
      observed = await observeAccounts(sql, definitions);
      plan = planAccounts(wanted, observed, imports, await listRetiredUsers(sql, wanted, observed));
    }
    // A damaged table of webmail must not mark the whole service as failed.
    await findErasureSteps(sql, wanted.webmail, observed, imports).then(runSteps, (error: unknown) => {
      const id = observed.ownedDatabases.get(wanted.webmail?.database ?? '')?.id;
      if (id !== undefined)
        failures.set(id, `Could not erase the webmail contacts of deleted mailboxes: ${messageOf(error)}`);
    });
    return {
      version,
      steps,
      checkpoints: observed.checkpoints,
      ownedUsers: observed.ownedUsers,
      troubles: [...[...failures].map(([id, message]) => ({ id, message })), ...plan.troubles],
      sizes: [...observed.sizes].flatMap(([name, bytes]) => (observed.ownedDatabases.has(name) ? { name, bytes } : [])),
    };
  };
  return withSql(access, work, STATEMENT_MS);
}

async function runStep(sql: Sql, { description, statements }: AccountStep): Promise<string | null> {
  try {
    for (const statement of statements) await sql(statement);
    return null;
  } catch (error) {
    return `Could not ${description}: ${messageOf(error)}`;
  }
}
