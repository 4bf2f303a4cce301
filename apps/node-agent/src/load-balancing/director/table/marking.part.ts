import { isDeepStrictEqual } from 'node:util';
import type { MachineState } from '#libs/contracts';
import type { MarkingPort } from '#libs/host';
import {
  buildGuardChains,
  describeMarkingStep,
  type GuardChain,
  planPacketMarks,
  type MarkingTable,
  type PacketMark,
} from '#libs/net';
import type { MachinePart, PartResult } from '../../../machine-state/part.js';
import type { Clock } from '../../../shared/clock.js';
import { desiredLoopGuard } from './desired-loop-guard.js';
import type { DirectorDocument } from './ipvs-table.part.js';

const NOTHING: PartResult = { aim: '', steps: [], failures: [] };
/** Checking the rules uses at most 1/20 of the time, because rules for thousands of single ports are slow to read. */
const CHECK_TIME_SHARE = 20;
/**
 * The longest interval between two checks. Reloading a firewall often flushes all rules, and no client is served until
 * the marking rules are restored.
 */
const MAX_CHECK_INTERVAL_MS = 3000;

export interface MarkingPartOptions {
  readonly marking: MarkingPort;
  readonly clock: Clock;
  /** Changes the marks of the document's services. It returns its argument if there is nothing to change. */
  readonly adjust?: (usual: readonly PacketMark[]) => readonly PacketMark[];
}

/**
 * Maintains the nftables rules that mark the packets of multi-port and multi-address services, so that IPVS treats each
 * as one service, and the rules that keep directors from balancing each other's packets again.
 */
export class MarkingPart implements MachinePart {
  readonly id = 'packet-marks';
  readonly name = 'packet marks';
  private document: MachineState | null = null;
  private guard: readonly GuardChain[] = [];
  private usual: readonly PacketMark[] = [];
  private desired: readonly PacketMark[] = [];
  /** Incremented whenever the desired rules change. */
  private generation = 0;
  private nextCheckMs = 0;
  /** The table is checked once even if no marks are desired, to remove rules that an earlier agent process left. */
  private hasChecked = false;

  constructor(private readonly options: MarkingPartOptions) {}

  async reconcile(document: MachineState | null): Promise<PartResult> {
    if (document !== this.document) this.setDocument(document);
    this.setDesired(this.options.adjust?.(this.usual) ?? this.usual);
    const aim = String(this.generation);
    if (!this.needsTable() && this.hasChecked) return NOTHING;
    const { marking, clock } = this.options;
    const begunMs = clock.monotonicMs();
    if (begunMs < this.nextCheckMs) return { aim, steps: [], failures: [] };
    const observed = await this.observe();
    const endedMs = clock.monotonicMs();
    this.nextCheckMs = endedMs + Math.min(MAX_CHECK_INTERVAL_MS, (endedMs - begunMs) * CHECK_TIME_SHARE);
    const steps = planPacketMarks(this.desired, observed, this.guard);
    for (const step of steps) await marking.apply(step);
    this.hasChecked = true;
    return { aim, steps: steps.map(describeMarkingStep), failures: [] };
  }

  private setDocument(document: MachineState | null): void {
    this.document = document;
    this.usual = marksOf(document?.director ?? null);
    const guard = document === null ? null : desiredLoopGuard(document);
    const chains = guard === null ? [] : buildGuardChains(guard);
    if (!isDeepStrictEqual(chains, this.guard)) this.noteChange();
    this.guard = chains;
  }

  private setDesired(desired: readonly PacketMark[]): void {
    if (!isDeepStrictEqual(desired, this.desired)) this.noteChange();
    this.desired = desired;
  }

  private noteChange(): void {
    this.generation += 1;
    this.nextCheckMs = 0;
    this.hasChecked = false;
  }

  private needsTable(): boolean {
    return this.desired.length > 0 || this.guard.length > 0;
  }

  /**
   * Reads the nftables table. A failure is an error only if marks are desired, because a node that cannot mark packets
   * has no rules to remove.
   */
  private async observe(): Promise<MarkingTable | null> {
    try {
      return await this.options.marking.observe();
    } catch (error) {
      if (!this.needsTable()) return null;
      throw error;
    }
  }
}

/** Builds one entry for each port range at each address. */
function marksOf(director: DirectorDocument | null): PacketMark[] {
  return (director?.virtualServices ?? []).flatMap(({ key, packets }) => {
    if (key.kind !== 'firewall-mark' || packets === undefined) return [];
    const { mark } = key;
    return packets.addresses.flatMap((address) => packets.ports.map((ports) => ({ ...ports, address, mark })));
  });
}
