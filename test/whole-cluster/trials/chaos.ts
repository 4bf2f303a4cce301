import { createHash } from 'node:crypto';
import { messageOf } from '#libs/errors';
import { expect, sleep } from '../../../lab/src/checks/expect.js';
import { BackupCheck } from '../checks/backup-check.js';
import { PurgeCheck } from '../checks/purge-check.js';
import { type Experiment, type Trial, Violation } from './experiment.js';
import { type Fault, FAULTS, type Pick } from './faults.js';

/** Each fault has its own sequence of choices, so that it does not depend on how many choices earlier faults made. */
export function createPick(seed: number, faultNumber: number): Pick {
  let draws = 0;
  return (items) => {
    draws += 1;
    const random = createHash('sha256').update(`${seed} ${faultNumber} ${draws}`).digest().readUInt32BE();
    const item = items[random % items.length];
    if (item === undefined) throw new RangeError('There is nothing to choose from.');
    return item;
  };
}

interface Checks {
  readonly backups: BackupCheck;
  readonly purges: PurgeCheck;
}

/** Purges a page during each fault, and starts a backup just before a third of them. Returns the violations. */
async function runFault(
  experiment: Experiment,
  { backups, purges }: Checks,
  fault: Fault,
  pick: Pick,
): Promise<string[]> {
  const [hasBackup, backupLeadMs] = [pick([true, false, false]), pick([3000, 8000, 15_000])];
  const [way, purgeAfterMs] = [pick(['PHP', 'the API'] as const), pick([2000, 15_000])];
  const violations: string[] = [];
  const backUp = async (): Promise<void> => void violations.push(...(await backups.backUpDuringFault()));
  const purge = (): Promise<void> =>
    sleep(purgeAfterMs)
      .then(() => purges.edit())
      .then(() => purges.purge(way));
  const inject = (): Promise<unknown> => Promise.all([fault.inject(() => experiment.clients.wake()), purge()]);
  await purges.warmUp();
  try {
    await experiment.observe(`${fault.title} (purge by ${way}${hasBackup ? ', backup' : ''})`, () =>
      hasBackup ? Promise.all([backUp(), sleep(backupLeadMs).then(inject)]) : inject(),
    );
  } catch (error) {
    if (!(error instanceof Violation)) throw error;
    violations.push(error.message);
  }
  return [...violations, ...(await purges.findViolations())];
}

export const chaos: Trial = {
  name: 'chaos',
  about: 'random faults, during backups and purges',
  async run(experiment, { chaos: { seed, from, minutes, faults, kinds }, keepsGoing }) {
    const { cluster, clients, say } = experiment;
    const chosen = Object.entries(FAULTS).filter(([kind]) => kinds.length === 0 || kinds.includes(kind));
    const [backups, purges] = [await BackupCheck.start(cluster, clients), new PurgeCheck(cluster)];
    const endMs = Date.now() + minutes * 60_000;
    const violations: string[] = [];
    say(`  seed ${seed}`);
    let number = from;
    for (; number < from + faults && Date.now() < endMs; number += 1) {
      const place = `fault ${number} of --seed ${seed}`;
      const pick = createPick(seed, number);
      const [, describeFault] = pick(chosen);
      try {
        const fault = await describeFault(cluster, pick);
        const found = await runFault(
          experiment,
          { backups, purges },
          { ...fault, title: `${number}. ${fault.title}` },
          pick,
        );
        expect(found.length === 0 || keepsGoing, found.join('\n'));
        for (const violation of found) say(`    violation: ${violation}`);
        violations.push(...found.map((violation) => `${place}: ${violation}`));
      } catch (error) {
        throw new Error(`${place}: ${messageOf(error)}`, { cause: error });
      }
    }
    violations.push(...(await backups.backUpAfterFaults()));
    expect(violations.length === 0, violations.join('\n'));
    const { confirmed, failed } = backups.counts;
    say(`  ${number - from} faults and no violation; ${experiment.summarize()}`);
    say(`  purges: ${purges.count}; complete backups: ${confirmed}; backups that were reported as failed: ${failed}`);
  },
};
