import { keptAt } from '#libs/storage';
import type { Round } from '../../programs/store-holder.js';
import { STORAGE } from '../../support/covered.js';
import { expect, expectEqual } from '../../../../lab/src/checks/expect.js';
import type { Scenario, Suite } from '../../support/scenario.js';
import { MIB } from './filer-disk.js';
import { FilerPair } from './filer-pair.js';

const FILE = `${keptAt('main')}/lines`;
const CUT = 'nft "add table inet cut; add chain inet cut in { type filter hook input priority 0; policy drop; }"';
const write = (line: string): string => `exec >> ${FILE}; echo ${line}; sync ${FILE}`;
const isWell = ({ trouble }: Round): boolean => trouble === null;
const isInSync = (round: Round): boolean => isWell(round) && round.storeReplica?.isInSync === true;
const isBehind = ({ trouble }: Round): boolean | undefined => trouble?.includes('may lack');

const fencing: Scenario<FilerPair> = {
  name: 'drbd-fencing',
  about: 'a frozen holder acknowledges nothing, an outdated copy is not promoted, both copies grow, a disk fails',
  async run(pair, measure) {
    await pair.until('a', 'to have the store', isWell);
    await pair.run('a', write('plain'));
    pair.order({ holderId: 'a' });
    await pair.until('a', 'to be in sync', isInSync);

    await pair.programs.get('a')?.kill('SIGSTOP');
    pair.order({ holderId: 'b', phase: 'running' });
    await pair.until('b', 'to take over', isWell);
    const stale = await pair.lab.machine('a').spawn(['sh', '-ec', write('stale')]);
    await pair.run('a', `until ls -l /proc/${stale.pid}/fd/1 | grep -q lines; do sleep 1; done; sleep 2`);
    await pair.run('b', write('taken'));
    await pair.programs.get('a')?.kill('SIGCONT');
    await pair.until('b', 'to be in sync', isInSync);
    expectEqual((await stale.exited).signal, 'SIGKILL', 'the end of the writer on the former holder');
    measure('the frozen holder acknowledged nothing, and its copy yielded');

    pair.order({ sizeBytes: 200 * MIB });
    await pair.until('b', 'to grow', (round) => isInSync(round) && (round.stores?.[0]?.totalBytes ?? 0) > 150 * MIB);
    measure('both copies have grown');

    await pair.run('a', CUT);
    await pair.run('b', write('alone'));
    // Each side notices the cut by a timeout of its own.
    await pair.run('a', 'until grep -q ro:Secondary/Unknown /proc/drbd; do sleep 1; done');
    pair.order({ holderId: null });
    await pair.until('a', 'to stand back', isBehind);
    pair.order({ holderId: 'a' });
    await pair.until('a', 'to refuse the role', isBehind);
    const status = await pair.run('a', 'cat /proc/drbd');
    expect(status.includes('ro:Secondary/Unknown ds:UpToDate/'), `only the record should hold it back: ${status}`);
    pair.order({ holderId: 'b' });
    await pair.run('a', 'nft delete table inet cut');
    await pair.until('b', 'to be in sync', isInSync);
    measure('the outdated copy was not promoted');

    // The kernel panics if a write that a forced detach has aborted completes later, so none may be in flight.
    const detach = `fsfreeze -f ${keptAt('main')}; drbdadm detach --force directorate; fsfreeze -u ${keptAt('main')}`;
    await pair.run('b', `${detach}; ${write('diskless')}`);
    await pair.until('b', 'to miss its disk', ({ trouble }) => trouble?.includes('has failed'));
    pair.order({ holderId: null });
    await pair.until('b', 'to stand by', () => true);
    pair.order({ holderId: 'a' });
    await pair.until('a', 'to be in sync', isInSync);
    measure('the holder lost its disk, and caught up as the replica');

    pair.order({ phase: 'ending' });
    await pair.until('a', 'to be the heir', ({ storeReplica }) => storeReplica?.isHeir);
    pair.order({ phase: 'ended', holderId: null });
    await pair.until(
      'a',
      'to keep it alone',
      ({ failures, stores }) => failures.length === 0 && stores?.[0]?.state === 'ready',
    );
    await pair.until('b', 'to refuse its copy', ({ failures }) => failures[0]?.includes('a newer copy'));
    const left = await pair.run('a', `grep cs: /proc/drbd || cat ${FILE}`);
    expectEqual(left, 'plain\ntaken\nalone\ndiskless\n', 'the lines, without DRBD');
  },
};

/** Tests the mechanisms that keep the two copies of a store from both being written to. */
export const storeFencing: Suite<FilerPair> = {
  name: 'store-fencing',
  file: 'test/scenarios/storage/replica/fencing-suite.ts',
  covers: STORAGE,
  scenarios: [fencing],
  up: (place) => FilerPair.up(place),
  traces: (pair) => pair.traces(),
  down: (pair) => pair.lab.down(),
};
