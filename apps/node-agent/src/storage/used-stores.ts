import type { MountedStore, ObservedMount } from '#libs/contracts';
import type { Clock } from '../shared/clock.js';
import { oneLine } from '../shared/one-line.js';
import { SeenStores, type StoreStates } from './store-states.js';

export interface UsedStore extends ObservedMount {
  readonly name: string;
}

const MOST_DETAIL = 300;
/** How long requests wait for a replicated store that does not answer. It is probably moving to its other node. */
const FAILOVER_MS = 60_000;

/** The stores that this node mounts, each with the last known state of its mount. */
export class UsedStores {
  private readonly seen = new Map<string, UsedStore>();
  private readonly inWords = new SeenStores();

  /** `onChange` is called when the state of a store changes. `former` is null for a store that was not known before. */
  constructor(
    private readonly clock: Clock,
    private readonly onChange: (store: UsedStore, former: UsedStore | null) => void = () => undefined,
  ) {}

  get states(): StoreStates {
    return this.inWords;
  }

  find(store: string): UsedStore | null {
    return this.seen.get(store) ?? null;
  }

  see(
    { id, name, source }: Pick<MountedStore, 'id' | 'name'> & Partial<Pick<MountedStore, 'source'>>,
    state: UsedStore['state'],
    detail: string,
    room?: UsedStore['room'],
  ): void {
    const former = this.seen.get(name) ?? null;
    const isSame = former?.id === id && former.state === state;
    const since = isSame ? former.since : this.clock.now().toISOString();
    const now: UsedStore = {
      id,
      name,
      state,
      detail: oneLine(detail, MOST_DETAIL),
      since,
      ...(room === undefined ? {} : { room }),
    };
    this.seen.set(name, now);
    const isFloating = source?.kind === 'nfs' && source.isFloating === true;
    const isAwaited = isFloating && state === 'hung' && this.clock.now().getTime() - Date.parse(since) < FAILOVER_MS;
    const trouble = state === 'mounted' ? null : `The store ${name} cannot be used: ${now.detail}`;
    this.inWords.see(name, trouble, isAwaited);
    if (!isSame) this.onChange(now, former);
  }

  /** Forgets all stores except these. */
  keep(stores: readonly string[]): void {
    for (const name of [...this.seen.keys()].filter((one) => !stores.includes(one))) {
      this.seen.delete(name);
      this.inWords.forget(name);
    }
  }

  all(): readonly UsedStore[] {
    return [...this.seen.values()];
  }

  report(): ObservedMount[] {
    return this.all().map(({ name: _name, ...mount }) => mount);
  }
}
