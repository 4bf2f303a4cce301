import type { Schemas } from '#libs/api-client';
import { expectEqual, sleep } from '../../../lab/src/checks/expect.js';
import { mustRun } from '../../../lab/src/index.js';
import type { Machine } from '../../../lab/src/install/machine.js';
import { outside, type WholeCluster } from '../cluster/cluster.js';
import type { Trial } from './experiment.js';
import { DEFINE_AS_SITE, SITE_DIRECTORY } from './site-user.js';

const TABLE = 'table bridge lossy';
const LOSS = `${TABLE} {
  chain incoming { type filter hook prerouting priority 0; numgen random mod 100 == 0 drop; }
}\n`;

/** Keeps the CPU, the node's own disk and the store busy, as the site's user. */
function keepBusy(server: Machine, seconds: number): Promise<string> {
  const write = (path: string): string => `while :; do dd if=/dev/zero of=${path} bs=1M count=8 conv=fsync; done`;
  const loops = ['while :; do :; done', write('/var/tmp/busy'), write(`${SITE_DIRECTORY}/data/busy-${server.name}`)];
  const jobs = loops.map((loop) => `as_site timeout ${seconds} sh -c '${loop}' 2>/dev/null &`);
  return server.run([DEFINE_AS_SITE, ...jobs, 'wait'].join('\n'), { timeoutMs: (seconds + 600) * 1000 });
}

async function listMoves({ api }: WholeCluster, sinceMs: number): Promise<string[]> {
  const { items } = await api.get<{ items: Schemas['RoleSwitchView'][] }>('/redundancy/switches?limit=100');
  return items.filter(({ at }) => Date.parse(at) > sinceMs).map(({ at, roleName }) => `${roleName} at ${at}`);
}

export const steady: Trial = {
  name: 'steady',
  about: 'busy CPUs and disks and 1 % packet loss cause no failover, with all times at their defaults',
  isLight: true,
  async run(experiment, { chaos: { minutes } }) {
    const { cluster } = experiment;
    const fromMs = Date.now();
    await experiment.observe(`The servers are busy and lose packets for ${minutes} minutes`, async () => {
      await mustRun(outside, ['nft', '--file', '-'], { stdin: LOSS });
      const work = cluster.servers.map((server) => keepBusy(server, minutes * 60));
      await Promise.all([...work, sleep(minutes * 60_000)]).finally(() => mustRun(outside, ['nft', `delete ${TABLE}`]));
    });
    expectEqual(await listMoves(cluster, fromMs), [], 'the failovers');
  },
};
