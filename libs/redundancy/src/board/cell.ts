import type { Condition, Entry, Write } from '../ports.js';

export const PREFIX = 'roles/';

/**
 * A value that is replaced only as it was read. It alternates between two keys, so each version has a creation
 * revision of its own, and a write that comes late or twice finds its condition false.
 */
export class Cell {
  private readonly keys: readonly [string, string];
  readonly entry: Entry | undefined;

  constructor(entries: ReadonlyMap<string, Entry>, name: string) {
    this.keys = [`${PREFIX}${name}/a`, `${PREFIX}${name}/b`];
    this.entry = entries.get(this.keys[0]) ?? entries.get(this.keys[1]);
  }

  unchanged(): Condition[] {
    return this.keys.map((key) => ({ key, createRevision: key === this.entry?.key ? this.entry.createRevision : 0 }));
  }

  replace(value: string, leaseId?: string): Write[] {
    const key = this.entry?.key === this.keys[0] ? this.keys[1] : this.keys[0];
    const put = leaseId === undefined ? { key, value } : { key, value, leaseId };
    return this.entry === undefined ? [put] : [put, { key: this.entry.key, value: null }];
  }
}
