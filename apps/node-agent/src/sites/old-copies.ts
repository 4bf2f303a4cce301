import type { ServedSite } from '#libs/contracts';
import { messageOf } from '#libs/errors';
import type { OwnedDirectory, SitePort } from '#libs/host';
import type { Clock } from '../shared/clock.js';
import type { Log } from '../shared/log.js';
import { isBeingMoved } from '../shared/site-states.js';
import type { StoreStates } from '../storage/store-states.js';
import { until } from '../shared/until.js';

/** The old store's node may be down, and then does not lock the copy. */
const LOCK_SECONDS = 5;

export interface OldCopiesOptions {
  readonly port: SitePort;
  readonly stores: StoreStates;
  readonly storesFolder: string;
  readonly clock: Clock;
  readonly log: Pick<Log, 'warn'>;
}

/**
 * Keeps a moved site out of the directory that it has left. Applications remember their real path, and whatever they
 * wrote there would be lost.
 */
export class OldCopies {
  /** Each site as it was before its current move, by id. */
  private settled: ReadonlyMap<string, ServedSite> = new Map();

  constructor(private readonly options: OldCopiesOptions) {}

  /** Call this before the sites resume. It leaves a paused site alone, because its move may still be rolled back. */
  async close(served: readonly ServedSite[]): Promise<void> {
    const { port, stores, log } = this.options;
    const before = this.settled;
    this.settled = new Map(served.map((site) => [site.id, (isBeingMoved(site) ? before.get(site.id) : site) ?? site]));
    const left = [...before.values()].filter(
      ({ id, store }) => (this.settled.get(id)?.store ?? store) !== store && stores.troubleWith(store) === null,
    );
    const external = left.filter(({ isOutside }) => isOutside === true).map((site) => this.directoryOf(site));
    const hosted = left.filter(({ isOutside }) => isOutside !== true).map((site) => this.directoryOf(site));
    await Promise.all([
      this.waitUntilLocked(hosted),
      ...external.map(({ uid, path }) =>
        port.closeExternalCopy(uid, path).catch((error: unknown) => {
          log.warn('the old copy of a moved site could not be closed', { path, error: messageOf(error) });
        }),
      ),
    ]);
  }

  private async waitUntilLocked(copies: readonly OwnedDirectory[]): Promise<void> {
    const { port, clock, log } = this.options;
    let open = copies;
    const areLocked = async (): Promise<boolean> => {
      if (open.length > 0) open = await port.findOpenCopies(open).catch(() => open);
      return open.length === 0;
    };
    if (await until(areLocked, LOCK_SECONDS, clock)) return;
    log.warn('resuming a moved site before its old copy is locked', { paths: open.map(({ path }) => path).join(' ') });
  }

  private directoryOf({ store, user, uid }: ServedSite): OwnedDirectory {
    return { path: `${this.options.storesFolder}/${store}/${user}`, uid };
  }
}
