import { z } from 'zod';
import {
  ip,
  type MachineState,
  type ObservedWriterRole,
  type TermToConfirm,
  type WriterRole,
  type WriterRolesSection,
} from '#libs/contracts';
import { canonicalAddress } from '#libs/domain';
import { messageOf } from '#libs/errors';
import type { KernelGate } from '#libs/host';
import type { RestartNote, RoleElector } from '#libs/redundancy';
import type { Failure, MachinePart, PartResult } from '../../machine-state/part.js';
import type { EffectSink } from '../../machine-state/pending-effects.js';
import type { Clock } from '../../shared/clock.js';
import type { StateDirectory } from '../../shared/state-directory.js';
import type { Heartbeats } from '../heartbeats/heartbeats.js';
import type { GapMeter } from './gap-meter.js';
import type { RestartNoteFile } from './restart-note-file.js';
import { handOverRoles, type RoleFilter, withMaintenance } from './hand-over-roles.js';

const FILE = 'role-addresses.json';
/**
 * How often the gate (the nftables rules that block a role's addresses on a standby) is restored. A firewall reload
 * deletes the gate, and a preloaded standby then answers at those addresses for at most this long. The repair has its
 * own timer, so that slow parts of the agent cannot delay it.
 */
const REPAIR_MS = 500;
const STOPPING = 'Its agent is stopping.';

export interface WriterRolesPartOptions {
  readonly folder: StateDirectory;
  readonly gate: KernelGate;
  readonly noteFile: RestartNoteFile;
  readonly makeElector: (machineId: string, restartNote: RestartNote | undefined) => RoleElector;
  readonly heartbeats: Heartbeats;
  readonly gaps: GapMeter;
  readonly effects: EffectSink;
  readonly leadElsewhere: (avoidedIds: readonly string[]) => Promise<void>;
}

/** Passes the document's roles to the elector, which runs its own loop. A node that never had roles has no elector. */
export class WriterRolesPart implements MachinePart {
  readonly id = 'writer-roles';
  readonly name = 'writer roles';
  private elector: RoleElector | null = null;
  private electorMachineId = '';
  private restartNote: RestartNote | undefined;
  private repairTimer: NodeJS.Timeout | undefined;
  private own: readonly WriterRole[] = [];
  private section: WriterRolesSection | undefined;
  /** The roles in the first document after the agent's start are not new. */
  private hasReconciled = false;
  /** The roles that this node no longer wants, because it shuts down. */
  private isHandedOver: RoleFilter | null = null;
  /**
   * The roles' addresses, saved on disk so that they are cleaned up even if a role is removed while the agent is
   * stopped.
   */
  private recorded: readonly string[] = [];

  constructor(private readonly options: WriterRolesPartOptions) {}

  async load(): Promise<void> {
    this.restartNote = await this.options.noteFile.consume();
    const text = await this.options.folder.read(FILE);
    if (text === null) return;
    try {
      this.recorded = z.array(ip).parse(JSON.parse(text));
    } catch {
      // Ignore a damaged file. The document has the same addresses, unless it changed just before the agent stopped.
    }
    this.options.gate.inherit(this.recorded);
  }

  /** The roles for which this node is a candidate. */
  roles(): readonly WriterRole[] {
    return this.own;
  }

  leaseId(): string | null {
    return this.elector?.leaseId() ?? null;
  }

  confirmTerms(holderId: string, terms: readonly TermToConfirm[]): boolean[] {
    return this.elector?.confirmTerms(holderId, terms) ?? terms.map(() => false);
  }

  releaseAbandonedRoles(): boolean {
    return this.elector?.releaseAbandonedRoles() ?? false;
  }

  nodesWithoutLink({ id }: WriterRole): string[] {
    return this.elector?.nodesWithoutLink(id) ?? [];
  }

  /**
   * The manager relies on the last report for some seconds after the agent has stopped. So a node that has handed a
   * role over does not call itself ready to take it back.
   */
  report(): ObservedWriterRole[] | undefined {
    if (this.own.length === 0) return undefined;
    const leftIds = new Set(this.own.filter((role) => this.isHandedOver?.(role) === true).map(({ id }) => id));
    return this.elector
      ?.report()
      .map((one) => (leftIds.has(one.id) && one.state === 'standby' ? { ...one, trouble: STOPPING } : one));
  }

  /** Releases the roles that this node holds, so that other nodes need not wait for the lease to expire. */
  async stop(): Promise<void> {
    this.unwatch();
    await this.elector?.stop();
    this.elector = null;
    await this.withdraw();
  }

  /** Leaves the active roles running for the next agent. Returns false if there were none, or if they were released. */
  async stopForRestart(): Promise<boolean> {
    const isKept = (await this.elector?.stopForRestart((note) => this.options.noteFile.save(note))) ?? false;
    this.unwatch();
    await this.withdraw();
    return isKept;
  }

  /** Moves the chosen roles to their successors, and returns why moves still wait. Call this only when the node shuts down. */
  async handOver(isChosen: RoleFilter, clock: Clock): Promise<string[]> {
    const { elector, section } = this;
    this.isHandedOver = isChosen;
    if (elector === null || section === undefined) return [];
    return handOverRoles(elector, section, this.electorMachineId, isChosen, clock);
  }

  async reconcile(document: MachineState | null): Promise<PartResult> {
    const section = document?.sections?.writerRoles;
    const own = (section?.roles ?? []).filter((role) => rankIn(role, document?.machineId) !== undefined);
    const added = this.hasReconciled ? own.filter(({ id }) => !this.own.some((known) => known.id === id)) : [];
    this.hasReconciled = true;
    this.section = section;
    this.own = own;
    const addresses = this.own.flatMap((role) => role.addresses.map(({ address }) => canonicalAddress(address)));
    const failures: Failure[] = [];
    // A full disk must not keep a role from being served. The error is reported below.
    await this.record([...this.recorded, ...addresses]).catch(() => undefined);
    if (document === null || this.own.length === 0) await this.end();
    else {
      // A node gets a new id when it joins again.
      if (this.elector !== null && this.electorMachineId !== document.machineId) await this.stop();
      this.electorMachineId = document.machineId;
      this.elector ??= this.options.makeElector(document.machineId, this.restartNote);
      this.restartNote = undefined;
      await this.elector.configure(
        section && this.isHandedOver ? withMaintenance(section, document.machineId, this.isHandedOver) : section,
      );
      this.watch(document);
      for (const role of added) this.expectFirstHolder(role, document.machineId);
      await this.repair();
      const message = this.options.gate.virtualMacFault();
      if (message !== null) failures.push({ subject: 'virtual MAC', message });
    }
    await this.record(addresses).catch((error: unknown) => {
      failures.push({ subject: FILE, message: messageOf(error), concerns: [] });
    });
    return { aim: '', steps: [], failures };
  }

  /**
   * Lets the operation that adds a role wait until its addresses answer. A manager pair is formed in several steps,
   * which have their own progress.
   */
  private expectFirstHolder(role: WriterRole, machineId: string): void {
    if (role.kind === 'manager' || rankIn(role, machineId) !== 'regular') return;
    this.options.effects.expect(`The role ${role.name} is not active yet.`, () => {
      const observed = this.report()?.find(({ id }) => id === role.id);
      if (observed === undefined || observed.state === 'active') return true;
      return observed.holderId !== null && observed.holderId !== machineId;
    });
  }

  /** Rewriting the rules would close the gates that the previous agent process left open. */
  async repair(): Promise<void> {
    if (this.elector?.isGateInherited() !== true) await this.options.gate.repair();
  }

  /** An address that cannot be removed expires within seconds. */
  private withdraw(): Promise<void> {
    return this.options.gate.withdraw().catch(() => undefined);
  }

  private watch({ machineId, sections }: MachineState): void {
    const { heartbeats, gaps } = this.options;
    // Errors are ignored here, because the same call fails in `reconcile`, which reports it.
    this.repairTimer ??= setInterval(() => void this.repair().catch(() => undefined), REPAIR_MS).unref();
    const machines = [...(sections?.arbiter?.voters ?? []), ...this.own.flatMap(({ candidates }) => candidates)];
    void heartbeats.beat(machines.filter((one) => one.machineId !== machineId));
    // A survivor does not probe the role's address. Otherwise every node of a group would probe the addresses of all
    // other nodes.
    gaps.configure(this.own.filter((role) => rankIn(role, machineId) !== 'survivor'));
    void this.passLead();
  }

  /**
   * If etcd's leader dies with a holder, the failover waits for an election. If it dies with a standby, the holder may
   * miss its renewals while nobody can confirm it. So a voter without roles should lead, or else one that holds none.
   */
  private async passLead(): Promise<void> {
    const { leadElsewhere } = this.options;
    const candidateIds = this.own.flatMap(({ candidates }) => candidates.map(({ machineId }) => machineId));
    await leadElsewhere([...candidateIds, ...(this.elector?.listClaimantIds() ?? [])]);
    const observed = this.report() ?? [];
    if (observed.some(({ state }) => state === 'active'))
      await leadElsewhere(observed.flatMap(({ holderId }) => holderId ?? []));
  }

  private unwatch(): void {
    clearInterval(this.repairTimer);
    this.repairTimer = undefined;
    this.options.gaps.configure([]);
  }

  private async end(): Promise<void> {
    if (this.elector === null && this.recorded.length === 0) return;
    await this.elector?.configure(undefined);
    this.unwatch();
    await this.options.heartbeats.beat([]);
    await this.options.gate.guard([]);
  }

  private async record(addresses: readonly string[]): Promise<void> {
    const next = [...new Set(addresses)].sort();
    if (next.join() === this.recorded.join()) return;
    const { folder } = this.options;
    await (next.length === 0 ? folder.remove(FILE) : folder.write(FILE, JSON.stringify(next)));
    this.recorded = next;
  }
}

const rankIn = ({ candidates }: WriterRole, machineId: string | undefined): string | undefined =>
  candidates.find((one) => one.machineId === machineId)?.rank;
