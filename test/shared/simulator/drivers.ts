import type { WriterRole } from '#libs/contracts';
import type { Clock, RoleDriver } from '#libs/redundancy';
import type { Invariants } from './invariants.js';
import type { Machine } from './machine.js';
import type { Network } from './network.js';

export interface Surroundings {
  readonly machines: ReadonlyMap<string, Machine>;
  readonly invariants: Invariants;
  /** An injected defect, to prove that the random exploration finds it. */
  readonly ignoresRecord: boolean;
  readonly isCut: boolean;
  readonly network: Network;
  writeLog(text: string): void;
}

/** Simulates services that are slow or fail according to the node's faults. */
export function identityDriver(world: Surroundings, machine: Machine, clock: Clock): RoleDriver {
  const { faults, name } = machine;
  const check = async (fault: 'unready' | 'ill'): Promise<string | null> => {
    if (faults.check > 0) await clock.sleep(faults.check * 1000);
    if (faults.portless > 0) return 'Its port is dead.';
    return faults[fault] > 0 ? `Its service is ${fault}.` : null;
  };
  return {
    standBy: () => check('unready'),
    serve: () => check('ill'),
    findClientWait: () => Promise.resolve(faults.warming > 0 ? 'Warm up' : null),
    activate: async (role, term) => {
      world.invariants.writes(machine, role.id, term);
      if (term.isResumed === true) {
        world.writeLog(`${name} resumes ${role.name}, epoch ${term.epoch}`);
        return;
      }
      await clock.sleep(faults.start * 1000);
      if (faults.unstartable > 0) throw new Error('its service fails');
      if (role.services.length > 0) world.writeLog(`${name} runs ${role.services.join(', ')}`);
    },
    deactivate: async () => {
      await clock.sleep(faults.stop * 1000);
      if (faults.unstoppable > 0) throw new Error('its service stays');
    },
    forget: (role) => {
      world.writeLog(`${name} forgets ${role.name}`);
      return Promise.resolve();
    },
  };
}

/** Simulates a service whose standby must apply what it has received before it can serve. */
export function databaseDriver(world: Surroundings, machine: Machine, clock: Clock): RoleDriver {
  const services = identityDriver(world, machine, clock);
  const isBehind = ({ faults }: Machine): boolean => faults.behind > 0;
  return {
    ...services,
    dropStandby: (role, { name }) => {
      world.writeLog(`${machine.name} ${role.name} stops waiting for ${name}`);
      return Promise.resolve();
    },
    prepareHandover: async () => {
      await clock.sleep(100);
      return [...world.machines.values()].some(isBehind) ? 'The standby is behind.' : null;
    },
    describeBacklog: () => (isBehind(machine) ? 'It is behind.' : null),
    activate: async (role, term) => {
      while (isBehind(machine)) {
        await clock.sleep(500);
        term.signal.throwIfAborted();
      }
      await services.activate(role, term);
    },
  };
}

export async function killServices(
  world: Surroundings,
  machine: Machine,
  clock: Clock,
  role: WriterRole,
): Promise<void> {
  await clock.sleep(machine.faults.kill * 1000);
  if (machine.faults.unkillable > 0) throw new Error('its service survives');
  world.writeLog(`${machine.name} kills the services of ${role.name}`);
}

const isConnected = ({ isOn, faults }: Machine): boolean => isOn && faults.mute === 0 && faults.deaf === 0;

/**
 * Simulates a synchronously replicated database. The record names the nodes that have every acknowledged command. The
 * database ignores the gate and the term's signal, so only the elector's guarantees about epoch and record protect the
 * commands.
 */
export function managerDriver(world: Surroundings, machine: Machine, clock: Clock): RoleDriver {
  const services = identityDriver(world, machine, clock);
  const { database, name } = machine;
  let recorded: string | null = null;
  return {
    ...services,
    standBy: async (role, view) => {
      const hasAll = world.ignoresRecord || (view.record?.split(',').includes(name) ?? true);
      return (await services.standBy(role, view)) ?? (hasAll ? null : 'It lacks commands.');
    },
    activate: async (role, term) => {
      await services.activate(role, term);
      database.epoch = Math.max(database.epoch, term.epoch);
      recorded = term.record;
      world.invariants.promotes(machine, term.epoch);
    },
    serve: async (role, term) => {
      const trouble = await services.serve(role, term);
      if (database.epoch > term.epoch) return 'Its database has a newer epoch.';
      const command = term.epoch * 1_000_000 + database.commands.length;
      const commands = [...database.commands, command];
      const copies = role.candidates
        .flatMap(({ machineId }) => world.machines.get(machineId) ?? [])
        .filter(
          (one) =>
            one === machine ||
            (!world.isCut &&
              world.network.connects(name, one.name) &&
              isConnected(one) &&
              isConnected(machine) &&
              one.database.epoch <= term.epoch),
        );
      for (const one of copies) Object.assign(one.database, { epoch: term.epoch, commands });
      const record = copies.map((one) => one.name).join();
      if (record !== recorded) {
        recorded = null;
        await term.writeRecord(record);
        recorded = record;
        world.writeLog(`${name} records that all commands are on ${record}`);
      }
      world.invariants.acknowledges(command);
      return trouble;
    },
  };
}
