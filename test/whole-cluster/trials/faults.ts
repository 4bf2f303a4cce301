import { randomUUID } from 'node:crypto';
import { mustRun } from '../../../lab/src/index.js';
import type { Machine } from '../../../lab/src/install/machine.js';
import { sleep, together } from '../../../lab/src/checks/expect.js';
import { outside, until, type WholeCluster } from '../cluster/cluster.js';
import { OUTAGE_TOLERANCE_SECONDS } from '../cluster/layout.js';
import { NOTICE_MS } from './experiment.js';

/** Returns one of the items. The same seed gives the same choices. */
export type Pick = <T>(items: readonly T[]) => T;

export interface Fault {
  readonly machine: Machine;
  readonly title: string;
  /**
   * Causes the fault, and removes its cause after a while. It repairs nothing that the cluster should repair. A fault
   * that only the less frequent clients would notice calls `wakeClients` while it lasts.
   */
  inject(wakeClients: () => void): Promise<unknown>;
}

/** Shorter than the outage tolerance, about as long, and long enough for every role to move. */
const DURATIONS_SECONDS = [3, OUTAGE_TOLERANCE_SECONDS - 4, OUTAGE_TOLERANCE_SECONDS + 1, 2 * OUTAGE_TOLERANCE_SECONDS];
const CLOCK_STEPS_SECONDS = [-3600, -40, 40, 3600];
/** At once, before the cluster has reacted to the first fault, and while it reacts. */
const OVERLAP_SECONDS = [0, 10, OUTAGE_TOLERANCE_SECONDS];
const FILLER = '/var/filler';

/** The units of the product and of the programs that its agent runs. */
async function listUnits(machine: Machine): Promise<string[]> {
  const list = `systemctl list-units 'directorate*' --type service,scope --state running --plain --no-legend`;
  const lines = (await machine.run(list)).trim().split('\n');
  return lines.map((line) => line.split(' ')[0] ?? '').sort();
}

/** Drops the frames from the first machine of each pair to the second. The clients still reach every machine. */
async function dropTraffic(
  pairs: readonly (readonly [Machine, Machine])[],
  during: () => Promise<void>,
): Promise<void> {
  const rules = pairs.map(([from, to]) => `iifname "${from.port}" oifname "${to.port}" drop;`);
  // Two partitions can overlap.
  const name = `partition-${randomUUID()}`;
  const table = `table bridge ${name} { chain forward { type filter hook forward priority 0; ${rules.join(' ')} }; }\n`;
  await mustRun(outside, ['nft', '--file', '-'], { stdin: table });
  await during().finally(() => mustRun(outside, ['nft', 'delete', 'table', 'bridge', name]));
}

/** Drops the frames between the machine and the `lost` ones, in both directions. */
export function cutOffDuring(machine: Machine, lost: readonly Machine[], during: () => Promise<void>): Promise<void> {
  const pairs = lost.flatMap((other) => [[machine, other] as const, [other, machine] as const]);
  return dropTraffic(pairs, during);
}

/** A container shares its clock and its free space with the host, so these faults must never be caused in one. */
function assertOwnKernel({ name, hasOwnKernel }: Machine): void {
  if (!hasOwnKernel) throw new Error(`${name} is a container, and shares its clock and its disk with the host.`);
}

function pickServer({ servers }: WholeCluster, pick: Pick): Machine {
  const server = pick(servers);
  assertOwnKernel(server);
  return server;
}

export async function cutPowerFor(machine: Machine, seconds: number): Promise<void> {
  await machine.cutPower();
  await sleep(seconds * 1000);
  await machine.boot();
}

export async function fillDiskDuring(server: Machine, during: () => Promise<void>): Promise<void> {
  assertOwnKernel(server);
  // fallocate keeps what it got when it fails, and cat takes the last blocks.
  await server.run(`fallocate --length 100G ${FILLER}; ! cat /dev/zero >${FILLER}-rest`);
  await during().finally(() => server.run(`rm ${FILLER} ${FILLER}-rest`));
}

/** Freezes all processes of a unit, and waits until none of them is frozen any more. */
async function freezeUntilReplaced(machine: Machine, unit: string): Promise<void> {
  const group = `/sys/fs/cgroup$(systemctl show --value --property ControlGroup '${unit}')`;
  const pids = await machine.run(`systemctl kill --signal STOP '${unit}' && cat "${group}/cgroup.procs"`);
  const listFrozen = `ps -o stat=,pid=,args= -p ${pids.trim().replaceAll('\n', ',')} | grep ^T`;
  await sleep(NOTICE_MS);
  await until(`${unit} to be replaced`, () => machine.run(`! ${listFrozen} >&2`));
  await sleep(NOTICE_MS);
}

type Faults = Readonly<Record<string, (cluster: WholeCluster, pick: Pick) => Fault | Promise<Fault>>>;

const SINGLE_FAULTS: Faults = {
  power(cluster, pick) {
    const [machine, seconds] = [pick(cluster.machines), pick(DURATIONS_SECONDS)];
    return {
      machine,
      title: `${machine.name} loses power for ${seconds} s`,
      inject: () => cutPowerFor(machine, seconds),
    };
  },

  pause(cluster, pick) {
    const [machine, seconds] = [pick(cluster.machines), pick(DURATIONS_SECONDS)];
    return {
      machine,
      title: `${machine.name} is paused for ${seconds} s`,
      inject: () => machine.pauseFor(seconds * 1000),
    };
  },

  unplug(cluster, pick) {
    const [machine, seconds] = [pick(cluster.machines), pick(DURATIONS_SECONDS)];
    return {
      machine,
      title: `${machine.name} is unplugged for ${seconds} s`,
      inject: () => machine.unplugFor(seconds * 1000),
    };
  },

  partition(cluster, pick) {
    const [machine, seconds] = [pick(cluster.machines), pick(DURATIONS_SECONDS)];
    const others = cluster.machines.filter((other) => other !== machine);
    const lost = pick([others, ...others.map((other) => [other])]);
    return {
      machine,
      title: `${machine.name} is cut off from ${lost.map(({ name }) => name).join(' and ')} for ${seconds} s`,
      inject: () => cutOffDuring(machine, lost, () => sleep(seconds * 1000)),
    };
  },

  'one-way'(cluster, pick) {
    const [machine, seconds, isMute] = [pick(cluster.machines), pick(DURATIONS_SECONDS), pick([true, false])];
    const others = cluster.machines.filter((other) => other !== machine);
    const pairs = others.map((other) => (isMute ? ([machine, other] as const) : ([other, machine] as const)));
    return {
      machine,
      title: `${machine.name} cannot ${isMute ? 'send to' : 'receive from'} the other nodes for ${seconds} s`,
      inject: () => dropTraffic(pairs, () => sleep(seconds * 1000)),
    };
  },

  'full-disk'(cluster, pick) {
    const [server, seconds] = [pickServer(cluster, pick), pick(DURATIONS_SECONDS)];
    return {
      machine: server,
      title: `The disk of ${server.name} is full for ${seconds} s`,
      inject: (wakeClients) =>
        fillDiskDuring(server, () => {
          wakeClients();
          return sleep(seconds * 1000);
        }),
    };
  },

  async kill(cluster, pick) {
    const machine = pick(cluster.machines);
    const unit = pick(await listUnits(machine));
    return {
      machine,
      title: `${unit} is killed on ${machine.name}`,
      // The wait lets the cluster notice, so that its health is not read from before the fault.
      inject: () => machine.run(`systemctl kill --signal KILL '${unit}'; sleep ${NOTICE_MS / 1000}`),
    };
  },

  async freeze(cluster, pick) {
    const machine = pick(cluster.machines);
    const [unit, seconds] = [pick(await listUnits(machine)), pick(DURATIONS_SECONDS)];
    // The cluster may have replaced the frozen program in the meantime.
    const thaw = `systemctl kill --signal CONT '${unit}' || true`;
    return {
      machine,
      title: `${unit} is frozen on ${machine.name} for ${seconds} s`,
      inject: () => machine.run(`systemctl kill --signal STOP '${unit}' && sleep ${seconds} && { ${thaw}; }`),
    };
  },

  clock(cluster, pick) {
    const [server, step, seconds] = [pickServer(cluster, pick), pick(CLOCK_STEPS_SECONDS), pick(DURATIONS_SECONDS)];
    const stepBy = (amount: number): string => `date --set '${amount} seconds'`;
    return {
      machine: server,
      title: `The clock of ${server.name} is off by ${step} s for ${seconds} s`,
      inject: () => server.run(`${stepBy(step)} && sleep ${seconds} && ${stepBy(-step)}`),
    };
  },

  firewall(cluster, pick) {
    const machine = pick(cluster.machines);
    return {
      machine,
      title: `The firewall of ${machine.name} is reloaded`,
      // Debian's default rules begin with "flush ruleset".
      inject: () => machine.run(`systemctl restart nftables && sleep ${NOTICE_MS / 1000}`),
    };
  },

  async hang(cluster, pick) {
    const machine = pick(cluster.machines);
    const unit = pick(await listUnits(machine));
    return {
      machine,
      title: `${unit} is frozen on ${machine.name} for good`,
      inject: () => freezeUntilReplaced(machine, unit),
    };
  },
};

export const FAULTS: Faults = {
  ...SINGLE_FAULTS,

  /** The faults hit different machines, because the test could not reach one that the first fault has cut off. */
  async overlap(cluster, pick) {
    const { kill: _kill, freeze: _freeze, hang: _hang, ...ofMachines } = SINGLE_FAULTS;
    const first = await pick(Object.values(SINGLE_FAULTS))(cluster, pick);
    // The second fault names no program, which the first one might have made the cluster stop.
    let second = first;
    while (second.machine === first.machine) second = await pick(Object.values(ofMachines))(cluster, pick);
    const seconds = pick(OVERLAP_SECONDS);
    return {
      machine: first.machine,
      title: `${first.title}; after ${seconds} s: ${second.title}`,
      inject: (wakeClients) =>
        together([first.inject(wakeClients), sleep(seconds * 1000).then(() => second.inject(wakeClients))]),
    };
  },
};
