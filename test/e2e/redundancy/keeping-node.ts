import type { Redis } from 'ioredis';
import {
  type CommandEnvelope,
  type CommandOutcome,
  KNOWN_SECTIONS,
  type LoneGround,
  type MachineReport,
  type MachineResources,
  type MachineState,
  type ObservedArbiter,
  type ObservedIdentityCopy,
} from '#libs/contracts';
import {
  type Condition,
  type Entry,
  type LeaseStore,
  type RoleAddress,
  RoleElector,
  type Write,
} from '#libs/redundancy';
import { systemClock } from '../../../apps/node-agent/src/shared/clock.js';
import { HandMachine } from '../harness/hand-machine.js';
import type { TestManager } from '../harness/manager.js';
import type { Stores } from '../harness/stores.js';

const AGENT = { agentVersion: '0.4.0', sections: [...KNOWN_SECTIONS] };
const REPORT_MS = 400;
const done = (): Promise<void> => Promise.resolve();

/**
 * An in-memory arbiter whose leases end only when they are revoked, so that a slow test host cannot cause a failover.
 */
export class PatientArbiter implements LeaseStore {
  private readonly entries = new Map<string, Entry>();
  private revision = 0;

  grant(): Promise<string> {
    return Promise.resolve(String((this.revision += 1)));
  }

  renew(): Promise<boolean> {
    return Promise.resolve(true);
  }

  idleSeconds(): Promise<number> {
    return Promise.resolve(0);
  }

  revoke(leaseId: string): Promise<void> {
    for (const entry of this.entries.values()) if (entry.leaseId === leaseId) this.entries.delete(entry.key);
    return done();
  }

  read(prefix: string): Promise<Entry[]> {
    return Promise.resolve([...this.entries.values()].filter(({ key }) => key.startsWith(prefix)));
  }

  commit(conditions: readonly Condition[], writes: readonly Write[]): Promise<number | null> {
    const madeAt = (key: string): number | undefined => this.entries.get(key)?.createRevision;
    if (conditions.some(({ key, createRevision }) => (madeAt(key) ?? 0) !== createRevision))
      return Promise.resolve(null);
    this.revision += 1;
    for (const { key, value, leaseId = null } of writes) {
      if (value === null) this.entries.delete(key);
      else this.entries.set(key, { key, value, leaseId, createRevision: madeAt(key) ?? this.revision });
    }
    return Promise.resolve(this.revision);
  }
}

/** A node that decides about roles with the agent's own elector, but has neither a kernel gate nor services. */
export class KeepingNode {
  /** The problem that the node's services report, or null. */
  trouble: string | null = null;
  /** While true, the node accepts documents but does not pass them to its elector. */
  isStuck = false;
  heartbeats: ObservedArbiter['heartbeats'] = [];
  /** Overrides for the node's report as a voter. */
  voting: Partial<ObservedArbiter> = {};
  aloneBy: LoneGround | undefined;
  resources: MachineResources | undefined;
  isSilent = false;
  /** What clients still wait for after this node has taken a role, or null. */
  clientWait: string | null = null;
  /** Addresses that other hosts on the node's segment have, with their MACs. */
  readonly strangers = new Map<string, string>();
  /** The results that the node returns for other commands, by command type. */
  readonly results = new Map<string, object>();
  /** Called for each command. Returns what differs from a successful outcome. */
  onCommand: (envelope: CommandEnvelope) => Partial<CommandOutcome> = () => ({});
  /** Additional fields for the node's report. */
  more: Partial<MachineReport> = {};
  state: MachineState | null = null;
  readonly elector: RoleElector;
  private carried: readonly RoleAddress[] = [];
  private readonly timer = setInterval(() => void this.report().catch(() => undefined), REPORT_MS);

  private constructor(
    readonly machine: HandMachine,
    private readonly redis: Redis,
    private readonly address: string,
    store: LeaseStore,
  ) {
    const ask = (): Promise<string | null> => Promise.resolve(this.trouble);
    const carry = (addresses: readonly RoleAddress[]): Promise<void> => {
      this.carried = addresses;
      return done();
    };
    const findClientWait = (): Promise<string | null> => Promise.resolve(this.clientWait);
    const driver = { standBy: ask, serve: ask, activate: done, findClientWait, deactivate: done, forget: done };
    this.elector = new RoleElector({
      machineId: machine.id,
      store,
      clock: systemClock,
      gate: { guard: done, carry, open: () => undefined, shut: () => undefined, announce: done },
      drivers: { identity: driver, store: driver, manager: driver, database: driver, mail: driver },
      aloneBy: () => this.aloneBy,
      gapMs: (_role, from) => (from === null ? null : 120),
    });
  }

  static async join(manager: TestManager, stores: Stores, arbiter: LeaseStore, number: number): Promise<KeepingNode> {
    const machine = await HandMachine.join(manager, stores, `node-${number}`);
    const address = `10.77.0.${20 + number}`;
    const [addresses, facts] = [
      JSON.stringify([{ address, prefixLength: 24 }]),
      JSON.stringify({ ...AGENT, links: [] }),
    ];
    await manager.query(`UPDATE machine SET addresses = '${addresses}', facts = '${facts}' WHERE id = '${machine.id}'`);
    return KeepingNode.connect(machine, address, arbiter);
  }

  /** Starts working as a node that the manager has already admitted. */
  static async connect(machine: HandMachine, address: string, arbiter: LeaseStore): Promise<KeepingNode> {
    const node = new KeepingNode(machine, await machine.connect(), address, arbiter);
    await machine.work(async (envelope) => {
      const { commandId, type, payload } = envelope;
      if (type === 'machine-state.apply') node.state = (payload as { state: MachineState }).state;
      const asked = type === 'addresses.ask' ? (payload as { addresses: string[] }).addresses : undefined;
      const answers = asked?.map((one) => ({ address: one, device: 'eth0', holder: node.strangers.get(one) ?? null }));
      const result = answers === undefined ? node.results.get(type) : { answers };
      await machine.answer(node.redis, commandId, result === undefined ? node.onCommand(envelope) : { result });
    });
    return node;
  }

  /** Reports the directory `spool`, and this state for the data of the node's first identity with directories. */
  reportCopy(seen: Partial<ObservedIdentityCopy>): ObservedIdentityCopy {
    const roleId = this.state?.sections?.identityData?.[0]?.roleId ?? '';
    const copy = { roleId, state: 'current', ageSeconds: null, isCopying: false, failure: null, ...seen } as const;
    const directories = [{ name: 'spool', bytes: 0, freeBytes: 1e9, isOnAgentDisk: true }];
    this.more = { ...this.more, standbyData: { directories, spaceBytes: 1e9, copies: [copy] } };
    return copy;
  }

  async leave(): Promise<void> {
    clearInterval(this.timer);
    await this.elector.stop();
    await this.machine.leave();
  }

  private async report(): Promise<void> {
    const { writerRoles, arbiter } = this.state?.sections ?? {};
    if (!this.isStuck) await this.elector.configure(writerRoles);
    const own = { device: 'eth0', address: this.address, prefixLength: 24, mac: '02:00:00:00:00:01', managed: false };
    const report = this.machine.machineReport({
      ...AGENT,
      ...this.more,
      addresses: [
        own,
        ...(this.more.addresses ?? []),
        ...this.carried.map((alias) => ({ ...own, ...alias, managed: true })),
      ],
      resources: this.resources,
      writerRoles: this.elector.report(),
      ...(arbiter === undefined
        ? {}
        : {
            arbiter: { hasQuorum: true, voter: 'follower', trouble: null, heartbeats: this.heartbeats, ...this.voting },
          }),
    });
    if (!this.isSilent) await this.machine.report(this.redis, report);
  }
}
