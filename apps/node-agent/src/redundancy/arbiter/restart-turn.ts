import { VOTERS_NEEDED } from '#libs/contracts';
import type { LeaseStore } from '#libs/redundancy';
import type { RestartOutcome } from '../../daemons/running-program.js';

const KEY = 'restarting-voter';
/** The turn is never returned early, which gives the restarted voter time to catch up before the next one stops. */
const TURN_SECONDS = 30;

/**
 * Decides whether this voter may restart now. Returns null if it may: all voters are voting, and no other voter
 * restarts for a while.
 */
export async function takeRestartTurn(
  store: Pick<LeaseStore, 'grant' | 'commit'>,
  machineId: string,
  countVoters: () => Promise<{ readonly total: number; readonly voting: number }>,
): Promise<Exclude<RestartOutcome, 'restarted'> | null> {
  const { total, voting } = await countVoters();
  if (total < VOTERS_NEEDED) {
    return {
      remedy:
        'With fewer than three voters, its restart would stop all writer roles. Add a witness, or reboot this node at a quiet time.',
    };
  }
  const missing = { remedy: 'Bring the other voters back. etcd is restarted automatically once all of them vote.' };
  if (voting <= total / 2) return missing;
  const leaseId = await store.grant(TURN_SECONDS);
  // The turn is taken before the voters are judged, because a missing voter may be restarting in its own turn.
  const revision = await store.commit([{ key: KEY, createRevision: 0 }], [{ key: KEY, value: machineId, leaseId }]);
  if (revision === null) return 'later';
  return (await countVoters()).voting === total ? null : missing;
}
