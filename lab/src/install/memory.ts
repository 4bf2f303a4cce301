import type { Machine } from './machine.js';

/** Prints the proportional set size in KiB and the name of each process of the product. */
const LIST_PROCESSES = `cd /sys/fs/cgroup
find . -name cgroup.procs | grep -E 'directorate|postgresql' | while read -r list; do
  for pid in $(cat "$list"); do
    awk -v name="$(cat /proc/$pid/comm)" '/^Pss:/ { print $2, name }' /proc/$pid/smaps_rollup || true
  done
done`;
const OF_SITES = /^(mariadbd|php)/;

/** Says how much memory the product uses, without the sites' PHP and their database. Shared pages count once. */
export async function describeMemory(machine: Machine): Promise<string> {
  const megabytes = new Map<string, number>();
  for (const [, kib, name = ''] of (await machine.run(LIST_PROCESSES)).matchAll(/^(\d+) (.+)$/gm)) {
    if (!OF_SITES.test(name)) megabytes.set(name, (megabytes.get(name) ?? 0) + (Number(kib) * 1024) / 1e6);
  }
  const total = [...megabytes.values()].reduce((sum, one) => sum + one, 0);
  const parts = [...megabytes].map(([name, size]) => `${name} ${size.toFixed(0)}`);
  return `${machine.name} uses ${total.toFixed(0)} MB: ${parts.join(', ')}`;
}
