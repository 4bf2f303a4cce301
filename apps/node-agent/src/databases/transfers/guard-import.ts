import type { CommandPayload, HostedDatabase } from '#libs/contracts';
import { OwnerConflict } from '#libs/errors';
import { hashDatabasePassword } from '#libs/pki';
import type { Clock } from '../../shared/clock.js';
import { HOUR_MS } from '../../shared/time-limit.js';
import { DefinitionsLostError } from '../checkpoints/checkpoints.js';
import type { HostedService } from '../hosted-service.js';
import { assignDefiners } from './definers.js';
import { GuardSignals } from './guard-signals.js';
import { explainUndoneImport } from './load-dump.js';
import { type ContentsReplacement, replaceContents } from './replace-contents.js';

/** The app server gives up after this time. A site that holds the signals itself must not keep the guard any longer. */
const LIMIT_MS = HOUR_MS;

/** The app server reports why, so this is no failure of the guard. */
class ImportAbandonedError extends Error {}

/**
 * The database node's side of a customer's import: keeps the former contents until the app server has loaded the dump.
 * Returns whether the import has taken effect.
 */
export async function guardImport(
  { guardId, user, password, file }: CommandPayload<'database.guard-import'>,
  { service, database }: { readonly service: HostedService; readonly database: HostedDatabase },
  clock: Clock,
): Promise<boolean> {
  const passwordHash = hashDatabasePassword(password);
  const login = service.wanted?.users.find(({ name, siteId }) => name === user && siteId === database.siteId);
  // The app server fails to log in, and reports that.
  if (login?.passwordHash !== passwordHash || login.isLocked || !login.databases.includes(database.name)) return false;
  if (login.isReadOnly) throw new OwnerConflict(`Nothing was imported, because ${user} may only read.`);

  return GuardSignals.open(service.access(), guardId, clock, async (signals) => {
    if (!(await signals.waitFor('present'))) return false;
    await signals.give('guarding');
    const late = AbortSignal.timeout(LIMIT_MS);
    if (!(await signals.waitForNext('present', 'ready', late))) return false;
    const load: ContentsReplacement['load'] = async (signal, sessions, [former]) => {
      const limited = AbortSignal.any([signal, late]);
      if (!(await signals.waitFor('loading'))) throw new Error('The app server did not begin in time');
      await signals.give('watching');
      if (!(await signals.waitForNext('loading', 'loaded', limited)))
        throw new ImportAbandonedError('The app server did not finish it');
      await signals.give('accepting');
      await signals.waitForNext('loading', 'leaving', limited);
      const unchanged = new Set(former?.programs.map(({ statement }) => statement));
      await assignDefiners(sessions, [
        { database, chooseDefiner: ({ statement }) => (unchanged.has(statement) ? undefined : user) },
      ]);
    };
    const terms = { startsWithCopy: true, discardsDamaged: false, receiptId: guardId };
    return replaceContents({ ...terms, service, databases: [database], clock, passwordHash, load }).then(
      () => true,
      (error: unknown) => {
        const reason = error instanceof DefinitionsLostError ? error.cause : error;
        if (!(reason instanceof ImportAbandonedError)) throw explainUndoneImport(file, error);
        return false;
      },
    );
  });
}
