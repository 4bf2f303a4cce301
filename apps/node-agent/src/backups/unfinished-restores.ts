import { z } from 'zod';
import { Mutex } from '../shared/mutex.js';
import type { StateDirectory } from '../shared/state-directory.js';
import { removeCopy } from './restore-site.js';

const FILE = 'unfinished-restores.json';
const copies = z.array(z.object({ store: z.string(), uid: z.number(), path: z.string() }));
type Copy = z.infer<typeof copies>[number];

/** A restore ignores the site's quota, so the half-written copy of a killed agent can keep the site from writing. */
export class UnfinishedRestores {
  private readonly mutex = new Mutex();
  /** The copies that this process is writing. */
  private readonly activePaths = new Set<string>();

  constructor(private readonly state: StateDirectory) {}

  /** Runs `restore`, which must announce its copy before creating it, and must remove it if it fails. */
  async track<T>(
    store: string,
    uid: number,
    restore: (announce: (path: string) => Promise<void>) => Promise<T>,
  ): Promise<T> {
    let own = '';
    try {
      return await restore((path) => {
        own = path;
        this.activePaths.add(path);
        return this.update((known) => [...known, { store, uid, path }]);
      });
    } finally {
      await this.forget(own);
    }
  }

  /** Deletes the copies that an earlier agent has left on these stores. */
  async removeAbandoned(stores: readonly string[]): Promise<void> {
    const abandoned = await this.mutex.run(async () =>
      (await this.read()).filter(({ store, path }) => stores.includes(store) && !this.activePaths.has(path)),
    );
    for (const { uid, path } of abandoned) await removeCopy(uid, path).finally(() => this.forget(path));
  }

  private async forget(path: string): Promise<void> {
    await this.update((known) => known.filter((copy) => copy.path !== path));
    this.activePaths.delete(path);
  }

  private async read(): Promise<Copy[]> {
    return copies.parse(JSON.parse((await this.state.read(FILE)) ?? '[]'));
  }

  private update(change: (known: Copy[]) => Copy[]): Promise<void> {
    return this.mutex.run(async () => this.state.write(FILE, JSON.stringify(change(await this.read()))));
  }
}
