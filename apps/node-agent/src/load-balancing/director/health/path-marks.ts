import { z } from 'zod';
import { PATH_PROBE_MARKS, type VirtualServiceKey } from '#libs/domain';
import { DomainError } from '#libs/errors';
import type { StateDirectory } from '../../../shared/state-directory.js';

const FILE = 'path-marks.json';
const record = z.strictObject({ marks: z.record(z.string(), z.int()) });

/** Whether a kernel service exists only to carry the director's own probes. */
export const isPathProbe = (key: VirtualServiceKey): boolean =>
  key.kind === 'firewall-mark' && key.mark >= PATH_PROBE_MARKS.first && key.mark <= PATH_PROBE_MARKS.last;

/**
 * Allocates a firewall mark to each server that is probed through its virtual IP. The marks are stored on disk, so that
 * each server keeps its mark when the agent restarts.
 */
export class PathMarks {
  private marks = new Map<string, number>();

  constructor(private readonly folder: StateDirectory) {}

  async load(): Promise<void> {
    const text = await this.folder.read(FILE);
    if (text === null) return;
    const parsed = record.safeParse(JSON.parse(text));
    if (parsed.success) this.marks = new Map(Object.entries(parsed.data.marks));
  }

  /** Keeps marks for exactly these names. Existing names keep their mark, and new names get the lowest free mark. */
  async allotMarks(names: readonly string[]): Promise<void> {
    const wanted = new Set(names);
    if (wanted.size === this.marks.size && names.every((name) => this.marks.has(name))) return;
    const next = new Map([...this.marks].filter(([name]) => wanted.has(name)));
    const taken = new Set(next.values());
    let mark: number = PATH_PROBE_MARKS.first;
    for (const name of wanted) {
      if (next.has(name)) continue;
      while (taken.has(mark)) mark += 1;
      if (mark > PATH_PROBE_MARKS.last)
        throw new DomainError(
          'invalid-input',
          'No firewall mark is left for probing another server through its virtual IP.',
        );
      next.set(name, mark);
      taken.add(mark);
    }
    await this.folder.write(FILE, JSON.stringify({ marks: Object.fromEntries(next) }));
    this.marks = next;
  }

  markOf(name: string): number | undefined {
    return this.marks.get(name);
  }
}
