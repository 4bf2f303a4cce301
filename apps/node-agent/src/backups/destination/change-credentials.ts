import { mkdtemp, rm } from 'node:fs/promises';
import type { BackupCredentials, CredentialChange } from '#libs/contracts';
import { explainResticError, ResticProgram } from '#libs/host';
import { readEd25519PublicKey } from '#libs/uploads';
import type { Clock } from '../../shared/clock.js';
import { withTimeLimit } from '../../shared/time-limit.js';
import { authorizeNextKey, revokeOldKey } from './authorized-keys.js';
import { PasswordChange } from './password-change.js';

const LIMIT_MS = 15 * 60_000;

/**
 * Adds the next credentials at the destination, or removes the old ones. Nothing old is removed before the new is seen
 * to work, so either step can be repeated after an interruption.
 */
export async function changeCredentials(
  change: CredentialChange,
  { stateDir, clock }: { readonly stateDir: string; readonly clock: Clock },
): Promise<null> {
  const directory = await mkdtemp(`${stateDir}/credentials-`);
  const open = ({ location, password }: BackupCredentials): ResticProgram =>
    new ResticProgram({ to: location, password }, directory);
  const next = open(change.next);
  try {
    await withTimeLimit(clock, LIMIT_MS, 'The change of the credentials', async (signal) => {
      const [from, to] = [change.old.location, change.next.location];
      if (from.kind === 'sftp' && to.kind === 'sftp') {
        await (change.step === 'add' ? authorizeNextKey : revokeOldKey)({
          old: { program: open(change.old), publicKey: readEd25519PublicKey(from.privateKey) },
          next: { program: next, publicKey: readEd25519PublicKey(to.privateKey) },
          directory,
          signal,
        });
      }
      const passwords = { old: change.old.password, next: change.next.password };
      await new PasswordChange(
        { location: to, repositories: change.repositories, ...passwords },
        directory,
        signal,
      ).run(change.step);
    });
    return null;
  } catch (error) {
    throw explainResticError(error, next.place, null);
  } finally {
    await rm(directory, { recursive: true, force: true });
  }
}
