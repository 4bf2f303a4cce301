import type { LoneGround } from '#libs/contracts';
import type { Fence, OwnVoter, TieBreakerHost } from '#libs/redundancy';
import type { Arbiter } from './arbiter.js';
import type { Invariants } from './invariants.js';
import type { Machine } from './machine.js';
import type { Process } from './process.js';
import type { Timeline } from './timeline.js';

interface VoterEnvironment {
  readonly time: Timeline;
  readonly arbiter: Arbiter;
  readonly invariants: Invariants;
  readonly isCut: boolean;
  machine(name: string): Machine;
  powerOff(name: string): void;
  writeLog(text: string): void;
}

const RESTART_MS = 2000;
const WATCHDOG_MS = 60_000;

/** Simulates a two-member etcd, which has no quorum while one member is down, and the members' fence devices. */
export class TwoVoters {
  /** The nodes that have a fence device. */
  readonly fenced = new Set<string>();
  /** An injected defect, to prove that the random exploration finds it: fence devices report success but do nothing. */
  fencesLie = false;
  /** Set if the admin has chosen the tie-breaker. */
  routerAddress: string | undefined;
  /** The nodes that cannot reach the router. */
  readonly routerless = new Set<string>();
  private shared: Arbiter;
  private readonly lone = new Map<string, { readonly arbiter: Arbiter; readonly offset: number }>();
  /** The voters whose etcd is stopped, each with the agent process that stopped it. */
  private readonly parting = new Map<string, Process>();

  constructor(
    private readonly environment: VoterEnvironment,
    readonly names: readonly string[],
  ) {
    this.shared = environment.arbiter;
  }

  arbiterOf(name: string): Arbiter {
    return this.lone.get(name)?.arbiter ?? this.shared;
  }

  partnerOf(name: string): string {
    return this.names.find((one) => one !== name) ?? '';
  }

  /**
   * Recomputes which arbiter has a quorum. A lone voter that was powered off does not vote until it reaches the other
   * voter. Once the voters are in contact, the data of the voter with the higher epoch offset wins.
   */
  updateQuorum(): void {
    for (const [name, { state }] of this.parting) if (state === 'dead') this.parting.delete(name);
    for (const [name, { arbiter }] of this.lone) if (!this.environment.machine(name).isOn) arbiter.setQuorum(false);
    const [latest] = [...this.lone.values()].sort((a, b) => b.offset - a.offset);
    if (latest !== undefined && this.areInTouch()) {
      this.shared = latest.arbiter;
      this.lone.clear();
      this.environment.writeLog('both vote again');
    }
    if (this.shared.hasQuorum !== this.areInTouch()) this.shared.setQuorum(this.areInTouch());
  }

  voterOf(name: string, process: Process): OwnVoter {
    return {
      store: process.store,
      isOneOfTwo: () => Promise.resolve(!this.lone.has(name) && !this.parting.has(name)),
      hearsOthers: () => process.sleep(1000).then(() => this.areInTouch()),
      goAlone: (ground, mayStill) => this.goAlone(name, process, ground, mayStill),
    };
  }

  hostOf(name: string, process: Process): TieBreakerHost {
    const { environment } = this;
    const ping = (isAnswered: boolean): Promise<boolean> => process.sleep(isAnswered ? 1 : 1000).then(() => isAnswered);
    let resetMs: number | null = null;
    return {
      pingRouter: () => ping(!this.routerless.has(name)),
      pingPartner: () => ping(!environment.isCut && environment.machine(this.partnerOf(name)).isOn),
      setReset: (isWanted) => {
        if (isWanted === (resetMs !== null)) return;
        if (isWanted) environment.invariants.resets(environment.machine(name));
        resetMs = isWanted ? environment.time.nowMs + WATCHDOG_MS : null;
        environment.writeLog(`${name} ${isWanted ? 'starts' : 'stops'} its watchdog`);
        environment.time.after(WATCHDOG_MS, () => {
          if (resetMs !== environment.time.nowMs) return;
          environment.writeLog(`${name} is reset`);
          environment.powerOff(name);
        });
      },
    };
  }

  /** Returns the fence device of the node's partner. */
  fenceFor(name: string, process: Process): Fence | null {
    const { environment } = this;
    const partner = environment.machine(this.partnerOf(name));
    if (!this.fenced.has(partner.name)) return null;
    return {
      isOff: () => process.sleep(500).then(() => !partner.isOn && partner.faults.unfenceable === 0),
      switchOff: async (limitMs) => {
        const { unfenceable, fence } = partner.faults;
        if (unfenceable === 0 && !this.fencesLie) {
          environment.time.after(fence * 1000 - 100, () => {
            environment.writeLog(`${name} switches ${partner.name} off`);
            environment.powerOff(partner.name);
          });
        }
        await process.sleep(Math.min(fence * 1000, limitMs));
        if (fence * 1000 > limitMs) throw new Error('the fence agent has timed out');
        if (unfenceable > 0) throw new Error('the fence device does not answer');
      },
    };
  }

  async goAlone(
    name: string,
    process: Process,
    ground: LoneGround,
    mayStill: () => boolean | Promise<boolean>,
  ): Promise<void> {
    if (this.parting.has(name)) return;
    this.parting.set(name, process);
    this.updateQuorum();
    if (await mayStill()) {
      await process.sleep(RESTART_MS);
      const arbiter = this.arbiterOf(name).copy();
      const offset = await arbiter.beginEra(ground, [this.partnerOf(name)]);
      this.lone.set(name, { arbiter, offset });
      this.environment.writeLog(`${name} votes alone: ${ground}`);
    }
    this.parting.delete(name);
  }

  private areInTouch(): boolean {
    return (
      !this.environment.isCut &&
      this.parting.size === 0 &&
      this.names.every((name) => this.environment.machine(name).isOn)
    );
  }
}
