import { writerRole, type RoleCandidate, type WriterRole } from '#libs/contracts';
import { whatIf } from '#libs/redundancy';
import { HEALTHY } from './machine.js';
import { BEGINNING_MS } from './timeline.js';
import { TwoVoters } from './two-voters.js';
import { World } from './world.js';

type Command = (world: World, subject: string, words: readonly string[]) => void;

const inSeconds = ({ time }: World, seconds = '0'): string =>
  new Date(BEGINNING_MS + time.nowMs + Number(seconds) * 1000).toISOString();

function settingsOf(words: readonly string[]): [string, string][] {
  return words.map((word) => {
    const [name = '', value = '1'] = word.split('=');
    return [name, value];
  });
}

function change(world: World, name: string, changes: Partial<WriterRole>): void {
  const role = world.roles.get(name) ?? {
    id: name,
    name,
    kind: (['manager', 'database'] as const).find((kind) => kind === name) ?? ('identity' as const),
    candidates: [],
    addresses: [{ address: `192.0.2.${world.roles.size + 1}`, prefixLength: 24 }],
    services: [],
    isPreloaded: false,
    groupId: 'group',
    priority: 100,
    minimumHoldSeconds: 0,
    leaseSeconds: 3,
    fallback: 'manual' as const,
    stableSeconds: 10,
    lock: null,
    handover: null,
  };
  world.roles.set(name, { ...role, ...changes });
}

function candidateOf(word: string, place: number): RoleCandidate {
  const name = word.replace('+', '');
  const rank = name === word ? 'standby' : 'survivor';
  return { machineId: name, name, addresses: [], rank: place === 0 ? 'regular' : rank };
}

const ROLE_SETTINGS: Record<string, (value: string) => Partial<WriterRole>> = {
  on: (value) => ({ candidates: value.split(',').map(candidateOf) }),
  addresses: (value) => ({ addresses: value.split(',').map((address) => ({ address, prefixLength: 24 })) }),
  services: (value) => ({ services: value.split(',') }),
  preloaded: (value) => ({ isPreloaded: value === '1' }),
  with: (name) => ({ staysWith: name === 'none' ? undefined : { roleId: name, name } }),
  group: (groupId) => ({ groupId }),
  priority: (value) => ({ priority: Number(value) }),
  hold: (value) => ({ minimumHoldSeconds: Number(value) }),
  lease: (value) => ({ leaseSeconds: Number(value) }),
  stable: (value) => ({ stableSeconds: Number(value) }),
  fallback: (value) => ({ fallback: writerRole.shape.fallback.parse(value) }),
};

function known<T>(table: Record<string, T>, name: string): T {
  const found = table[name];
  if (found === undefined) throw new Error(`"${name}" is none of ${Object.keys(table).join(', ')}`);
  return found;
}

function reports({ agents }: World) {
  return [...agents]
    .filter(([, { process }]) => process.state === 'running')
    .flatMap(([name, { elector }]) => elector.report().map((role) => ({ ...role, name })));
}

function holderOf(world: World, roleId: string): string | null {
  const places = new Set(world.roles.get(roleId)?.addresses.map(({ address }) => world.open.get(address)));
  return [...places].join(' and ') || null;
}

const COMMANDS: Record<string, Command> = {
  role: (world, name, words) => {
    for (const [setting, value] of settingsOf(words)) change(world, name, known(ROLE_SETTINGS, setting)(value));
    for (const { machineId } of world.roles.get(name)?.candidates ?? []) world.machine(machineId);
  },
  remove: (world, name) => world.roles.delete(name),
  lock: (world, name, [machineId = '', seconds]) =>
    change(world, name, { lock: { machineId, until: inSeconds(world, seconds) } }),
  unlock: (world, name) => change(world, name, { lock: null }),
  handover: (world, name, [toMachineId = '']) => {
    const fromEpoch = Math.max(0, ...reports(world).flatMap(({ id, epoch }) => (id === name ? epoch : [])));
    change(world, name, { handover: { toMachineId, fromEpoch } });
  },
  disable: (world, seconds) => (world.disabledUntil = inSeconds(world, seconds)),
  enable: (world) => (world.disabledUntil = null),
  maintenance: (world, name, [end]) => {
    for (const { id, candidates } of world.roles.values()) {
      change(world, id, {
        candidates: candidates.map((one) => (one.name === name ? { ...one, isInMaintenance: end !== 'over' } : one)),
      });
    }
  },
  voters: (world, list) => {
    const names = list.split(',');
    if (names.length === 2) world.voters ??= new TwoVoters(world, names);
    else world.network.voters = names.map((name) => world.machine(name));
  },
  split: ({ network }, names) => (network.island = names.split(',')),
  heal: ({ network }) => (network.island = []),
  failsafe: (world, state) => (world.hasFailsafe = known({ on: true, off: false }, state)),
  'last-voter': (world, name) => {
    const otherIds = world.network.voters.flatMap((voter) => (voter.name === name ? [] : voter.name));
    world.network.voters = [world.machine(name)];
    void world.arbiter.beginEra('confirmation', otherIds);
  },
  'others-off': ({ agents }, name) => agents.get(name)?.elector.releaseAbandonedRoles(),
  fence: ({ voters }, name) => voters?.fenced.add(name),
  'tie-breaker': ({ voters }, address) => {
    if (voters !== null) voters.routerAddress = address === 'none' ? undefined : address;
  },
  routerless: ({ voters }, names) => {
    voters?.routerless.clear();
    for (const name of names.split(',')) voters?.routerless.add(name);
  },
  cable: (world, state) => (world.isCut = known({ cut: true, whole: false }, state)),
  confirm: ({ voters, agents }, name) => {
    const process = agents.get(name)?.process;
    if (process?.state !== 'running' || voters?.arbiterOf(name).hasQuorum !== false) return;
    void voters.goAlone(name, process, 'confirmation', () => true);
  },
  off: (world, name) => world.powerOff(name),
  on: (world, name) => world.start(world.machine(name)),
  kill: (world, name) => world.kill(name),
  stop: (world, name) => {
    const agent = world.agents.get(name);
    agent?.process.after(0, () => void agent.elector.stop().then(() => world.kill(name)));
  },
  restart: (world, name, [seconds]) => world.restart(name, seconds === undefined ? undefined : Number(seconds)),
  freeze: (world, name) => {
    const agent = world.agents.get(name);
    if (agent !== undefined) agent.process.state = 'frozen';
  },
  thaw: (world, name) => world.agents.get(name)?.process.thaw(),
  set: (world, name, words) => {
    for (const [fault, value] of settingsOf(words)) {
      known(HEALTHY, fault);
      Object.assign(world.machine(name).faults, { [fault]: Number(value) });
    }
  },
  jam: (world, name) => (world.machine(name).kernel.refuses = true),
  repair: (world, name) => {
    Object.assign(world.machine(name).faults, HEALTHY);
    world.machine(name).kernel.refuses = false;
  },
  arbiter: ({ arbiter }, state, [seconds = '0']) => {
    arbiter.setQuorum(known({ up: true, slow: true, full: true, down: false }, state));
    arbiter.isFull = state === 'full';
    arbiter.commitMs = Number(seconds) * 1000;
  },
  revoke: ({ arbiter }, name) => arbiter.revokeEarly(name === 'all' ? undefined : name),
  expect: (world, name, [wanted = '']) => {
    const holder = holderOf(world, name) ?? 'nobody';
    const place = world.roles.has(wanted) ? holderOf(world, wanted) : wanted;
    const isMet = wanted === 'somebody' ? world.machines.has(holder) : holder === place;
    if (!isMet) throw new Error(`${name} is served by ${holder}`);
  },
  report: (world, machine) => {
    for (const { id, state, reason, trouble, delay, dampedUntil } of reports(world).filter(
      ({ name }) => name === machine,
    )) {
      const notes = [
        trouble === null ? [] : `Trouble: ${trouble}`,
        delay === undefined ? [] : `Delay: ${delay}`,
        dampedUntil === null ? [] : `Damped until ${dampedUntil}.`,
      ];
      world.writeLog([`  ${id} ${state}: ${reason}`, ...notes.flat()].join(' '));
    }
    world.writeLog(`  carries ${world.machine(machine).kernel.carried.join(', ') || 'nothing'}`);
  },
  'what-if': (world, dead) => {
    const roles = [...world.roles.values()];
    const ready = reports(world).filter(({ trouble }) => trouble === null);
    const unreadyFor = (roleId: string): string[] =>
      [...world.machines.keys()].filter((machine) => !ready.some(({ id, name }) => id === roleId && name === machine));
    const situation = {
      holders: new Map(roles.map(({ id }) => [id, holderOf(world, id)])),
      unready: new Map(roles.map(({ id }) => [id, unreadyFor(id)])),
      voters: [dead, 'second', 'third'].map((machineId) => ({ machineId, isAlive: true })),
      now: new Date(inSeconds(world)),
    };
    for (const fate of whatIf({ roles, disabledUntil: world.disabledUntil }, situation, dead)) {
      world.writeLog(`  ${fate.roleId} ${fate.outcome}: ${fate.reason}`);
    }
  },
};

/**
 * Runs the lines of a `commands` file. If an invariant or an expectation fails, it rejects with an error that includes
 * the end of the log.
 */
export async function simulate(lines: readonly string[], world = new World()): Promise<World> {
  try {
    for (const line of lines.filter((one) => one !== '' && !one.startsWith('#'))) {
      const [verb = '', subject = '', ...words] = line.split(' ');
      if (verb === 'wait') await world.wait(Number(subject));
      else if (verb === 'finish-restarts') await world.finishRestarts();
      else {
        world.writeLog(`> ${line}`);
        known(COMMANDS, verb)(world, subject, words);
      }
    }
  } catch (error) {
    throw new Error(`${String(error)}\n${world.log.slice(-60).join('\n')}`, { cause: error });
  }
  return world;
}
