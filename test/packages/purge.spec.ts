import { execFile } from 'node:child_process';
import { fileURLToPath } from 'node:url';
import { promisify } from 'node:util';
import { expect, it } from 'vitest';

const pathOf = (path: string): string => fileURLToPath(new URL(`../../${path}`, import.meta.url));

/** Sets up what an agent that could not clean up leaves behind, purges the package, and lists what is left. */
const SCRIPT = `
ip link set lo up
for table in directorate_smtp directorate_sites of_the_admin; do nft add table inet $table; done
for family in -4 -6; do
  ip $family route add local default dev lo table 7425
  for range in 30000-30005 30007-59999; do ip $family rule add priority 25 uidrange $range ipproto 6 dport 25 table 7425; done
  ip $family rule add priority 25 table 100
done
rm -rf /etc/directorate
mkdir /etc/directorate
touch /etc/directorate/allowed-checks
sh "$0" purge
nft list tables
for family in -4 -6; do ip $family rule show priority 25; ip $family route show table all | grep 7425 || true; done
find /etc -maxdepth 1 -name directorate`;

it.runIf(process.getuid?.() === 0)('purging the agent removes its rules and files, and no others', async () => {
  const host = ['--net', '--mount', 'sh', pathOf('scripts/lib/release/private-host.sh')];
  // The script also deletes a directory in /var/cache.
  const script = `mount -t tmpfs private /var/cache\n${SCRIPT}`;
  const postrm = pathOf('packaging/directorate-agent/DEBIAN/postrm');
  const { stdout } = await promisify(execFile)('unshare', [...host, 'sh', '-ec', script, postrm]);
  expect(stdout.trim().split(/\s*\n/)).toEqual([
    'table inet of_the_admin',
    '25:\tfrom all lookup 100',
    '25:\tfrom all lookup 100',
  ]);
});
