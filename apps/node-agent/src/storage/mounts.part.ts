import { z } from 'zod';
import type { MachineState, MountedStore } from '#libs/contracts';
import { messageOf } from '#libs/errors';
import type { MountPort } from '#libs/host';
import { describeMountStep, missingPackagesText, planMounts, type MountRefusal, type MountStep } from '#libs/storage';
import type { Failure, MachinePart, PartResult } from '../machine-state/part.js';
import type { Clock } from '../shared/clock.js';
import type { StateDirectory } from '../shared/state-directory.js';
import { KnownNfsServers } from './known-nfs-servers.js';
import type { MountEvents } from './mount-events.js';
import type { MountWatch } from './mount-watch.js';
import { MovingServers } from './moving-servers.js';
import { warnAboutStores } from './store-warnings.js';
import type { UsedStores } from './used-stores.js';

const FILE = 'used-stores.json';
const usedStores = z.strictObject({ stores: z.array(z.string()) });
/**
 * How long a mount may take to recover before it is replaced. The kernel resumes soon after the server is back, and no
 * open file is lost.
 */
const PATIENCE_MS = { hung: 20_000, stale: 6000 } as const;
const RETRY_MS = 5000;
const NOTHING: PartResult = { aim: '', steps: [], failures: [] };

type Troubles = Map<string, MountRefusal>;

export interface MountsPartOptions {
  readonly mounts: MountPort;
  readonly events: Pick<MountEvents, 'apply' | 'announce'>;
  readonly folder: StateDirectory;
  readonly seen: UsedStores;
  readonly watch: MountWatch;
  readonly clock: Clock;
}

/**
 * Mounts each store of the document at `/srv/stores/<name>`, and remounts a store that hangs although a server answers.
 */
export class MountsPart implements MachinePart {
  readonly id = 'mounts';
  readonly name = 'mounts';
  /** The stores that the agent manages. Each is recorded before it is mounted. */
  private managed: readonly string[] = [];
  /** When a mount was last replaced because it did not answer. */
  private readonly remountedAtMs = new Map<string, number>();
  private failed: { readonly aim: string; readonly atMs: number; readonly failures: readonly Failure[] } | null = null;
  private readonly nfsServers: KnownNfsServers;
  private readonly moving: MovingServers;

  constructor(private readonly options: MountsPartOptions) {
    this.nfsServers = new KnownNfsServers(options.mounts, options.folder);
    this.moving = new MovingServers(options.mounts);
  }

  async load(): Promise<void> {
    const text = await this.options.folder.read(FILE);
    if (text !== null) this.managed = usedStores.parse(JSON.parse(text)).stores;
  }

  async reconcile(document: MachineState | null): Promise<PartResult> {
    const resolve = (store: MountedStore): Promise<MountedStore> =>
      this.moving.resolve(store, this.options.seen.find(store.name)?.state === 'hung');
    const desired = await Promise.all((document?.sections?.mounts ?? []).map(resolve));
    const wanted = desired.map(({ name }) => name);
    this.options.seen.keep(wanted);
    if (desired.length === 0 && this.managed.length === 0) return NOTHING;
    const { mounts, events, watch, clock } = this.options;
    const broken = await this.findBroken(desired);
    // The broken mounts are part of the desired state (`aim`), so that a remount is not reported as drift.
    const aim = JSON.stringify([desired, broken]);
    if (this.failed?.aim === aim && clock.monotonicMs() - this.failed.atMs < RETRY_MS) {
      const { failures } = this.failed;
      return { aim, steps: [], failures, warnings: warnAboutStores('mounts', failures) };
    }
    const plan = planMounts({ desired, managed: this.managed, broken }, await mounts.list());
    await this.record([...new Set([...this.managed, ...wanted])]);
    const troubles: Troubles = new Map(plan.refusals.map((refusal) => [refusal.store, refusal]));
    const steps = await this.withoutImpossible(plan.steps, troubles);
    watch.setStores(desired.filter(({ name }) => !troubles.has(name) && !steps.some(({ store }) => store === name)));
    // Mount in parallel, so that one unresponsive server does not delay the other stores.
    await Promise.all(
      [...new Set(steps.map(({ store }) => store))].map((store) => this.applyTo(store, desired, steps, troubles)),
    );
    for (const name of wanted) if (!troubles.has(name)) await events.announce(name);
    for (const name of Object.keys(broken)) this.remountedAtMs.set(name, clock.monotonicMs());
    await this.conclude(desired, troubles, new Set(steps.map(({ store }) => store)));
    const failures = [...troubles.values()].map((trouble) => failureOf(trouble, desired));
    this.failed = failures.length === 0 ? null : { aim, atMs: clock.monotonicMs(), failures };
    if (failures.length === 0) await this.record(wanted);
    return { aim, steps: steps.map(describeMountStep), failures, warnings: warnAboutStores('mounts', failures) };
  }

  /** Finds the stores whose mount has not recovered, each with the reason for remounting it. */
  private async findBroken(desired: readonly MountedStore[]): Promise<Record<string, string>> {
    const { seen, clock, mounts } = this.options;
    const found = desired.map(async ({ name, source }): Promise<[string, string][]> => {
      const state = seen.find(name);
      if (state === null || (state.state !== 'hung' && state.state !== 'stale')) return [];
      const sinceRemountMs = clock.monotonicMs() - (this.remountedAtMs.get(name) ?? Number.NEGATIVE_INFINITY);
      const troubledMs = clock.now().getTime() - Date.parse(state.since);
      if (Math.min(troubledMs, sinceRemountMs) < PATIENCE_MS[state.state]) return [];
      if (state.state === 'stale' || source.kind === 'own') return [[name, state.detail]];
      // Do not remount from a floating address, because the new mount would share the connection that hangs.
      if (source.isFloating === true) return [];
      const answers = await Promise.all(source.servers.map((server) => mounts.reaches(server)));
      const server = source.servers[answers.indexOf(true)];
      return server === undefined ? [] : [[name, `it hangs, and ${server} answers`]];
    });
    return Object.fromEntries((await Promise.all(found)).flat());
  }

  private async withoutImpossible(steps: readonly MountStep[], troubles: Troubles): Promise<MountStep[]> {
    if (!steps.some(({ kind }) => kind === 'mount-nfs')) return [...steps];
    const missing = await this.options.mounts.missingPackages();
    if (missing.length === 0) return [...steps];
    const message = missingPackagesText(missing);
    for (const { kind, store } of steps) {
      if (kind === 'mount-nfs') troubles.set(store, { store, message, isPending: false });
    }
    return steps.filter(({ kind }) => kind !== 'mount-nfs' && kind !== 'swap');
  }

  private async applyTo(
    store: string,
    desired: readonly MountedStore[],
    steps: readonly MountStep[],
    troubles: Troubles,
  ): Promise<void> {
    const { events } = this.options;
    const wanted = desired.find(({ name }) => name === store);
    try {
      for (const step of steps.filter((one) => one.store === store)) {
        if (step.kind !== 'mount-nfs' || wanted === undefined) {
          await events.apply(step, wanted !== undefined);
          continue;
        }
        const message = await this.nfsServers.mount(wanted, step.source, (server) =>
          events.apply({ ...step, source: { ...step.source, servers: [server] } }, true),
        );
        if (message === null) continue;
        troubles.set(store, { store, message, isPending: false });
        return;
      }
    } catch (error) {
      // Keep retrying, because the server may still be starting, as it is for a new store.
      troubles.set(store, { store, message: messageOf(error), isPending: true });
    }
  }

  /** Records the outcome, and checks new mounts immediately, because their state is unknown after the agent starts. */
  private async conclude(
    desired: readonly MountedStore[],
    troubles: Troubles,
    changed: ReadonlySet<string>,
  ): Promise<void> {
    const { seen, watch } = this.options;
    for (const store of desired) {
      const trouble = troubles.get(store.name);
      if (trouble !== undefined) seen.see(store, trouble.isPending ? 'waiting' : 'failed', trouble.message);
    }
    watch.setStores(desired.filter(({ name }) => !troubles.has(name)));
    const isUnknown = desired.some(({ name }) => {
      const state = seen.find(name)?.state;
      return (
        !troubles.has(name) && (changed.has(name) || state === undefined || state === 'waiting' || state === 'failed')
      );
    });
    if (isUnknown) await watch.check();
  }

  private async record(stores: readonly string[]): Promise<void> {
    if (JSON.stringify(stores) === JSON.stringify(this.managed)) return;
    for (const gone of this.managed.filter((name) => !stores.includes(name))) await this.nfsServers.forget(gone);
    await this.options.folder.write(FILE, JSON.stringify({ stores }));
    this.managed = stores;
  }
}

function failureOf({ store, message, isPending }: MountRefusal, desired: readonly MountedStore[]): Failure {
  const id = desired.find(({ name }) => name === store)?.id;
  const concerns = id === undefined ? [store] : [id, store];
  return { subject: `store ${store}`, message, concerns, ...(isPending ? { isPending } : {}) };
}
