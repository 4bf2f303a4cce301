import { DomainError } from '#libs/errors';
import type { Clock } from '../../shared/clock.js';
import { type SqlAccess, withSql } from '../server/sql.js';
import { GuardSignals, POLL_MS } from './guard-signals.js';

type Login = SqlAccess & { readonly password: string };

export interface GuardedLoad<T> {
  /** The site's database user. */
  readonly access: Login;
  readonly guard: { readonly id: string; readonly importUser: string };
  readonly clock: Clock;
  readonly signal: AbortSignal;
  /** Runs while the database is still open to its users. */
  readonly prepare: () => Promise<T>;
  readonly load: (prepared: T, access: Login) => Promise<void>;
}

const NOT_GUARDED = "Nothing was imported, because the database's node did not set the present contents aside.";

/** The app server's side of a customer's import; see `GuardSignals`. */
export async function loadGuarded<T>({ access, guard, clock, signal, prepare, load }: GuardedLoad<T>): Promise<T> {
  const importAccess = { ...access, user: guard.importUser };
  const canLogIn = (): Promise<boolean> => withSql(importAccess, () => Promise.resolve(true)).catch(() => false);
  // The site's user is locked out while the tables are being set aside.
  const isStillGuarded = (): Promise<boolean> =>
    GuardSignals.open(access, guard.id, clock, (signals) => signals.has('guarding')).catch(() => true);

  const prepared = await GuardSignals.open(access, guard.id, clock, async (signals) => {
    await signals.give('present');
    if (!(await signals.waitFor('guarding')))
      throw new DomainError('conflict', NOT_GUARDED, {
        forOwner: 'Nothing was imported, because the present contents could not be set aside. Try again later.',
      });
    const result = await prepare();
    await signals.give('ready');
    while (!(await canLogIn())) {
      signal.throwIfAborted();
      if (!(await isStillGuarded()))
        throw new DomainError('conflict', NOT_GUARDED, {
          forOwner: 'Nothing was imported, because the present contents could not be set aside. Try again later.',
        });
      await clock.sleep(POLL_MS, signal);
    }
    return result;
  });
  await GuardSignals.open(importAccess, guard.id, clock, async (signals) => {
    await signals.give('loading');
    if (!(await signals.waitForNext('guarding', 'watching', signal)))
      throw new DomainError('conflict', NOT_GUARDED, {
        forOwner: 'Nothing was imported, because the present contents could not be set aside. Try again later.',
      });
    await load(prepared, importAccess);
    await signals.give('loaded');
    if (!(await signals.waitForNext('guarding', 'accepting', signal)))
      throw new DomainError('conflict', "The database's node has stopped the import.", {
        forOwner: 'The database server has stopped the import.',
      });
    // The connection may be ended before the answer arrives.
    await signals.give('leaving').catch(() => undefined);
  });
  return prepared;
}
