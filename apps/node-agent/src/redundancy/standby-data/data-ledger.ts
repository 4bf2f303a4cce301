import { z } from 'zod';
import { Mutex } from '../../shared/mutex.js';
import type { StateDirectory } from '../../shared/state-directory.js';

const FILE = 'standby-data.json';

const entry = z.object({
  /** The last complete copy. The next one is written into the other slot. */
  copy: z
    .object({ slot: z.enum(['a', 'b']), epoch: z.int(), directories: z.array(z.string()), atMs: z.number() })
    .optional(),
  /** What the services' own directories hold: half a copy, a whole copy, or data that the services wrote here. */
  live: z
    .object({ state: z.enum(['loading', 'loaded', 'written']), epoch: z.int(), directories: z.array(z.string()) })
    .optional(),
  /** The epoch that this node was about to record in the arbiter, in case it died before it saw the answer. */
  claimedEpoch: z.int().optional(),
  /** How each directory looked when it was last used. If it looks different later, its disk may not be mounted. */
  seen: z.array(z.object({ name: z.string(), mountPoint: z.string(), isFilled: z.boolean() })).optional(),
});
export type LedgerEntry = z.infer<typeof entry>;

/** Records which data of each identity this node has. */
export class DataLedger {
  private entries: Record<string, LedgerEntry> = {};
  private readonly mutex = new Mutex();

  constructor(private readonly folder: StateDirectory) {}

  /** With a damaged file, the node counts as having no data, and fetches a new copy. */
  async load(): Promise<void> {
    const text = await this.folder.read(FILE);
    try {
      this.entries = z.record(z.string(), entry).parse(JSON.parse(text ?? '{}'));
    } catch {
      this.entries = {};
    }
  }

  get(roleId: string): LedgerEntry {
    return this.entries[roleId] ?? {};
  }

  roleIds(): string[] {
    return Object.keys(this.entries);
  }

  /** Null removes the entry. A change takes effect only once it is on disk. */
  update(roleId: string, change: LedgerEntry | null): Promise<void> {
    return this.mutex.run(async () => {
      const { [roleId]: present, ...others } = this.entries;
      const next = change === null ? others : { ...others, [roleId]: { ...present, ...change } };
      await this.folder.write(FILE, JSON.stringify(next));
      this.entries = next;
    });
  }
}
