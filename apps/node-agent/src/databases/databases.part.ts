import { readdir } from 'node:fs/promises';
import type { MachineState, WriterRole } from '#libs/contracts';
import { ULID } from '#libs/domain';
import type { RoleDriver } from '#libs/redundancy';
import type { Failure, MachinePart, PartResult, PartWarning } from '../machine-state/part.js';
import type { RunningProgram } from '../daemons/running-program.js';
import { oneLine } from '../shared/one-line.js';
import { StateDirectory } from '../shared/state-directory.js';
import { DatabaseSockets, type SocketsContext } from './database-sockets.js';
import { ConnectionRate } from './fairness/connection-rate.js';
import { describeMissingPackages, HostedService, type ServiceContext } from './hosted-service.js';
import type { PairedServer, PairMember } from './pair/pair-member.js';
import { ServiceProbes } from './service-probes.js';
import type { EffectSink } from '../machine-state/pending-effects.js';

export type DatabasesContext = ServiceContext & SocketsContext & { readonly effects?: EffectSink };

/** The longest time for which a change of the databases delays the other parts of the node. */
const PATIENCE_MS = 3000;

/** Runs this node's database services, and connects its sites to those of the cluster. */
export class DatabasesPart implements MachinePart {
  readonly id = 'databases';
  readonly name = 'databases';
  readonly driver: RoleDriver = {
    standBy: (role, view) =>
      this.check(
        role,
        async (member, wanted) => (await describeMissingPackages(wanted)) ?? member.standBy(wanted, view),
      ),
    activate: async (role, term) => {
      const trouble = await this.check(role, (member, wanted) => member.activate(wanted, term).then(() => null));
      if (trouble !== null) throw new Error(trouble);
      void this.services.get(role.id)?.refresh();
    },
    serve: (role, term) => this.check(role, (member, wanted) => member.serve(wanted, term)),
    prepareHandover: (role) =>
      this.check(role, (member, wanted) =>
        member.prepareHandover(
          wanted,
          role.addresses.map(({ address }) => address),
        ),
      ),
    describeBacklog: ({ id }) => this.services.get(id)?.member.progress.describeBacklog() ?? null,
    deactivate: async ({ id }) => this.services.get(id)?.member.endTerm(),
    forget: async ({ id }) => this.services.get(id)?.member.deactivate(),
  };
  readonly probes: ServiceProbes;
  private readonly sockets: DatabaseSockets;
  private readonly rate: ConnectionRate;
  private readonly services = new Map<string, HostedService>();
  /** Null until the first document has been applied. */
  private machineId: string | null = null;

  constructor(private readonly context: DatabasesContext) {
    this.sockets = new DatabaseSockets(context);
    this.probes = new ServiceProbes(context.clock);
    this.rate = new ConnectionRate(context.commands, new StateDirectory(context.config.stateDir), context.clock);
  }

  /** Also finds the services with data on this node, whose servers must stop if the document no longer has them. */
  async load(): Promise<void> {
    await this.sockets.load();
    const names = await readdir(this.context.config.databasesDir).catch(() => []);
    for (const id of names.filter((name) => ULID.test(name)))
      this.services.set(id, new HostedService(this.context, id));
  }

  /** Leaves the servers and the sockets running. */
  async stop(): Promise<void> {
    await Promise.all([...this.services.values()].map((service) => service.stop()));
  }

  find(serviceId: string): HostedService | undefined {
    return this.services.get(serviceId);
  }

  async reconcile(document: MachineState | null): Promise<PartResult> {
    const servers = new Map(document?.sections?.databaseServers?.map((server) => [server.id, server]));
    for (const id of servers.keys())
      if (!this.services.has(id)) this.services.set(id, new HostedService(this.context, id));
    // After a restart of the agent, the writer roles must be resumed without delay.
    const patienceMs = this.machineId === null ? 0 : PATIENCE_MS;
    this.machineId = document?.machineId ?? '';
    // Old passwords and rights keep working until the server has applied a change of its users. `isReload` makes the
    // operation fail if that takes too long, instead of succeeding with a warning.
    const isReload = [...this.services.values()].some((service) => service.servesOtherUsers(servers.get(service.id)));
    const changed = [...this.services.values()].filter((service) => service.configure(servers.get(service.id) ?? null));
    let isApplied = false;
    const applied = Promise.all(changed.map((service) => service.refresh())).then(() => (isApplied = true));
    const socketFailures = await this.sockets.reconcile(document?.sections?.databaseSockets ?? []);
    this.probes.probeInBackground(document?.sections?.databaseSockets ?? []);
    socketFailures.push(...(await this.rate.reconcile(document?.sections ?? {})));
    if (changed.length > 0) {
      const waited = new AbortController();
      // A node that leaves the cluster waits until its servers have stopped.
      await (document === null
        ? applied
        : Promise.race([applied, this.context.clock.sleep(patienceMs, waited.signal)]));
      waited.abort();
      this.context.effects?.expect('The database server is still applying the change.', () => isApplied, { isReload });
    }
    const failures = [...socketFailures, ...this.listWanted().flatMap(listFailures)];
    return { aim: '', steps: [], failures, warnings: this.listWanted().flatMap(listWarnings) };
  }

  async programs(): Promise<RunningProgram[]> {
    const programs: RunningProgram[] = [];
    for (const { server, wanted } of this.listWanted()) {
      const process = await server.findProcess();
      if (process === null) continue;
      const restart = `mariadb-admin --socket=${server.directory.pathOf('run/mysqld.sock')} shutdown`;
      const remedy = `Stop it at a quiet time with "${restart}". The agent starts it again.`;
      const name = `MariaDB of ${wanted?.name ?? ''}`;
      programs.push({ name, pid: process.pid, restartIfHarmless: () => Promise.resolve({ remedy }) });
    }
    return programs;
  }

  listWanted(): HostedService[] {
    return [...this.services.values()].filter(({ wanted }) => wanted !== null);
  }

  private async check(
    { id }: WriterRole,
    work: (member: PairMember, wanted: PairedServer) => Promise<string | null>,
  ): Promise<string | null> {
    const service = this.services.get(id);
    if (!service?.wanted?.pair) return 'This node is not part of the database service.';
    const { wanted, member } = service;
    const trouble = await work(member, { ...wanted, pair: service.wanted.pair, machineId: this.machineId ?? '' });
    return trouble === null ? null : oneLine(trouble, 500);
  }
}

function listWarnings({ id, memoryFault }: HostedService): PartWarning[] {
  if (memoryFault === null) return [];
  const selectSettings: PartWarning['selectSettings'] = ({ databaseServers }) =>
    databaseServers?.find((server) => server.id === id)?.memoryMegabytes;
  return [{ message: memoryFault, selectSettings }];
}

function listFailures(service: HostedService): Failure[] {
  const { id, state, detail, troubles } = service.report();
  const subject = `database service ${service.wanted?.name ?? ''}`;
  if (state === 'failed') return [{ subject, message: detail, concerns: [id] }];
  return troubles.map((trouble) => ({ subject, message: trouble.message, concerns: [trouble.id] }));
}
