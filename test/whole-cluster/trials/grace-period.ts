import { clientRecordsOf, keptAt } from '#libs/storage';
import { eventually, expect, expectEqual, sleep } from '../../../lab/src/checks/expect.js';
import type { Machine } from '../../../lab/src/install/machine.js';
import { RECOVERY_MS } from '../cluster/cluster.js';
import { ROLE_ADDRESSES } from '../cluster/layout.js';
import type { Experiment, Trial } from './experiment.js';
import { appendDuring } from './shared-files.js';
import { DEFINE_AS_SITE, SITE_DIRECTORY } from './site-user.js';

const RECORDS = clientRecordsOf('main');
const THIRD_CLIENT = '10.77.0.15';
/** From just below the lease of three seconds until the new holder has served for a while. */
const CUTS_MS = [2500, 3000, 3500, 4000, 4500, 5000, 6000, 8000];
const LEAD_MS = 4000;

/** Locks a file until another one appears, and then writes to it. The kernel refuses the write if the lock was lost. */
const LOCK_HOLDER = `[, $path, $signals] = $argv;
$file = fopen($path, "a");
flock($file, LOCK_EX) && touch("$signals.locked");
while (!file_exists("$signals.done")) usleep(200000);
echo @fwrite($file, "line") && fsync($file) ? "kept" : "lost";`;

/** Returns whether a lock of the server has outlasted the event. */
async function lockDuring(server: Machine, event: () => Promise<unknown>): Promise<string> {
  const signals = `/tmp/lock-${Date.now()}`;
  const holding = server.run(`${DEFINE_AS_SITE}
    as_site php -n -r '${LOCK_HOLDER}' ${SITE_DIRECTORY}/data/kept-lock ${signals}`);
  await server.run(`until [ -e ${signals}.locked ]; do sleep 0.2; done`);
  await event().finally(() => server.run(`touch ${signals}.done`));
  return holding;
}

async function countEarlyEnds(server: Machine): Promise<number> {
  return Number(await server.run('journalctl --dmesg | grep -c "all clients done reclaiming" || true'));
}

const untilNoted = (holder: Machine, pattern: string): Promise<unknown> =>
  eventually('the note on the clients', RECOVERY_MS, () =>
    holder.run(`grep '${pattern}' ${RECORDS}/directorate.json && sync ${RECORDS}`),
  );

/** Mounts the store in a namespace of the standby as another host would, and cuts that host off. */
async function addDeadClient(holder: Machine, standby: Machine): Promise<void> {
  await holder.run(
    `exportfs -o rw,no_subtree_check,fsid=$(grep -om1 'fsid=[0-9]*' /var/lib/nfs/etab | head -1 | cut -d= -f2) ${THIRD_CLIENT}:/main`,
  );
  await standby.run(`ip netns add third && ip link add third link vec0 netns third type macvlan
    ip -n third address add ${THIRD_CLIENT}/24 dev third && ip -n third link set third up
    mkdir -p /mnt/third && nsenter --net=/run/netns/third unshare --uts sh -c \\
      'hostname third && mount -t nfs4 -o vers=4.1 ${ROLE_ADDRESSES['store-main']}:/main /mnt/third'`);
  // The server keeps the record of a silent client only if that client has a file open.
  await holder.run(`touch ${keptAt('main')}/third && chmod 644 ${keptAt('main')}/third`);
  await standby.run('exec 3</mnt/third/third; setsid sleep 600 >/dev/null 2>&1 & ip -n third link set third down');
  await untilNoted(holder, `${THIRD_CLIENT}","isSilent":true`);
}

interface Case {
  readonly title: string;
  readonly endsEarly: boolean;
  readonly lock: 'kept' | 'lost';
  readonly prepare: (holder: Machine, standby: Machine) => Promise<unknown>;
}

const CASES: readonly Case[] = [
  {
    title: 'after it was renamed',
    endsEarly: true,
    lock: 'kept',
    prepare: (holder) => holder.run('hostname renamed'),
  },
  { title: 'after a third client has died', endsEarly: true, lock: 'kept', prepare: addDeadClient },
  {
    title: 'with a damaged note on the clients',
    endsEarly: false,
    lock: 'kept',
    prepare: (holder) => holder.run(`echo damaged >${RECORDS}/directorate.json && sync ${RECORDS}/*`),
  },
  {
    title: 'with a damaged client database',
    endsEarly: false,
    lock: 'lost',
    prepare: (holder) => holder.run(`head -c 8192 /dev/urandom | dd of=${RECORDS}/main.sqlite conv=notrunc,fsync`),
  },
  { title: 'after that damage', endsEarly: true, lock: 'kept', prepare: () => Promise.resolve() },
];

async function cutHolder(experiment: Experiment, { title, endsEarly, lock, prepare }: Case): Promise<void> {
  const { cluster } = experiment;
  const holder = await cluster.findHolder('store-main');
  const standby = cluster.otherServer(holder);
  await experiment.observe(`${holder.name} loses power ${title}`, async () => {
    const earlyEnds = await countEarlyEnds(standby);
    const outcome = await lockDuring(standby, async () => {
      await untilNoted(holder, standby.name);
      await prepare(holder, standby);
      await holder.cutPower();
      await experiment.untilServed();
    });
    expectEqual(outcome, lock, `the lock of ${standby.name}`);
    expectEqual((await countEarlyEnds(standby)) > earlyEnds, endsEarly, 'the early end of the grace period');
    await holder.boot();
  });
}

export const gracePeriod: Trial = {
  name: 'grace-period',
  about: 'the new NFS server waits for no dead client, and the survivor keeps its locks',
  isLight: true,
  async run(experiment) {
    for (const one of CASES) await cutHolder(experiment, one);
  },
};

async function unplugHolder(experiment: Experiment, cutMs: number): Promise<boolean> {
  const { cluster } = experiment;
  const holder = await cluster.findHolder('store-main');
  const standby = cluster.otherServer(holder);
  const event = {
    title: `${holder.name} is unplugged for ${cutMs} ms`,
    seconds: Math.ceil((3 * LEAD_MS + cutMs) / 1000),
  };
  await appendDuring(experiment, event, async () => {
    const outcome = await lockDuring(standby, async () => {
      await sleep(LEAD_MS);
      await holder.unplugFor(cutMs);
      await experiment.untilServed();
    });
    expectEqual(outcome, 'kept', `the lock of ${standby.name}`);
  });
  return (await cluster.findHolder('store-main')) === standby;
}

export const returningHolder: Trial = {
  name: 'returning-holder',
  about: "the store's holder is unplugged, and returns at every stage of the failover",
  isLight: true,
  async run(experiment) {
    let failovers = 0;
    for (const cutMs of CUTS_MS) failovers += Number(await unplugHolder(experiment, cutMs));
    expect(failovers > 0, 'The store never failed over.');
  },
};
