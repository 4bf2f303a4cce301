import { z } from 'zod';
import type { KeptStore, MachineState, ObservedStore } from '#libs/contracts';
import { messageOf } from '#libs/errors';
import type { StoreServerPort } from '#libs/host';
import {
  describeStoreServerStep,
  planStoreServer,
  type StoreServerStep,
  type ObservedStoreServer,
} from '#libs/storage';
import type { Failure, MachinePart, PartResult } from '../machine-state/part.js';
import type { Clock } from '../shared/clock.js';
import { oneLine } from '../shared/one-line.js';
import type { StateDirectory } from '../shared/state-directory.js';
import { DirectorySteps } from './directory-steps.js';
import { addQuotaLoans, readQuotaLoans } from './quota-loans.js';

const FILE = 'kept-stores.json';
/** Names the marker file that holds the id of a store whose file system has existed on this node. */
const markOf = (name: string): string => `store-${name}.made`;
const keptStores = z.strictObject({ stores: z.array(z.string()) });
/**
 * The maximum number of rounds. Exports and directories need a mounted file system, so a new store takes two rounds,
 * plus a third to confirm that nothing is left to do.
 */
const MOST_ROUNDS = 5;
const NOTHING: PartResult = { aim: '', steps: [], failures: [] };

export interface StoresPartOptions {
  readonly storeServer: StoreServerPort;
  readonly folder: StateDirectory;
  readonly clock: Clock;
  /** Milliseconds between checks of stores that need no change. Each check refreshes the usage figures. */
  readonly checkEveryMs: number;
  /** Returns the size of the DRBD device. A change causes an immediate check, which grows the file system on it. */
  readonly readReplicaBytes: () => number;
  readonly onChange: () => void;
}

/**
 * Hosts the stores of the document: their file systems, site directories, quotas and exports. Removing a store never
 * deletes its data.
 */
export class StoresPart implements MachinePart {
  readonly id = 'stores';
  readonly name = 'stores';
  /** The stores that the agent manages. Each is recorded before it is mounted. */
  private managed: readonly string[] = [];
  private settled: { readonly aim: string; readonly atMs: number } | null = null;
  private observed: readonly ObservedStore[] = [];
  /** The desired stores, by id. */
  private desired: ReadonlyMap<string, KeptStore> = new Map();
  private readonly directorySteps: DirectorySteps;

  constructor(private readonly options: StoresPartOptions) {
    this.directorySteps = new DirectorySteps(options.storeServer, options.clock);
  }

  async load(): Promise<void> {
    const text = await this.options.folder.read(FILE);
    if (text !== null) this.managed = keptStores.parse(JSON.parse(text)).stores;
  }

  report(): readonly ObservedStore[] {
    return this.observed;
  }

  named(): readonly (Pick<ObservedStore, 'id' | 'state' | 'detail' | 'since'> & { readonly name: string })[] {
    return this.observed.map(({ id, state, detail, since }) => ({
      name: this.desired.get(id)?.name ?? id,
      id,
      state,
      detail,
      since,
    }));
  }

  ready(): readonly KeptStore[] {
    return this.observed.flatMap(({ id, state }) => (state === 'ready' ? (this.desired.get(id) ?? []) : []));
  }

  /** Makes the next `reconcile` check the stores, even if their interval has not passed. */
  checkSoon(): void {
    this.settled = null;
  }

  /** No further step is applied once `isCancelled` returns true. */
  async reconcile(document: MachineState | null, isCancelled = (): boolean => false): Promise<PartResult> {
    const desired = document?.sections?.stores ?? [];
    if (desired.length === 0 && this.managed.length === 0) return NOTHING;
    const loans = await readQuotaLoans(this.options.folder, this.options.clock.now());
    // `arrival` and `isCopy` do not affect the file systems. Including them would make a paused site wait for a check of
    // every file system.
    const aim = JSON.stringify([desired, loans, this.options.readReplicaBytes()], (key, value: unknown) =>
      key === 'arrival' || key === 'isCopy' ? undefined : value,
    );
    const nowMs = this.options.clock.monotonicMs();
    if (this.settled?.aim === aim && nowMs - this.settled.atMs < this.options.checkEveryMs) return { ...NOTHING, aim };
    this.settled = null;
    this.desired = new Map(desired.map((store) => [store.id, store]));
    this.announce(desired);
    const wanted = desired.map(({ name }) => name);
    await this.record([...new Set([...this.managed, ...wanted])]);
    const withLoans = desired.map((store) => addQuotaLoans(store, loans));
    const outcome = await this.converge(withLoans, isCancelled);
    if (outcome === null) return NOTHING;
    const { steps, troubles, observed } = outcome;
    const failures = [...troubles].map(([store, message]) => this.failureOf(store, message, desired));
    await this.conclude(desired, observed, troubles);
    if (failures.length === 0) {
      await this.record(wanted);
      this.settled = { aim, atMs: this.options.clock.monotonicMs() };
    }
    const repairs = steps.filter((step) => step.kind !== 'set-quotas' || step.isRoutine !== true);
    return { aim, steps: repairs.map(describeStoreServerStep), failures };
  }

  /**
   * Observes, plans and applies in rounds until nothing more can be done. Errors are keyed by store name; the empty
   * name means all stores.
   */
  private async converge(
    desired: readonly KeptStore[],
    isCancelled: () => boolean,
  ): Promise<{ steps: StoreServerStep[]; troubles: Map<string, string>; observed: ObservedStoreServer } | null> {
    const { storeServer, clock } = this.options;
    const wanted = new Set(desired.map(({ name }) => name));
    const others = this.managed.filter((name) => !wanted.has(name));
    const troubles = new Map<string, string>();
    const done: StoreServerStep[] = [];
    for (let round = 1; ; round += 1) {
      const observed = await storeServer.observe(desired, others);
      const today = clock.now().toISOString().slice(0, 10);
      const made = await this.marks(desired, observed);
      const plan = planStoreServer({ desired, managed: this.managed, made, today }, observed);
      for (const { store, message } of plan.refusals) troubles.set(store, message);
      const steps = this.directorySteps.selectDue(plan.steps).filter(({ store }) => !troubles.has(store ?? ''));
      if (steps.length === 0 || round === MOST_ROUNDS) return { steps: done, troubles, observed };
      for (const step of steps) {
        if (isCancelled()) return null;
        if (troubles.has(step.store ?? '')) continue;
        done.push(step);
        await this.directorySteps
          .apply(step)
          .catch((error: unknown) => troubles.set(step.store ?? '', messageOf(error)));
      }
    }
  }

  /** Reads the marker files every time, because an admin deletes one to give up a lost store. */
  private async marks(desired: readonly KeptStore[], observed: ObservedStoreServer): Promise<Map<string, string>> {
    const { folder } = this.options;
    const made = new Map<string, string>();
    for (const { id, name } of desired) {
      if ((await folder.read(markOf(name))) === id) made.set(name, folder.pathOf(markOf(name)));
      else if (observed.fileSystems[name]?.backing.kind === 'ours') await folder.write(markOf(name), id);
    }
    return made;
  }

  private failureOf(store: string, message: string, desired: readonly KeptStore[]): Failure {
    if (store === '') return { subject: 'NFS server', message };
    const id = desired.find(({ name }) => name === store)?.id;
    return { subject: `store ${store}`, message, concerns: id === undefined ? [store] : [id, store] };
  }

  /** Reports a new store before work on it begins, because creating a large one takes a while. */
  private announce(desired: readonly KeptStore[]): void {
    const fresh = desired.filter(({ id }) => !this.observed.some((one) => one.id === id));
    if (fresh.length === 0) return;
    const since = this.options.clock.now().toISOString();
    const preparing = fresh.map(({ id }): ObservedStore => ({
      id,
      state: 'preparing',
      detail: 'The store is being checked and prepared.',
      since,
      totalBytes: null,
      freeBytes: null,
      folders: [],
      archives: [],
    }));
    this.observed = [...this.observed, ...preparing];
    this.options.onChange();
  }

  private async conclude(
    desired: readonly KeptStore[],
    storeServer: ObservedStoreServer,
    troubles: ReadonlyMap<string, string>,
  ): Promise<void> {
    const former = this.observed;
    this.observed = await Promise.all(
      desired.map(async (store): Promise<ObservedStore> => {
        const trouble = troubles.get(store.name) ?? troubles.get('');
        const found = storeServer.fileSystems[store.name];
        const used = new Map(found?.quotas.map((quota) => [quota.projectId, quota]));
        const room = await this.options.storeServer.room(store.name).catch(() => null);
        const state = trouble === undefined ? 'ready' : 'failed';
        const before = former.find(({ id }) => id === store.id);
        const folderFaults = this.directorySteps.listFaults(store.name);
        const working = [
          `${store.clients.length} addresses may mount it.`,
          ...folderFaults.map(({ detail }) => detail),
        ];
        return {
          id: store.id,
          state,
          detail: oneLine(trouble ?? working.join(' '), 300),
          since: before?.state === state ? before.since : this.options.clock.now().toISOString(),
          totalBytes: room?.totalBytes ?? null,
          freeBytes: room?.freeBytes ?? null,
          usedInodesPercent: room?.usedInodesPercent,
          isReadOnly: room?.isReadOnly,
          folders: store.folders.flatMap(({ name, uid, state: wanted }) => {
            const use = used.get(uid);
            if (wanted !== 'present' || use === undefined) return [];
            return [{ name, usedBytes: use.usedKib * 1024, usedFiles: use.usedFiles }];
          }),
          ...(folderFaults.length === 0 ? {} : { folderFaults }),
          archives: (found?.archives ?? []).map(({ name }) => oneLine(name, 100)),
        };
      }),
    );
    const states = (stores: readonly ObservedStore[]): string => stores.map(({ id, state }) => `${id} ${state}`).join();
    if (states(former) !== states(this.observed)) this.options.onChange();
  }

  private async record(stores: readonly string[]): Promise<void> {
    if (JSON.stringify(stores) === JSON.stringify(this.managed)) return;
    for (const name of this.managed) if (!stores.includes(name)) await this.options.folder.remove(markOf(name));
    await this.options.folder.write(FILE, JSON.stringify({ stores }));
    this.managed = stores;
  }
}
