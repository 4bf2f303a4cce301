import { messageOf } from '#libs/errors';
import type { MachineState } from '#libs/contracts';
import { CommandFailed, CommandRefused } from '../shared/command-errors.js';
import { Mutex } from '../shared/mutex.js';
import type { Catalogue, ServiceCatalogue, ServiceDefinition } from './service-catalogue.js';
import { type ServiceStatus, SupervisedProgram, type SupervisionOptions } from './supervised-program.js';
import type { UnitServices } from './unit-services.js';

export interface ServiceSupervisorOptions extends SupervisionOptions {
  readonly catalogue: Pick<ServiceCatalogue, 'read'>;
  /** Needed if the catalogue may name systemd units. */
  readonly units?: UnitServices;
  /**
   * Whether a writer role needs the service running or stopped, which overrides everything else. Null if no role
   * controls it.
   */
  readonly byRole?: (name: string) => boolean | null;
}

/** Starts and stops the services of the node's catalogue according to the document and commands, one change at a time. */
export class ServiceSupervisor {
  private readonly programs = new Map<string, SupervisedProgram>();
  private desired = new Map<string, boolean>();
  private readonly mutex = new Mutex();

  constructor(private readonly options: ServiceSupervisorOptions) {}

  status(): ServiceStatus[] {
    return [...this.programs.values()]
      .flatMap(({ status }) => status ?? [])
      .sort((one, other) => one.name.localeCompare(other.name));
  }

  /** Starts and stops services to match the desired state. Returns the failures. */
  reconcile(services: MachineState['services']): Promise<{ subject: string; message: string }[]> {
    return this.mutex.run(async () => {
      this.desired = new Map(services.map((service) => [service.name, service.enabled]));
      const catalogue = await this.options.catalogue.read();
      const faults = [...catalogue.faults];
      for (const name of new Set([
        ...catalogue.services.keys(),
        ...(catalogue.units?.keys() ?? []),
        ...this.desired.keys(),
        ...this.options.records.names(),
      ])) {
        try {
          const fault = await this.reconcileEntry(name, catalogue);
          if (fault !== null) faults.push({ subject: `service ${name}`, message: fault });
        } catch (error) {
          faults.push({ subject: `service ${name}`, message: messageOf(error) });
        }
      }
      return faults;
    });
  }

  /** Reconciles these services now, in the given order. Returns the first problem, or null if there is none. */
  settle(names: readonly string[]): Promise<string | null> {
    return this.mutex.run(async () => {
      const catalogue = await this.options.catalogue.read();
      let trouble: string | null = null;
      for (const name of names) {
        const fault = await this.reconcileEntry(name, catalogue);
        if (!catalogue.services.has(name) && catalogue.units?.has(name) !== true)
          trouble ??= `There is no service ${name} in this node's catalogue`;
        if (fault !== null) trouble ??= `Service ${name}: ${fault}`;
      }
      return trouble;
    });
  }

  /**
   * Starts, stops or restarts a service on command. The override applies until the document changes for that service. A
   * started program gets the command ID in DIRECTORATE_COMMAND_ID, so that it can log who started it.
   */
  control(name: string, action: 'start' | 'stop' | 'restart', commandId?: string): Promise<ServiceStatus> {
    return this.mutex.run(async () => {
      const { records, units } = this.options;
      const catalogue = await this.options.catalogue.read();
      const [definition, unit] = [catalogue.services.get(name), catalogue.units?.get(name)];
      if (definition === undefined && unit === undefined) {
        throw new CommandRefused('not-found', `There is no service ${name} in this node's catalogue`);
      }
      const documentSaid = this.desired.get(name) ?? null;
      const isWanted = action !== 'stop';
      const byRole = this.options.byRole?.(name) ?? null;
      if (byRole !== null && byRole !== isWanted) {
        throw new CommandRefused(
          'conflict',
          `Service ${name} is controlled by an identity of a redundancy group; hand over that identity instead`,
        );
      }
      const program = this.programOf(name);
      if (unit !== undefined && units !== undefined) {
        const { state, detail } = await units.control(name, unit, action);
        program.setStatus(state, detail);
      } else {
        if (byRole === null) await records.setOverride(name, { isWanted, documentSaid });
        if (action !== 'start') await program.stop(definition?.stopTimeoutSeconds);
      }
      if (definition !== undefined && action !== 'stop') {
        program.forgetCrashes();
        const cause = commandId === undefined ? {} : { DIRECTORATE_COMMAND_ID: commandId };
        await program.start({ ...definition, env: { ...definition.env, ...cause } });
      }
      const { status } = program;
      if (status === null || (action === 'stop') === (status.state === 'running') || status.state === 'failed') {
        throw new CommandFailed('service-failed', `Service ${name}: ${status?.detail ?? 'no state'}`, status);
      }
      return status;
    });
  }

  /** Names the first of these services that keeps crashing, even if it is running at the moment. Null if none does. */
  describeCrashLoop(names: readonly string[]): string | null {
    return names.flatMap((name) => this.programOf(name).describeCrashLoop() ?? [])[0] ?? null;
  }

  /** Kills these services and their children. It does not wait for a change that is in progress, which may be stuck. */
  async kill(names: readonly string[]): Promise<void> {
    await Promise.all(
      names.map(async (name) => {
        await this.options.units?.kill(name);
        await this.programOf(name).kill();
      }),
    );
  }

  /** The process of each running service. */
  async running(): Promise<{ name: string; pid: number }[]> {
    const found: { name: string; pid: number }[] = [];
    for (const name of this.options.records.names()) {
      const process = await this.programOf(name).findProcess();
      if (process !== null) found.push({ name, pid: process.pid });
    }
    return found;
  }

  /** Stops all services that the agent started. Used when the node leaves the cluster. */
  stopAll(): Promise<void> {
    return this.mutex.run(async () => {
      const { services } = await this.options.catalogue.read();
      for (const name of this.options.records.names()) {
        await this.options.units?.release(name);
        await this.programOf(name).stop(services.get(name)?.stopTimeoutSeconds);
      }
      this.desired = new Map();
      await this.options.records.clear();
    });
  }

  private async reconcileEntry(name: string, catalogue: Catalogue): Promise<string | null> {
    const { units, records, byRole } = this.options;
    const [definition, unit] = [catalogue.services.get(name), catalogue.units?.get(name)];
    if (units === undefined) return this.reconcileService(name, definition);
    const isWanted = byRole?.(name) ?? null;
    if (unit === undefined) {
      // A mistake in a catalogue file must not stop a unit that is in service.
      if (definition !== undefined || isWanted !== true) await units.release(name);
      return this.reconcileService(name, definition);
    }
    const program = this.programOf(name);
    // The entry may have named a program before.
    if (records.process(name) !== null) await program.stop();
    if (isWanted !== true) program.forgetCrashes();
    const { state, detail } = await units.reconcile(name, unit, isWanted, {
      add: () => program.recordCrash(),
      mayStart: () => program.mayStart(),
    });
    if (isWanted === true && state !== 'running') program.recordStart();
    program.setStatus(state, detail);
    return isWanted === null || state === (isWanted ? 'running' : 'stopped') ? null : detail;
  }

  private async reconcileService(name: string, definition: ServiceDefinition | undefined): Promise<string | null> {
    const program = this.programOf(name);
    const running = await program.findOrAdoptProcess();
    if (running === null && (this.options.byRole?.(name) ?? null) !== null) await program.killLeftovers();
    if (!(await this.isWanted(name))) {
      await program.disable(definition?.stopTimeoutSeconds);
      return null;
    }
    if (definition === undefined) {
      program.setStatus('failed', "not in this node's catalogue");
      return "it is enabled, but not in this node's catalogue";
    }
    if (running === null) return program.revive(() => definition);
    program.setStatus('running', `pid ${running.pid}`);
    return null;
  }

  private async isWanted(name: string): Promise<boolean> {
    const { records } = this.options;
    const byRole = this.options.byRole?.(name) ?? null;
    if (byRole !== null) return byRole;
    const documentSays = this.desired.get(name) ?? null;
    const override = records.override(name);
    if (override === null) return documentSays ?? false;
    if (override.documentSaid === documentSays) return override.isWanted;
    await records.setOverride(name, null);
    return documentSays ?? false;
  }

  private programOf(name: string): SupervisedProgram {
    const program = this.programs.get(name) ?? new SupervisedProgram(name, this.options);
    this.programs.set(name, program);
    return program;
  }
}
