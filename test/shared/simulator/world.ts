import type { TermToConfirm, WriterRole } from '#libs/contracts';
import { Partnership, RESTART_SECONDS, type RestartNote, type RoleAddress, RoleElector } from '#libs/redundancy';
import { Arbiter } from './arbiter.js';
import { databaseDriver, identityDriver, killServices, managerDriver } from './drivers.js';
import { Invariants } from './invariants.js';
import { Kernel } from './kernel.js';
import { HEALTHY, type Machine } from './machine.js';
import { Network } from './network.js';
import { Process } from './process.js';
import { Timeline } from './timeline.js';
import type { TwoVoters } from './two-voters.js';

const CLOCK_RATES = [0.995, 1.005, 1];
const NOTE_WRITE_MS = 20;

const asRoleAddress = (address: string): RoleAddress => ({ address, prefixLength: 24 });

/** Nodes that run the agent's real `RoleElector` with simulated time, kernels, services and network. */
export class World {
  readonly time = new Timeline();
  readonly arbiter = new Arbiter(this.time);
  readonly network = new Network();
  readonly invariants = new Invariants();
  readonly machines = new Map<string, Machine>();
  readonly agents = new Map<
    string,
    { readonly process: Process; readonly elector: RoleElector; readonly partnership: Partnership | null }
  >();
  readonly roles = new Map<string, WriterRole>();
  readonly log: string[] = [];
  disabledUntil: string | null = null;
  /** False for a document that release 0.2 stored. */
  hasFailsafe = true;
  /** An injected defect: a holder accepts a recorded confirmation in place of a new one. */
  replaysConfirmations = false;
  /** Another injected defect: a candidate confirms a holder without promising anything. */
  confirmsWithoutPromise = false;
  ignoresRecord = false;
  /** An injected defect: a restarting agent extends its gates further than the arbiter has confirmed. */
  keepsGatesAtRestart = false;
  /** Null if the arbiter runs on other nodes. */
  voters: TwoVoters | null = null;
  /** Whether the cable between the two voters is cut. */
  isCut = false;
  /** The node on which each address is open. */
  open = new Map<string, string>();

  writeLog(text: string): void {
    this.log.push(`${(this.time.nowMs / 1000).toFixed(2).padStart(8)}  ${text}`);
  }

  /** Returns the node, and creates and starts it on first use. */
  machine(name: string): Machine {
    const known = this.machines.get(name);
    if (known !== undefined) return known;
    const machine: Machine = {
      name,
      kernel: new Kernel(this.time),
      faults: { ...HEALTHY },
      rate: CLOCK_RATES[this.machines.size % CLOCK_RATES.length] ?? 1,
      isOn: true,
      document: undefined,
      database: { epoch: 0, commands: [] },
    };
    this.machines.set(name, machine);
    this.start(machine);
    return machine;
  }

  start(machine: Machine): void {
    if (this.agents.has(machine.name)) return;
    machine.isOn = true;
    const process = new Process(
      this.time,
      machine,
      () => this.voters?.arbiterOf(machine.name) ?? this.arbiter,
      () => this.network.reachesMajority(machine.name),
    );
    let recorded: readonly boolean[] = [];
    const kill = (role: WriterRole): Promise<void> => killServices(this, machine, process, role);
    const elector = new RoleElector({
      machineId: machine.name,
      store: process.store,
      gate: machine.kernel,
      clock: process,
      drivers: {
        database: databaseDriver(this, machine, process),
        identity: identityDriver(this, machine, process),
        manager: managerDriver(this, machine, process),
      },
      killers: { identity: kill, manager: kill },
      restartNote: machine.restartNote,
      askCandidate: async ({ machineId }, terms) => {
        if (!this.replaysConfirmations || !recorded.includes(true))
          recorded = await this.askCandidate(machine.name, process, machineId, terms);
        return recorded;
      },
      lacksWitness: () => this.voters !== null,
      deadPortLagMs: () => (machine.faults.portless > 0 ? 3000 : null),
      unservedMs: () => (machine.faults.warming > 0 ? 0 : null),
      onEvent: ({ role, state, epoch, reason }) => {
        const why = state === 'starting' || state === 'stopping' ? `, epoch ${epoch}: ${reason}` : '';
        this.writeLog(`${machine.name} ${role.name} ${state}${why}`);
      },
    });
    if (machine.faults.undeletable === 0) machine.restartNote = undefined;
    this.agents.set(machine.name, { process, elector, partnership: this.partnershipOf(machine, process, elector) });
  }

  /** Stops the agent for a restart. The next agent starts `seconds` after the exit, or never if that is undefined. */
  restart(name: string, seconds: number | undefined): void {
    const [agent, machine] = [this.agents.get(name), this.machine(name)];
    const save = async (note: RestartNote): Promise<void> => {
      if (machine.faults.unwritable > 0) throw new Error('no space');
      machine.restartNote = note;
      await agent?.process.sleep(NOTE_WRITE_MS);
    };
    const exit = (): void => {
      if (this.agents.get(name) !== agent) return;
      this.kill(name);
      this.writeLog(`${name} exits`);
      if (this.keepsGatesAtRestart) machine.kernel.open(machine.kernel.answering().map(asRoleAddress), 120_000);
      if (seconds === undefined) return;
      this.time.after(seconds * 1000, () => {
        if (!machine.isOn || this.agents.has(name)) return;
        this.start(machine);
        this.deliverDocument(machine);
      });
    };
    agent?.process.after(0, () => void agent.elector.stopForRestart(save).then(exit));
  }

  powerOff(name: string): void {
    this.machine(name).restartNote = undefined;
    this.machine(name).isOn = false;
    this.machine(name).kernel.powerOff();
    this.kill(name);
    this.voters?.updateQuorum();
  }

  kill(name: string): void {
    const agent = this.agents.get(name);
    if (agent !== undefined) agent.process.state = 'dead';
    this.agents.delete(name);
  }

  async wait(seconds: number): Promise<void> {
    for (const machine of this.machines.values()) {
      if (machine.faults.stale === 0)
        machine.document = {
          roles: [...this.roles.values()],
          disabledUntil: this.disabledUntil,
          hasFailsafe: this.hasFailsafe,
        };
      this.deliverDocument(machine);
    }
    await this.time.advance(seconds * 1000, () => this.check());
  }

  /** Waits until no holder has the extended lease of a restart, which a killed agent may have left behind. */
  async finishRestarts(): Promise<void> {
    for (let seconds = 0; this.arbiter.longestHoldSeconds() > RESTART_SECONDS; seconds++) {
      if (seconds > 2 * RESTART_SECONDS) throw new Error('a lease stays extended');
      await this.wait(1);
    }
  }

  private async askCandidate(
    holder: string,
    process: Process,
    name: string,
    terms: readonly TermToConfirm[],
  ): Promise<boolean[]> {
    const peer = this.agents.get(name);
    if (peer === undefined || this.isCut || !this.network.connects(holder, name)) throw new Error('no connection');
    return process.ask(peer.process, () =>
      this.confirmsWithoutPromise ? terms.map(() => true) : peer.elector.confirmTerms(holder, terms),
    );
  }

  private deliverDocument(machine: Machine): void {
    const agent = this.agents.get(machine.name);
    // The error can be ignored: a failing gate also shows up in the report.
    agent?.process.after(0, () => void agent.elector.configure(machine.document).catch(() => undefined));
    const partner = {
      partnerId: this.voters?.partnerOf(machine.name),
      routerAddress: this.voters?.routerAddress,
      canBeFenced: this.voters?.fenced.has(machine.name) === true,
    };
    if (agent?.partnership && machine.document) agent.partnership.configure({ ...machine.document, ...partner });
  }

  private partnershipOf({ name }: Machine, process: Process, elector: RoleElector): Partnership | null {
    const { voters } = this;
    if (voters === null) return null;
    return new Partnership({
      machineId: name,
      clock: process,
      voter: voters.voterOf(name, process),
      host: voters.hostOf(name, process),
      leaseId: () => elector.leaseId(),
      fence: () => voters.fenceFor(name, process),
      onFault: (message) => this.writeLog(`${name}: ${message}`),
    });
  }

  private check(): void {
    this.voters?.updateQuorum();
    const open = this.invariants.check(this.machines.values());
    const { network, arbiter } = this;
    if (network.voters.length > 0 && arbiter.hasQuorum !== network.hasMajority()) arbiter.setQuorum(!arbiter.hasQuorum);
    if (network.voters.length > 1) this.invariants.checkReservations(open, arbiter);
    for (const [address, name] of this.open) if (open.get(address) !== name) this.writeLog(`${name} ${address} shut`);
    for (const [address, name] of open) if (this.open.get(address) !== name) this.writeLog(`${name} ${address} open`);
    this.open = open;
  }
}
